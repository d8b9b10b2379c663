-- Which provider has an email, and what it reported. The row stays here when its email moves to the history.
-- An email without a row belongs to the primary provider and has its first idempotency key.
create table email_delivery (
    email_id       uuid        primary key,
    provider       text        not null,
    key_generation int         not null default 0,
    assigned_at    timestamptz not null default now(),  -- when the provider or the key last changed
    provider_id    text,
    delivered_at   timestamptz,
    failure        text                                 -- why the provider did not send it after all
);

create index email_delivery_assigned on email_delivery (assigned_at);

-- What each dispatcher reports about each of its providers.
create table outbox_provider (
    dispatcher uuid        not null,
    fallback   boolean     not null,
    name       text        not null,
    state      text        not null,
    active     boolean     not null,
    since      timestamptz not null,
    last_error text,
    seen_at    timestamptz not null default now(),
    primary key (dispatcher, fallback)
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
        execute format('grant %s on email_delivery, outbox_provider to %s', granted.privilege_type, granted.role);
    end loop;
end $$;
