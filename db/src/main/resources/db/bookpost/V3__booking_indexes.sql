-- Lists are ordered by start and id. Without this index, each page sorts all matching bookings.
create index booking_starts on booking (starts_at, id);

-- Finds a member's upcoming bookings without reading their history.
create index booking_member_ends on booking (member_id, ends_at);
