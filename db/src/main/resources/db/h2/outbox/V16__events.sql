create table if not exists ${prefix}event (
    id uuid primary key, type varchar not null, email_id uuid not null, kind varbinary not null, recipient varchar not null,
    reason varchar, reference varbinary, explanation varbinary, is_verified boolean not null, origin varchar not null,
    holder uuid not null, free_at bigint not null, failing_since bigint);
create index if not exists ${prefix}event_by_holder on ${prefix}event (holder, free_at);
create index if not exists ${prefix}event_by_free on ${prefix}event (free_at);
