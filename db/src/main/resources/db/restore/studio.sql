-- Runs when any restore of the booking service is recorded, whether it was marked or detected.

-- A request may have been approved, or an offer accepted, since the backup. Each gets its time again, so that staff can repeat that
-- before the seat goes to someone else. An offer's time is that of WaitlistPromotion.
update booking
set hold_until = greatest(hold_until, least(
    starts_at, now() + case when offered then interval '30 minutes' else resource.hold_time * interval '1 second' end))
from resource
where resource.id = booking.resource_id and status = 'PENDING';

-- A reader whose cursor is still valid may have seen changes that the restore has undone, so it must list everything again.
insert into studio_event (id, type, occurred_at) values (gen_random_uuid(), 'STUDIO_UPDATED', now());
