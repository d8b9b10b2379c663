-- Why an email is waiting, after a hold or a failure that did not count. The three are set or null together.
alter table email_outbox
    add column if not exists wait_cause    text,
    add column if not exists wait_party    int,  -- held emails with the same number are woken together; -1: not held
    add column if not exists waiting_since timestamptz;

create index if not exists email_outbox_waiting on email_outbox (wait_party, waiting_since) where wait_party is not null;
