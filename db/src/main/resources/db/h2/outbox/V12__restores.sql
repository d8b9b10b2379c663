alter table ${prefix}control add column if not exists restored boolean not null default false;
alter table ${prefix}control add column if not exists restored_at bigint;

alter table ${prefix}email add column if not exists set_aside_at bigint;

alter table ${prefix}dispatcher add column if not exists written_at bigint;
alter table ${prefix}dispatcher add column if not exists dump_probe real;

alter table ${prefix}bounce add column if not exists reported_at bigint;
