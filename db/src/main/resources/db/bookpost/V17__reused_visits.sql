-- True for a late cancellation whose visit has paid for taking the same seat again, and so was not returned.
alter table booking_terms add column visit_reused boolean not null default false;

-- Only the latest one has paid for a booking. Staff may have excused an earlier one.
insert into booking_terms (booking_id, visit_reused)
select distinct paid.id, true
from (
    select distinct on (again.id) cancelled.id
    from booking_terms terms
    join booking again on again.id = terms.booking_id
    join booking cancelled using (member_id, resource_id, starts_at, pass_id)
    where terms.retaken and cancelled.id <> again.id and cancelled.cancelled_late and cancelled.waived
        and cancelled.status_fixed_at <= again.status_fixed_at
    order by again.id, cancelled.status_fixed_at desc, cancelled.created_at desc
) paid
on conflict (booking_id) do update set visit_reused = true;
