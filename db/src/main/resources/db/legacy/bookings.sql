-- Copies members, tokens, resources and bookings from the tables of version 0.1 (old_*).

-- Unconfirmed accounts without bookings are now erased after 30 days. That period starts at the upgrade.
insert into member (id, email, name, locale, time_zone, role, reminders, password_hash, email_confirmed, created_at)
select id, email, name, locale, time_zone, role, reminders, password_hash, email_confirmed,
       case when email_confirmed then created_at else now() end
from old_member;

insert into member_token (digest, member_id, purpose, about, created_at, expires_at)
select token_digest, member_id, 'SESSION', '', created_at, expires_at from old_member_session
union all
select token_digest, member_id, 'CONFIRM', email, expires_at - interval '7 days', expires_at
from old_email_confirmation join old_member on id = member_id
union all
select token_digest, member_id, 'RESET', null, expires_at - interval '1 hour', expires_at from old_password_reset
union all
select token_digest, member_id, 'UNSUBSCRIBE', null, now(), expires_at from old_unsubscribe_token;

insert into resource (id, names, time_zone, capacity, approval, hold_time, reminder_lead)
select id, jsonb_build_object('en', name), time_zone, capacity, approval, coalesce(hold_seconds, 86400),
       reminder_lead_seconds
from old_resource
order by created_at, id;

update studio set time_zone = coalesce((select mode() within group (order by time_zone) from old_resource), time_zone);

insert into booking (
    id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status, failure, cancelled_by, reason,
    hold_until, request, revision, status_fixed_at, created_at)
select id, resource_id, unit, member_id, coalesce(title, ''), starts_at, ends_at, ends_at, status, failure,
       cancelled_by, reason, hold_until, 0, revision, status_fixed_at, created_at
from old_booking;
