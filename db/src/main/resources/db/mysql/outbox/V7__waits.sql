-- Why an email is waiting, after a hold or a failure that did not count. The three are set or null together.
-- Held emails with the same party are woken together, and -1 stands for an email that is not held.
-- MySQL has no "if not exists" for columns and indexes, and these must be safe to repeat.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add column wait_cause varchar(30), add column wait_party int,
            add column waiting_since bigint' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}email' and column_name = 'wait_cause');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add index by_wait (wait_party, waiting_since)' else 'do 0' end
    from information_schema.statistics
    where table_schema = database() and table_name = '${prefix}email' and index_name = 'by_wait');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
