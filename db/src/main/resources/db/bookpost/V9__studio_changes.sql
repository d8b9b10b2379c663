-- The previous release ignores the new tables and column. Tables are referenced in the order in which a booking locks them.

-- Which session a dropped one has become, or may have become, until staff move its bookings.
create table session_successor (
    resource_id uuid        not null references resource on delete cascade,
    old_start   timestamptz not null,
    new_start   timestamptz not null,  -- the same as old_start while there is no successor
    cancelled   boolean     not null,  -- true: the successor is cancelled too; false: its seats are held
    primary key (resource_id, new_start, old_start, cancelled)
);

-- Counts the changes to what calendars and emails say about a resource.
create table resource_revision (
    resource_id    uuid primary key references resource on delete cascade,
    revision       int  not null,
    unannounced_at timestamptz  -- when its place or teacher last changed; null once staff have decided about an email
);

-- A change by the studio that a member must hear about. Staff are asked to call if its email does not arrive.
create table member_call (
    id          bigint      primary key generated always as identity,
    resource_id uuid        not null references resource on delete cascade,
    member_id   uuid        not null references member on delete cascade,
    booking_id  uuid,                 -- null for a place on a waitlist
    topic       text        not null,
    starts_at   timestamptz not null,
    ends_at     timestamptz not null,
    moved_from  timestamptz,
    email_id    uuid,                 -- no foreign key, because an email moves to the history and is later deleted
    failed      boolean     not null  -- applies when there is no email, or no longer one
);
create index member_call_member on member_call (member_id);

alter table booking_terms add column retaken boolean not null default false;
