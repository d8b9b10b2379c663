alter table outbox_control
    add column if not exists restored    boolean not null default false,  -- an operator sets it after a restore, and a process clears it
    add column if not exists restored_at timestamptz;                     -- when the latest restore was recorded

-- A restore made the email dead at this time. The mark counts only while the email is dead since then.
alter table email_outbox add column if not exists set_aside_at timestamptz;

-- Processes of 0.10 and older leave these empty.
alter table outbox_dispatcher
    add column if not exists written_at     timestamptz,                     -- seen_at can be in the future
    add column if not exists table_identity text,                            -- loading a dump gives the table another one
    add column if not exists stopped        boolean not null default false,  -- its process stopped cleanly
    add column if not exists default_schema text;                            -- of the application's connections
