-- Bookings whose queued reminders are out of date. Each edit adds its own rows and there is no foreign key,
-- so filling this table never waits for a lock.
create table reminder_refresh (
    booking_id uuid not null,
    request_id uuid not null default gen_random_uuid(),
    primary key (booking_id, request_id)
);

create index member_operators on member (created_at) where role = 'OPERATOR';
