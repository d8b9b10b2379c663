-- The booking's emails up to this seq were queued before its last move, so their reminders are about another time.
alter table booking_terms add column moved_after_seq bigint not null default 0;

insert into booking_terms (booking_id, moved_after_seq)
select booking.id, max(email.seq)
from booking join email on email.reference = booking.id and email.kind = 'booking-changed'
where booking.status in ('PENDING', 'CONFIRMED') and booking.starts_at > now()
group by booking.id
on conflict (booking_id) do update set moved_after_seq = excluded.moved_after_seq;
