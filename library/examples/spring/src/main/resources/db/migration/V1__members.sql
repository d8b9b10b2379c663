create table member (email text primary key);
