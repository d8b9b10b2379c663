-- psql -v address=ann@example.com -f sign-up.sql
-- The email is sent by "bookpost serve --outbox-schema bookpost".
\set ON_ERROR_STOP on
create table if not exists member (email text primary key);

begin;
select bookpost.outbox_enqueue(:'address', 'Welcome', 'Thanks for signing up.', kind => 'welcome');
insert into member values (:'address');  -- fails for a duplicate, which also undoes the email
commit;
