-- MySQL has no "add column if not exists", and these must be safe to repeat.

-- The server's own words, in ASCII and without links, and whether the provider now has the address on its own list.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}bounce add column explanation varchar(500), add column listed boolean not null default false'
        else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}bounce' and column_name = 'listed');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}suppression add column listed boolean not null default false' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}suppression' and column_name = 'listed');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
