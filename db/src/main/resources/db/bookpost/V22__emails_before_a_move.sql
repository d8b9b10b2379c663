-- The booking's emails up to this seq had ended before its last move, so their reminders are about another time.
alter table booking_terms add column moved_after_seq bigint not null default 0;

-- Earlier moves show only in their emails.
insert into booking_terms (booking_id, moved_after_seq)
select booking.id, max(ended.seq)
from booking
join email moved on moved.reference = booking.id and moved.kind = 'booking-changed'
join email_history ended on ended.reference = booking.id and ended.finished_at <= moved.enqueued_at
where booking.status in ('PENDING', 'CONFIRMED') and booking.starts_at > now()
group by booking.id
on conflict (booking_id) do update set moved_after_seq = excluded.moved_after_seq;
