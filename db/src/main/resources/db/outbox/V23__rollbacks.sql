-- The email died at this time because its caller rolled back. A requeue makes it due anew, which outdates the mark.
-- Its reason is stored as OPERATOR, which 0.12 can read, and leaves out of bulk requeues.
alter table email_outbox add column if not exists rolled_back_at timestamptz;

create index if not exists email_outbox_rolled_back on email_outbox (rolled_back_at) where rolled_back_at is not null;

create or replace view email as
    select id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
           case when not dead and lease is null then next_attempt_at end as next_attempt_at,
           null::timestamptz as finished_at, attempt_count, uncertain, state, reason, log, act, reference_text,
           null::timestamptz as dismissed_at, rolled_back_at
    from email_outbox
    union all
    select id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
           null, finished_at, attempt_count, uncertain, state, reason, log, act, reference_text, dismissed_at,
           null::timestamptz
    from email_history;
