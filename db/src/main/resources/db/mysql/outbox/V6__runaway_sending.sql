-- The emails that count toward their recipient's limit. It stays empty unless a limit is set.
create table if not exists ${prefix}tally (
    recipient_hash char(36) not null,
    due_at         bigint   not null,
    email_id       char(36) not null,
    primary key (recipient_hash, due_at, email_id)
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;

-- The start of the subject, if the application keeps subjects. It is encoded in ASCII, and may be encrypted.
-- MySQL has no "add column if not exists", and these must be safe to repeat.
set @bookpost_ddl = (
    select case when count(*) = 0 then 'alter table ${prefix}email add column subject text' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}email' and column_name = 'subject');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- Earlier releases fail on kinds that they do not know, so newer kinds go in exact_kind.
set @bookpost_ddl = (
    select case when count(*) = 0 then 'alter table ${prefix}act add column exact_kind varchar(30)' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}act' and column_name = 'exact_kind');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
