alter table ${prefix}email add column if not exists rolled_back_at bigint;
create index if not exists ${prefix}email_by_rollback on ${prefix}email (rolled_back_at);
