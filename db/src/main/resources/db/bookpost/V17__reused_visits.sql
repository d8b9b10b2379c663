-- True for a late cancellation whose visit has paid for taking the same seat again, and so was not returned.
alter table booking_terms add column visit_reused boolean not null default false;

insert into booking_terms (booking_id, visit_reused)
select distinct cancelled.id, true
from booking_terms terms
join booking again on again.id = terms.booking_id
join booking cancelled using (member_id, resource_id, starts_at, pass_id)
where terms.retaken and cancelled.id <> again.id and cancelled.cancelled_late and cancelled.waived
on conflict (booking_id) do update set visit_reused = true;
