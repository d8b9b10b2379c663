-- True while the only evidence is a reply to RCPT. Older rows may hide a later bounce, so they count as bounces.
alter table email_suppression add column if not exists only_refused boolean not null default false;
