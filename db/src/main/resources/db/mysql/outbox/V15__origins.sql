-- MySQL has no "if not exists" for columns and indexes, and these must be safe to repeat.

-- The setup that queued an email, and so sends it. "-" stands for none, which lets any sender take the email.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add column origin varchar(40) not null default ''-'''
        else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}email' and column_name = 'origin');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- A claim reads the due emails of its own origins, however many others are due.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}email add index by_origin (lane, origin, next_attempt_at, seq)'
        else 'do 0' end
    from information_schema.statistics
    where table_schema = database() and table_name = '${prefix}email' and index_name = 'by_origin');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

-- A dispatcher of 0.12 leaves the defaults. A consumer takes emails only from Kafka.
set @bookpost_ddl = (
    select case when count(*) = 0
        then 'alter table ${prefix}dispatcher add column origin varchar(40) not null default ''-'',
            add column is_consumer boolean not null default false'
        else 'do 0' end
    from information_schema.columns
    where table_schema = database() and table_name = '${prefix}dispatcher' and column_name = 'origin');
prepare bookpost_ddl from @bookpost_ddl;
execute bookpost_ddl;

deallocate prepare bookpost_ddl;
set @bookpost_ddl = null;

create table if not exists ${prefix}origin (
    id          varchar(40) not null primary key,
    description blob        not null,
    is_proven   boolean     not null  -- its server is remote, and has accepted an email
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;
