alter table ${prefix}email add column if not exists wait_cause varchar;
alter table ${prefix}email add column if not exists wait_party int;
alter table ${prefix}email add column if not exists waiting_since bigint;
create index if not exists ${prefix}email_by_wait on ${prefix}email (wait_party, waiting_since);
