-- MySQL has no "add column if not exists", and these must be safe to repeat.

-- An operator sets restored after a restore. A process clears it, and stores the time.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}control add column restored boolean not null default false, add column restored_at bigint'
        else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}control' and column_name = 'restored');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- A restore made the email dead at this time. A requeue makes it due anew, which outdates the mark.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add column set_aside_at bigint'
        else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}email' and column_name = 'set_aside_at');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- When the report was written, since seen_at can be in the future, and a number with more digits than a dump keeps of a float.
-- Processes of 0.10 and older leave these empty.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}dispatcher add column written_at bigint, add column dump_probe float'
        else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}dispatcher' and column_name = 'dump_probe');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- The time that the report itself gives, which tells a bounce of an earlier attempt from one of the last.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}bounce add column reported_at bigint'
        else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}bounce' and column_name = 'reported_at');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
