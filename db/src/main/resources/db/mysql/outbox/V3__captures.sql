-- Emails that were stored instead of being sent.
create table if not exists ${prefix}capture (
    email_id    char(36)     not null primary key,
    seq         bigint       not null auto_increment,
    recipient   varchar(254) not null,
    addresses   mediumtext   not null,  -- the recipient and the To and Cc headers, each between spaces, for erasure
    captured_at bigint       not null,
    bytes       int          not null,  -- of the message as it would have been sent
    subject     text         not null,  -- this and the message are encoded in ASCII, and may be encrypted
    message     longtext     not null,
    index by_seq (seq)
) engine = InnoDB row_format = dynamic character set utf8mb4 collate utf8mb4_bin;
