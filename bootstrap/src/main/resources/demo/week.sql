-- Fictional members, three past weeks and a busy coming week. No emails are queued.
set local time zone 'Asia/Seoul';

update resource set teacher = staffing.teacher, room = staffing.room
from (values ('Reformer group class', 'Choi Yu-na', 'Studio A'),
             ('Mat Pilates for beginners', 'Park Ji-hoon', 'Studio B'),
             ('Private lesson with Kim Seo-yeon', 'Kim Seo-yeon', ''),
             ('Private lesson with Park Ji-hoon', 'Park Ji-hoon', '')) staffing (name, teacher, room)
where names->>'en' = staffing.name;

insert into member (id, email, name, phone, locale, time_zone)
select md5('demo' || n)::uuid, 'member' || n || '@hangang.example',
       (array['Kim', 'Lee', 'Park', 'Jung', 'Kang', 'Yoon', 'Han'])[n % 7 + 1] || ' '
           || (array['Ha-eun', 'Do-yun', 'Su-bin', 'Ji-woo', 'Ye-jin', 'Si-on', 'Da-som', 'Tae-ho', 'Na-ri'])[n % 9 + 1],
       '010-0000-' || (1000 + n), case when n % 3 = 0 then 'en' else 'ko' end, 'Asia/Seoul'
from generate_series(0, 59) n;

-- Each lesson draws on its own range of members, so nobody is in two places at once.
create temporary table demo_lesson on commit drop as
select resource.id as resource_id, day + make_interval(hours => hour) as starts_at,
       first_member + extract(doy from day)::int * 7 as first_member,
       case when seats in (1, capacity) then seats else seats + extract(doy from day)::int % 4 end as seats
from (values ('Reformer group class', 7, 4, 0), ('Reformer group class', 10, 6, 8),
             ('Reformer group class', 18, 7, 17), ('Reformer group class', 19, 12, 27),
             ('Mat Pilates for beginners', 7, 3, 42), ('Mat Pilates for beginners', 19, 6, 48),
             ('Private lesson with Kim Seo-yeon', 11, 1, 57), ('Private lesson with Kim Seo-yeon', 16, 1, 58),
             ('Private lesson with Park Ji-hoon', 9, 1, 59)) plan (name, hour, seats, first_member)
join resource on names->>'en' = plan.name
join generate_series((current_date - 21)::timestamptz, current_date + 6, interval '1 day') day
    on hours->>to_char(day, 'dy') is not null;

insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, status, request,
                     revision, status_fixed_at, created_at, attendance)
select gen_random_uuid(), resource_id, seat, md5('demo' || (first_member + seat) % 60)::uuid,
       case when seat = 7 then 'Recovering from a knee injury' else '' end,
       starts_at, starts_at + '50 min', starts_at + '50 min', 'CONFIRMED', 0, 0,
       starts_at - interval '8 days', starts_at - interval '8 days',
       case when starts_at > now() then null when (first_member + seat) % 19 = 0 then 'NO_SHOW' else 'PRESENT' end
from demo_lesson, generate_series(1, seats) seat;

insert into waitlist_entry (id, resource_id, member_id, starts_at, ends_at)
select gen_random_uuid(), resource_id, md5('demo' || (first_member + seats + place) % 60)::uuid,
       starts_at, starts_at + '50 min'
from demo_lesson, generate_series(1, 2) place
where seats = 12 and starts_at > now();
