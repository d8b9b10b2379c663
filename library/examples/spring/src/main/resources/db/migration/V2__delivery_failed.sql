alter table member add column delivery_failed boolean not null default false;
