-- The previous release ignores these columns, and keeps them when it saves a resource or a booking's terms.
alter table resource add column course boolean not null default false;

-- True for the date that a newcomer holds, if confirming her address also books the rest of its course.
alter table booking_terms add column holds_course boolean not null default false;

-- True for an offer from a waitlist that its member declined.
alter table booking_terms add column offer_declined boolean not null default false;

-- The previous release infers that a class is a course: it has both days, less than 52 weeks apart, and at most 12 open dates of each
-- weekly time. Each such class is marked, unless all its sessions are on one day. The times below are local.
with class as (
    select resource.id, first_day, last_day, hours, resource.closures || studio.closures as closures,
        lengths[1] * interval '1 minute' as length,
        coalesce(nullif(every_minutes, 0), 30) * interval '1 minute' as step
    from resource, studio
    where capacity > 1 and cardinality(lengths) = 1 and not archived and last_day - first_day between 1 and 363
), opening as (
    select id, day + span[1]::time as opens,
        day + (span[2]::time <= span[1]::time)::int + span[2]::time as closes
    from class,
        lateral (select first_day + n from generate_series(-1, last_day - first_day + 1) n) days (day),
        regexp_matches(hours ->> to_char(day, 'dy'), '(\d+:\d+)-(\d+:\d+)', 'g') span
), closing as (
    -- A session can run from one opening into another that follows directly.
    select id, closes from opening
    where not exists (
        select from opening other
        where other.id = opening.id and other.opens <= opening.closes and other.closes > opening.closes)
), session as (
    select distinct id, starts
    from class join opening using (id), generate_series(opens, closes - interval '1 second', step) starts
    where starts::date between first_day and last_day
        and not exists (select from closing where closing.id = class.id and closing.closes > starts and closing.closes < starts + length)
        and not exists (
            select from jsonb_array_elements(closures) closure
            where starts < (closure ->> 'to')::timestamp and starts + length > (closure ->> 'from')::timestamp)
)
update resource set course = true
where id in (select id from session group by id having count(distinct starts::date) > 1)
    and id not in (select id from session group by id, extract(dow from starts), starts::time having count(*) > 12);
