create index if not exists ${prefix}email_by_expiry on ${prefix}email (lane, expires_at);
