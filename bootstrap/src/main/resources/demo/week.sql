-- Fictional members with passes, three past weeks and a busy coming week. No emails are queued.
set local time zone 'Asia/Seoul';

update resource set teacher = staffing.teacher, room = staffing.room
from (values ('Reformer group class', '최유나', 'Studio A'),
             ('Mat Pilates for beginners', '박지훈', 'Studio B'),
             ('Private lesson with Kim Seo-yeon', '김서연', ''),
             ('Private lesson with Park Ji-hoon', '박지훈', '')) staffing (name, teacher, room)
where names->>'en' = staffing.name;

insert into member (id, email, name, phone, locale, time_zone)
select md5('demo' || n)::uuid, 'member' || n || '@hangang.example',
       case when n % 3 = 0
            then (array['Emma', 'Daniel', 'Sofia', 'Noah', 'Priya'])[n / 3 % 5 + 1] || ' '
                 || (array['Miller', 'Garcia', 'Nguyen', 'Brown'])[n / 3 % 4 + 1]
            else (array['김', '이', '박', '정', '강', '윤', '한'])[n % 7 + 1]
                 || (array['하은', '도윤', '수빈', '지우', '예진', '시온', '다솜', '태호', '나리'])[n % 9 + 1] end,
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
       case when seat <> 7 then ''
            when (first_member + seat) % 3 = 0 then 'Recovering from a knee injury' else '무릎 부상에서 회복 중이에요' end,
       starts_at, starts_at + '50 min', starts_at + '50 min', 'CONFIRMED', 0, 0,
       starts_at - interval '8 days', starts_at - interval '8 days',
       case when starts_at > now() then null when (first_member + seat) % 19 = 0 then 'NO_SHOW' else 'PRESENT' end
from demo_lesson, generate_series(1, seats) seat;

insert into waitlist_entry (id, resource_id, member_id, starts_at, ends_at)
select gen_random_uuid(), resource_id, md5('demo' || (first_member + seats + place) % 60)::uuid,
       starts_at, starts_at + '50 min'
from demo_lesson, generate_series(1, 2) place
where seats = 12 and starts_at > now();

-- The mat class needs a pass. Everything else stays open to someone who has just signed up.
update resource set requires_pass = true where names->>'en' = 'Mat Pilates for beginners';

insert into member_pass (id, member_id, visits, valid_from, valid_until, resource_ids)
select md5('pass' || member_id)::uuid, member_id,
       case when row_number() over (order by member_id) % 7 = 0 then count(*) + 1
            else greatest(count(*) + 3, 10) end,
       current_date - 30,
       current_date + case when row_number() over (order by member_id) % 11 = 0 then 9 else 60 end, '{}'
from booking join resource on resource.id = resource_id
where requires_pass
group by member_id;

update booking set pass_id = md5('pass' || member_id)::uuid
where resource_id in (select id from resource where requires_pass);

-- A workshop on one Saturday, one to two weeks away, with the reformer class's teacher and room.
insert into resource (
    section, names, descriptions, locations, capacity, hours, lengths, every_minutes, time_zone,
    notice_hours, horizon_days, free_cancel_hours, teacher, room, first_day, last_day)
select '{"en": "Classes", "ko": "그룹 수업"}', '{"en": "Healthy back workshop", "ko": "건강한 허리 워크숍"}',
       '{"en": "Two hours of exercises that you can repeat at home.", "ko": "집에서도 할 수 있는 운동을 두 시간 동안 배워요."}',
       '{"en": "Studio A", "ko": "스튜디오 A"}', 10, '{"sat": "14:00-16:00"}', array[120], 120, 'Asia/Seoul',
       1, 30, 48, '최유나', 'Studio A', saturday, saturday
from (select current_date + 13 - extract(dow from current_date)::int) next (saturday);
