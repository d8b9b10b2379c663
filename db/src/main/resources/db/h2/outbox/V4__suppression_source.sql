alter table ${prefix}suppression add column if not exists only_refused boolean not null default false;
