alter table ${prefix}email add column if not exists origin varchar default '-' not null;
create index if not exists ${prefix}email_by_origin on ${prefix}email (lane, origin, next_attempt_at, seq);

alter table ${prefix}dispatcher add column if not exists origin varchar default '-' not null;
alter table ${prefix}dispatcher add column if not exists is_consumer boolean default false not null;

create table if not exists ${prefix}origin (
    id varchar primary key, description varbinary not null, is_proven boolean not null);
