-- Copies emails, history and suppressions from the tables of version 0.1 (old_*).

set local time zone 'UTC';

-- Finish the emails that were only waiting for their lease to end.
with finished as (
    delete from old_email_outbox where not dead and (delivered_late or withdraw_requested) returning *)
insert into old_email_history (
    mail_id, kind, reference, group_key, recipient, locale, seq, enqueued_at, due_at, finished_at, state,
    attempt_count, uncertain)
select id, kind, reference, group_key, recipient, locale, seq, enqueued_at, due_at, now(),
       case when delivered_late then 'SENT' else 'WITHDRAWN' end, attempt_count, true
from finished;

create temporary table old_log on commit drop as
select mail_id,
       jsonb_agg(jsonb_build_object('at', at, 'code', coalesce(code, 0), 'text', text) order by at) as log
from (
    select mail_id, failed_at, reply_code, error from old_email_attempt
    union all
    select id, coalesce(last_failed_at, enqueued_at), last_reply_code, last_error from old_email_outbox
    where last_error is not null
      and not exists (select from old_email_attempt where mail_id = id and error = last_error)
    union all
    select mail_id, finished_at, substring(reply from '^[2-5][0-9][0-9]')::int, reply from old_email_history
    where reply is not null
) attempt (mail_id, at, code, text)
group by mail_id;

-- References and groups lose their prefix: 'booking:<id>' becomes '<id>'. Leased and published emails are queued
-- again, and those that were being sent become uncertain.
insert into email_outbox (
    id, seq, kind, version, reference, group_key, recipient, locale, payload, enqueued_at, due_at, expires_at,
    next_attempt_at, attempt_count, failing_since, uncertain, dead, reason, log)
overriding system value
select id, seq, kind, 1, split_part(reference, ':', -1)::uuid, split_part(group_key, ':', -1), recipient, locale,
       payload, enqueued_at, due_at, expires_at,
       case when dead then coalesce(last_failed_at, now())
            when claimed_as is not null or published_at is not null then now()
            else next_attempt_at end,
       attempt_count,
       case when attempt_count > 0 then now() end,  -- Downtime does not count toward the three-day limit.
       uncertain or claimed_as is not distinct from 'sender',
       dead,
       case when reason_code = 'refused' and id in (select mail_id from old_email_suppression) then 'NO_SUCH_ADDRESS'
            when reason_code = 'uncertain' then 'LOST'
            else upper(reason_code) end,
       coalesce(log, '[]')
from old_email_outbox left join old_log on mail_id = id;

insert into email_history (
    id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at, finished_at, attempt_count,
    uncertain, state, reason, log)
select mail_id, seq, kind, split_part(reference, ':', -1)::uuid, split_part(group_key, ':', -1), recipient, locale,
       enqueued_at, due_at, finished_at, attempt_count, uncertain, state,
       case when reason_code = 'uncertain' then 'LOST'
            when reason_code in ('refused', 'attempts', 'lost', 'unsendable', 'suppressed', 'operator')
            then upper(reason_code) end,
       coalesce(log, '[]')
from old_email_history left join old_log using (mail_id);

select setval(pg_get_serial_sequence('email_outbox', 'seq'), max(seq)) from email;

insert into email_suppression (recipient, reference, reply, suppressed_at)
select suppression.recipient, coalesce(email.reference, member.id), reply, suppressed_at
from old_email_suppression suppression
left join email on email.id = suppression.mail_id
left join member on member.email = suppression.recipient;

update outbox_control set paused_since = (select paused_since from old_outbox_control);
