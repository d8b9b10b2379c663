alter table email_bounce
    add column if not exists explanation text,                            -- the server's own words, in ASCII and without links
    add column if not exists listed      boolean not null default false;  -- the provider now has the address on its own list

alter table email_suppression add column if not exists listed boolean not null default false;
