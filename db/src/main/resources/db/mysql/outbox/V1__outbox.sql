-- The outbox on MySQL and MariaDB. The migrations for H2 must define the same columns.
--
-- DDL commits at once, so every statement must be safe to repeat after an interruption.
-- Times are microseconds since 1970 in UTC. Drivers convert the date types through the zones of the JVM and the session.
-- Text from applications is UTF-8 in binary columns, which no character set changes and no collation compares loosely.

-- Queued, dead and finished emails. A finished one has no payload.
create table if not exists ${prefix}email (
    id                 char(36)       not null primary key,
    seq                bigint         not null auto_increment,  -- the order of enqueueing
    kind               varbinary(800) not null,
    version            int            not null,                 -- processes leave what is too new for them
    reference          char(36)       not null,
    reference_text     varbinary(800),
    group_key          varbinary(800),
    dedup_key          varbinary(1100),
    recipient          varchar(254)   not null,
    bulk               boolean        not null,
    payload            mediumblob,                              -- with a content_id, only what differs by recipient
    content_id         char(36),
    payload_bytes      int            not null,                 -- includes the content
    tracking_id        char(36)       not null,                 -- a secret that a genuine bounce quotes
    enqueued_at        bigint         not null,
    due_at             bigint         not null,
    expires_at         bigint,
    state              varchar(20)    not null,
    next_attempt_at    bigint         not null,                 -- sending: the lease's end; dead or finished: since when
    lease              char(36),
    attempt_count      int            not null default 0,
    failing_since      bigint,
    uncertain          boolean        not null default false,
    reason             varchar(30),
    log                blob           not null,
    published_at       bigint,
    published_position varchar(500),
    republish_count    int            not null default 0,
    -- These two take the place of partial indexes: a claim never reads an email that is dead, finished or not due.
    lane               varchar(10) generated always as (case
        when state in ('PENDING', 'PUBLISHED') then case when bulk then 'BULK' else 'URGENT' end
        when state in ('SENDING', 'DEAD') then state else 'FINISHED' end) stored,
    holds_group        boolean generated always as (
        group_key is not null and state in ('PENDING', 'PUBLISHED', 'SENDING')) stored,
    index by_lane      (lane, next_attempt_at, seq, state),
    index by_group     (group_key, holds_group, seq),
    index by_seq       (seq),
    index by_reference (reference),
    index by_content   (content_id)
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;

-- Contents that are large or have several recipients, as JSON in ASCII.
create table if not exists ${prefix}content (
    id            char(36) not null primary key,
    shared_key    char(36),
    payload       longtext not null,
    payload_bytes int      not null,
    index by_shared_key (shared_key)
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;

-- A table of its own, because a unique secondary index takes gap locks at every isolation level.
create table if not exists ${prefix}dedup (
    dedup_key varbinary(1100) not null primary key,
    email_id  char(36)        not null
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;

create table if not exists ${prefix}bounce (
    email_id    char(36)    not null,
    type        varchar(20) not null,
    status      varchar(100),
    received_at bigint      not null,
    primary key (email_id, type)
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;

create table if not exists ${prefix}suppression (
    recipient     varchar(254) not null primary key,
    email_id      char(36)     not null,
    reply         blob         not null,
    suppressed_at bigint       not null
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;

-- One row, with what operators tell all dispatchers.
create table if not exists ${prefix}control (
    id           int not null primary key,
    paused_since bigint,
    retry_at     bigint
) engine = InnoDB;

insert into ${prefix}control (id) values (1) on duplicate key update id = id;

create table if not exists ${prefix}dispatcher (
    id          char(36)    not null primary key,
    seen_at     bigint      not null,
    relay_state varchar(30) not null,
    relay_since bigint      not null,
    last_error  blob
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;

create table if not exists ${prefix}alert (
    name           varchar(100) not null primary key,
    active         boolean      not null default false,
    reserved_until bigint       not null
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;

-- One row for each process that cannot read the bounce mailbox.
create table if not exists ${prefix}mailbox_failure (
    reader        char(36) not null primary key,
    last_error    blob     not null,
    failing_since bigint   not null,
    seen_at       bigint   not null
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;

-- Which provider has an email, and what it reported.
create table if not exists ${prefix}delivery (
    email_id       char(36)       not null primary key,
    provider       varbinary(800) not null,
    key_generation int            not null default 0,
    assigned_at    bigint         not null,
    provider_id    blob,
    delivered_at   bigint,
    failure        blob,
    index by_assigned_at (assigned_at)
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;

-- What each dispatcher reports about each of its providers.
create table if not exists ${prefix}provider (
    dispatcher  char(36)       not null,
    fallback    boolean        not null,
    name        varbinary(800) not null,
    state       varchar(30)    not null,
    active      boolean        not null,
    state_since bigint         not null,
    last_error  blob,
    seen_at     bigint         not null,
    primary key (dispatcher, fallback)
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;
