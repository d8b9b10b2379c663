alter table ${prefix}email add column if not exists dismissed_at bigint;

alter table ${prefix}bounce add column if not exists at_forward boolean not null default false;
