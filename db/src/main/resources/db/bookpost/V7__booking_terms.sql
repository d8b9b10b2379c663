-- Only new tables, which the previous release ignores. They reference tables in the order in which a booking locks them.
create table resource_archive (
    resource_id uuid        primary key references resource on delete cascade,
    archived_at timestamptz not null
);

-- A booking gets a row only when there is something to record, so making one writes nothing here.
create table booking_terms (
    booking_id         uuid    primary key references booking on delete cascade,
    free_cancel_hours  int,    -- the most lenient deadline that it has had; null: its resource's
    moved_by_studio    boolean not null default false,
    cancelled_by_desk  boolean not null default false,
    offer_expired      boolean not null default false,
    emailed_separately boolean not null default false
);

-- The previous release sent a separate email for every change to a date of a series.
insert into booking_terms (booking_id, free_cancel_hours, emailed_separately)
select booking.id, resource.free_cancel_hours, booking.series_id is not null and booking.revision > 0
from booking join resource on resource.id = booking.resource_id
where booking.status in ('PENDING', 'CONFIRMED') and booking.ends_at > now();

-- It also kept the reminders of closed times. Closures are in local time, hence the extra day on each side.
insert into reminder_refresh (booking_id, request_id)
select booking.id, booking.id
from booking join resource on resource.id = booking.resource_id cross join studio
where booking.status = 'CONFIRMED' and booking.ends_at > now()
  and exists (
      select from jsonb_array_elements(resource.closures || studio.closures) closure
      where left(closure ->> 'from', 10) <= to_char(booking.ends_at at time zone 'UTC' + interval '1 day', 'YYYY-MM-DD')
        and left(closure ->> 'to', 10) >= to_char(booking.starts_at at time zone 'UTC' - interval '1 day', 'YYYY-MM-DD'));
