-- The member list reads one page in this order, instead of sorting every member.
create index member_by_name on member (lower(name), id);
