-- One row for each process that cannot read the bounce mailbox.
create table outbox_mailbox_failure (
    reader     uuid        primary key,
    error      text        not null,
    since      timestamptz not null default now(),
    seen_at    timestamptz not null default now(),
    expires_at timestamptz not null  -- after this, the reader is presumed to have stopped
);
