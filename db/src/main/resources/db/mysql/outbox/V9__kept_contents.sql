-- The contents of finished emails, as they were queued. There is no foreign key, because earlier releases delete emails
-- without knowing these tables.
create table if not exists ${prefix}kept (
    email_id       char(36)    not null primary key,
    version        int         not null,
    bulk           boolean     not null,
    expires_at     bigint,
    kept_at        bigint      not null,
    period_millis  bigint      not null,  -- keep-contents, so that retention finds the rows that a shorter one affects
    keep_until     bigint      not null,  -- the end of that period, or expires_at if that is earlier
    omitted        varchar(20),           -- why the next two columns are null
    payload        mediumblob,
    shared_payload mediumtext,            -- from the content table
    index by_until  (keep_until),
    index by_period (period_millis)
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;

-- Which emails are copies of others. A row outlives the contents, so that a resent email never looks undelivered again.
create table if not exists ${prefix}copy (
    copy_id     char(36) not null primary key,
    original_id char(36) not null,
    first_id    char(36) not null,  -- differs from original_id for a copy of a copy
    first_seq   bigint   not null,
    copied_at   bigint   not null,
    index by_original (original_id),
    index by_first    (first_id),
    index by_time     (copied_at)
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;
