-- Every new column has a default, so processes of the previous release can keep writing.
-- Tables are altered in the order in which a booking locks them.
alter table resource
    add column requires_pass boolean not null default false,
    add column teacher       text    not null default '',
    add column room          text    not null default '';

alter table member
    drop constraint member_role_check,
    add constraint member_role_check check (role in ('MEMBER', 'VIEWER', 'OPERATOR', 'FRONT_DESK'));

-- There is no balance column: the balance is derived from the bookings that name the pass.
create table member_pass (
    id           uuid   primary key,
    member_id    uuid   not null references member,
    visits       int    not null check (visits >= 0),
    valid_from   date,
    valid_until  date,
    resource_ids uuid[] not null,  -- empty: all resources
    revoked      boolean not null default false
);
create index member_pass_member on member_pass (member_id);

alter table booking
    add column series_id      uuid,
    add column pass_id        uuid    references member_pass on delete set null,
    add column offered        boolean not null default false,
    add column attendance     text    check (attendance in ('PRESENT', 'NO_SHOW')),
    add column moved_late     boolean not null default false,
    add column cancelled_late boolean not null default false,
    add column waived         boolean not null default false;
create index booking_pass on booking (pass_id) where pass_id is not null;

create table waitlist_entry (
    id          uuid        primary key,
    seq         bigint      not null generated always as identity,
    resource_id uuid        not null references resource,
    member_id   uuid        not null references member,
    starts_at   timestamptz not null,
    ends_at     timestamptz not null,
    note        text        not null default '',
    constraint one_entry_per_member_and_time unique (resource_id, starts_at, member_id)
);
create index waitlist_entry_member on waitlist_entry (member_id);

create table teacher_substitution (
    resource_id uuid        not null references resource,
    starts_at   timestamptz not null,
    ends_at     timestamptz not null,
    teacher     text        not null,
    primary key (resource_id, starts_at)
);

create table staff_subscription (
    topic     text not null,
    member_id uuid not null references member,
    primary key (topic, member_id)
);

create table calendar_feed (
    id       uuid  primary key,
    digest   bytea not null unique,
    owner_id uuid  not null references member,
    scope    text  not null check (scope in ('MEMBER', 'TEACHER', 'STUDIO')),
    teacher  text  not null,
    constraint one_feed_per_owner_and_subject unique (owner_id, scope, teacher)
);
