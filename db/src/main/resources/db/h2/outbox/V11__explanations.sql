alter table ${prefix}bounce add column if not exists explanation varchar(500);
alter table ${prefix}bounce add column if not exists listed boolean not null default false;

alter table ${prefix}suppression add column if not exists listed boolean not null default false;
