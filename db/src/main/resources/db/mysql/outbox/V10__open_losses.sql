-- MySQL has no "add column if not exists", and these must be safe to repeat.

-- When an operator decided that an undelivered email needs no repair.
set @bookpost_ddl = (
    select case when count(*) = 0 then 'alter table ${prefix}email add column dismissed_at bigint' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}email' and column_name = 'dismissed_at');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- The recipient's address exists, and forwards to the one that failed.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}bounce add column at_forward boolean not null default false' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}bounce' and column_name = 'at_forward');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
