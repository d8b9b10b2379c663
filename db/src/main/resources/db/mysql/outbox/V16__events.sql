-- The failures that an application's listeners have yet to handle. A row is written in the transaction that causes it.
create table if not exists ${prefix}event (
    id            char(36)       not null primary key,
    type          varchar(20)    not null,
    email_id      char(36)       not null,
    kind          varbinary(800) not null,
    recipient     varchar(254)   not null,
    reason        varchar(30),
    reference     varbinary(800),
    explanation   blob,
    is_verified   boolean        not null,
    origin        varchar(40)    not null,  -- of the process that raised it
    holder        char(36)       not null,  -- the process that is to call its listeners
    free_at       bigint         not null,  -- from then on, another process may take it
    failing_since bigint,
    index by_holder (holder, free_at),
    index by_free   (free_at)
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;
