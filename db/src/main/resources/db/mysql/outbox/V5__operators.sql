-- What operators have done. An email refers to the latest action that concerned it.
create table if not exists ${prefix}act (
    id       char(36)    not null primary key,
    acted_at bigint      not null,
    operator blob        not null,
    kind     varchar(20) not null,
    mails    int         not null,
    index by_time (acted_at)
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;

-- MySQL has no "if not exists" for columns and indexes, and these must be safe to repeat.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add column act char(36)' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}email' and column_name = 'act');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- For searches, newest first. Sending an email changes none of these columns.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add index by_recipient (recipient, seq), add index by_kind (kind, seq),
            add index by_reason (reason, seq)' else 'do 0' end
    from information_schema.statistics
    where table_schema = database() and table_name = '${prefix}email' and index_name = 'by_recipient');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}bounce add index by_time (received_at)' else 'do 0' end
    from information_schema.statistics
    where table_schema = database() and table_name = '${prefix}bounce' and index_name = 'by_time');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}dispatcher add column sends_per_second double not null default 0,
            add column slow_sends int not null default 0' else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}dispatcher' and column_name = 'slow_sends');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;
