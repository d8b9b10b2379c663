create table if not exists ${prefix}act (
    id uuid primary key, acted_at bigint not null, operator varbinary not null, kind varchar not null, mails int not null);

alter table ${prefix}email add column if not exists act uuid;
create index if not exists ${prefix}email_by_recipient on ${prefix}email (recipient, seq);
create index if not exists ${prefix}email_by_reason on ${prefix}email (reason, seq);

alter table ${prefix}dispatcher add column if not exists sends_per_second double precision default 0 not null;
alter table ${prefix}dispatcher add column if not exists slow_sends int default 0 not null;
