-- Finds the email of an event that has only the provider's message id.
-- MySQL has no "create index if not exists", and this must be safe to repeat.
set @bookpost_ddl = (
    select case when count(*) = 0 then 'alter table ${prefix}delivery add index by_provider_id (provider_id(64))' else 'do 0' end
    from information_schema.statistics
    where table_schema = database() and table_name = '${prefix}delivery' and index_name = 'by_provider_id');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;
deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
