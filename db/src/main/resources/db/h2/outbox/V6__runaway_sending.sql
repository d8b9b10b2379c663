create table if not exists ${prefix}tally (
    recipient_hash uuid not null, due_at bigint not null, email_id uuid not null,
    primary key (recipient_hash, due_at, email_id));
alter table ${prefix}email add column if not exists subject varchar;
alter table ${prefix}act add column if not exists exact_kind varchar;
