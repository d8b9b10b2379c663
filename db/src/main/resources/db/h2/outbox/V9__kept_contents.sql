create table if not exists ${prefix}kept (
    email_id uuid primary key, version int not null, bulk boolean not null, expires_at bigint, kept_at bigint not null,
    period_millis bigint not null, keep_until bigint not null, omitted varchar, payload varbinary, shared_payload clob);

create index if not exists ${prefix}kept_by_until on ${prefix}kept (keep_until);
create index if not exists ${prefix}kept_by_period on ${prefix}kept (period_millis);

create table if not exists ${prefix}copy (
    copy_id uuid primary key, original_id uuid not null, first_id uuid not null, first_seq bigint not null,
    copied_at bigint not null);

create index if not exists ${prefix}copy_by_original on ${prefix}copy (original_id);
create index if not exists ${prefix}copy_by_first on ${prefix}copy (first_id);
create index if not exists ${prefix}copy_by_time on ${prefix}copy (copied_at);
