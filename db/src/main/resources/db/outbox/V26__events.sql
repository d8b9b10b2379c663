-- The failures that an application's listeners have yet to handle. A row is written in the transaction that causes it.
create table if not exists outbox_event (
    id            uuid        primary key,
    type          text        not null,
    email_id      uuid        not null,
    kind          text        not null,
    recipient     text        not null,
    reason        text,
    reference     text,
    explanation   text,
    is_verified   boolean     not null,
    origin        text        not null,  -- of the process that raised it
    holder        uuid        not null,  -- the process that is to call its listeners
    free_at       timestamptz not null,  -- from then on, another process may take it
    failing_since timestamptz
);

create index if not exists outbox_event_held on outbox_event (holder, free_at);
create index if not exists outbox_event_free on outbox_event (free_at);

call outbox_revoke_public_access('outbox_event');

-- An application whose role does not own the schema keeps working without new grants.
do $$
declare
    granted record;
begin
    for granted in
        select privilege_type, grantee::regrole as role from pg_class, aclexplode(relacl)
        where oid = 'email_outbox'::regclass and grantee not in (0, relowner)
    loop
        execute format('grant %s on outbox_event to %s', granted.privilege_type, granted.role);
    end loop;
end $$;
