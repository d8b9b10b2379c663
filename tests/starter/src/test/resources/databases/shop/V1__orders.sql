create table shop_order (id int primary key);
