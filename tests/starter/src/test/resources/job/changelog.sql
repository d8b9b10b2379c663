--liquibase formatted sql

--changeset shop:1
create table shop_order (id int primary key);
