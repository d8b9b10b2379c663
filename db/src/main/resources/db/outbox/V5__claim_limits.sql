-- Superseded by email_outbox_urgent_claim.
drop index email_outbox_urgent;
-- Filtering by kind can use email_outbox_newest, and every enqueue and claim paid for this index.
drop index email_outbox_kind;

alter table email_outbox
    add column payload_bytes int,          -- the size of the payload as JSON text; null if it was already queued
    add column parked_until  timestamptz;  -- equals next_attempt_at while the email is parked behind its group

create index email_outbox_parked on email_outbox (group_key) where parked_until = next_attempt_at;

-- A claim reads the size before it loads the payload. A trigger also covers emails that an earlier release enqueues.
create function outbox_measure_payload() returns trigger language plpgsql as $$
begin
    new.payload_bytes := pg_catalog.octet_length(new.payload::text);
    return new;
end $$;

revoke all on function outbox_measure_payload from public;

create trigger measure_payload before insert on email_outbox for each row execute function outbox_measure_payload();
