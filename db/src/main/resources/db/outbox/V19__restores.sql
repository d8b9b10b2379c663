alter table outbox_control
    add column if not exists restored    boolean not null default false,  -- an operator sets it after a restore, and a process clears it
    add column if not exists restored_at timestamptz;                     -- when the latest restore was recorded

-- A restore made the email dead at this time. A requeue makes it due anew, which outdates the mark.
alter table email_outbox add column if not exists set_aside_at timestamptz;

-- Processes of 0.10 and older leave these empty.
alter table outbox_dispatcher
    add column if not exists written_at     timestamptz,  -- seen_at can be in the future
    add column if not exists table_oid      bigint,       -- of this table. Loading a dump gives it another one
    add column if not exists default_schema text,         -- of the application's connections
    add column if not exists chose_schema   boolean;      -- whether the application has set the option "schema"

-- The time that the report itself gives, which tells a bounce of an earlier attempt from one of the last.
alter table email_bounce add column if not exists reported_at timestamptz;
