-- True while the only evidence is a reply to RCPT. Older rows may hide a later bounce, so they count as bounces.
-- MySQL has no "add column if not exists", and this must be safe to repeat.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}suppression add column only_refused boolean not null default false' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}suppression' and column_name = 'only_refused');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;
deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
