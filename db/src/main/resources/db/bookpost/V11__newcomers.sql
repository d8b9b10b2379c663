-- The previous release ignores the new table and column. Tables are referenced in the order in which a booking locks them.

-- The waitlist that a member joins once they confirm their address.
create table waitlist_request (
    resource_id uuid        not null references resource on delete cascade,
    member_id   uuid        primary key references member on delete cascade,
    starts_at   timestamptz not null,
    ends_at     timestamptz not null,
    note        text        not null
);

-- False for an account that was created from settings or the command line, until it signs in on a page.
alter table member add column language_chosen boolean not null default true;
