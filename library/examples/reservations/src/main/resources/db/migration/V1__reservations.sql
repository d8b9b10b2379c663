create table concert (
    name       varchar(100) not null primary key,
    seats_left int          not null
);

create table reservation (
    id         bigint       not null auto_increment primary key,
    concert    varchar(100) not null,
    address    varchar(254) not null,
    status     varchar(20)  not null,
    decided_at datetime(6)  not null,
    foreign key (concert) references concert (name)
);

insert into concert (name, seats_left) values ('jazz', 1), ('opera', 200);
