-- Reports find the latest deaths, and the queued emails that have expired, without reading the others.
-- An email that neither dies nor can expire is in neither index.
create index if not exists email_outbox_died on email_outbox (next_attempt_at) where dead;
create index if not exists email_outbox_expiry on email_outbox (expires_at) where expires_at is not null and not dead;
