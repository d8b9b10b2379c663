-- An application may record a marked restore before the program that serves its console starts. Only that program can end the
-- sessions of the console's accounts, so this stays true until it has.
alter table outbox_control add column if not exists must_end_access boolean not null default false;

create or replace function outbox_remember_marked_restore() returns trigger language plpgsql as $$
begin
    new.must_end_access := true;
    return new;
end $$;

drop trigger if exists remember_marked_restore on outbox_control;
create trigger remember_marked_restore before update on outbox_control
for each row when (old.restored and not new.restored) execute function outbox_remember_marked_restore();
