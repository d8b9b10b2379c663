-- Finds the queued emails that have expired, without reading the others.
-- MySQL has no "create index if not exists", and this must be safe to repeat.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add index by_expiry (lane, expires_at)' else 'do 0' end
    from information_schema.statistics
    where table_schema = database() and table_name = '${prefix}email' and index_name = 'by_expiry');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
