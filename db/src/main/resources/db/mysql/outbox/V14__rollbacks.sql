-- The email died at this time because its caller rolled back. A requeue makes it due anew, which outdates the mark.
-- Its reason is stored as OPERATOR, which 0.12 can read, and leaves out of bulk requeues.
--
-- MySQL has no "if not exists" for columns and indexes, and these must be safe to repeat.
-- Adding a column and its index in one statement would rebuild the table.

set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add column rolled_back_at bigint' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}email' and column_name = 'rolled_back_at');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add index by_rollback (rolled_back_at)' else 'do 0' end
    from information_schema.statistics
    where table_schema = database() and table_name = '${prefix}email' and index_name = 'by_rollback');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
