-- The start of the subject, if the application keeps subjects. It is encoded in ASCII, and may be encrypted.
alter table email_outbox  add column if not exists subject text;
alter table email_history add column if not exists subject text;

-- Earlier releases fail on kinds that they do not know, so newer kinds go in exact_kind.
alter table outbox_act add column if not exists exact_kind text;

-- The emails that count toward their recipient's limit. It stays empty unless a limit is set.
create table if not exists email_tally (
    recipient_hash uuid        not null,
    due_at         timestamptz not null,
    email_id       uuid        not null,
    primary key (recipient_hash, due_at, email_id)
);

-- An application whose role does not own the schema keeps working without new grants.
do $$
declare
    granted record;
begin
    for granted in
        select privilege_type, grantee::regrole as role from pg_class, aclexplode(relacl)
        where oid = 'email_outbox'::regclass and grantee not in (0, relowner)
    loop
        execute format('grant %s on email_tally to %s', granted.privilege_type, granted.role);
    end loop;
end $$;
