-- The previous release ignores the new tables and columns. Tables are referenced in the order in which a booking locks them.

-- The member at whose address another one was imported, such as a child's mother.
create table family_contact (
    member_id  uuid primary key references member on delete cascade,
    contact_id uuid not null references member on delete cascade
);
create index family_contact_contact on family_contact (contact_id);

-- What a member knows about a booked session. Without a row, they expect it to take place as it was booked.
create table booking_notice (
    booking_id      uuid    primary key references booking on delete cascade,
    -- The other columns apply only while the booking has these two values, because a move has its own email.
    starts_at       timestamptz,
    status_fixed_at timestamptz,
    called_off      boolean not null default false, -- they were told that it does not take place
    ends_at         timestamptz,                    -- the end that they were told
    noticed_at      timestamptz,                    -- since when staff have had time to decide
    noticed_news    bigint  not null default 0      -- about what; other news starts that time again
);

-- A place, teacher or time zone that has changed since the member was last told.
create table booking_change (
    booking_id uuid        not null references booking on delete cascade,
    detail     text        not null,
    told       uuid,                 -- a digest of the value that they know, if it was recorded
    starts_at  timestamptz not null, -- the booking's start at the time of the change
    changed_at timestamptz not null,
    primary key (booking_id, detail)
);

-- The confirmed time that the member gave up by asking for another one.
alter table booking_terms add column released_start timestamptz;

-- The exact topic. The previous release fails on one that it does not know, so `topic` then says DETAILS.
alter table member_call add column exact_topic text;
