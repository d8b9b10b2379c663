-- The owner of the address took the account over from the person who had signed up, whose requests may still be in flight.
alter table member add column claimed boolean not null default false;
