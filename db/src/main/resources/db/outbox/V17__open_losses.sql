-- When an operator decided that an undelivered email needs no repair.
alter table email_history add column if not exists dismissed_at timestamptz;

-- The recipient's address exists, and forwards to the one that failed.
alter table email_bounce add column if not exists at_forward boolean not null default false;

-- Finds the skipped emails without reading the others.
create index if not exists email_history_skipped on email_history (finished_at)
    where reason = 'SUPPRESSED' and dismissed_at is null;

create or replace view email as
    select id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
           case when not dead and lease is null then next_attempt_at end as next_attempt_at,
           null::timestamptz as finished_at, attempt_count, uncertain, state, reason, log, act, reference_text,
           null::timestamptz as dismissed_at
    from email_outbox
    union all
    select id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
           null, finished_at, attempt_count, uncertain, state, reason, log, act, reference_text, dismissed_at
    from email_history;
