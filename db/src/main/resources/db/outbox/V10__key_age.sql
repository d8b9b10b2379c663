-- A key is normally deleted with its email's history. One whose email has none expires by its own age.
alter table email_dedup add column if not exists created_at timestamptz not null default now();
