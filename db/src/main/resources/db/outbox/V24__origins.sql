-- The setup that queued an email, and so sends it. "-" stands for none, which lets any sender take the email.
alter table email_outbox add column if not exists origin text collate "C" not null default '-';

-- A copy is sent by the setup that queued its original.
alter table email_kept add column if not exists origin text collate "C" not null default '-';

-- A claim reads the due emails of its own origins, however many others are due. COALESCE makes conditions that fit no other index.
drop index if exists email_outbox_urgent_claim;
create index email_outbox_urgent_claim on email_outbox (origin, next_attempt_at, seq)
    where coalesce(lease is null and not dead and not bulk, false);
create index if not exists email_outbox_bulk_claim on email_outbox (origin, next_attempt_at, seq)
    where coalesce(lease is null and not dead and bulk, false);

-- A dispatcher of 0.12 leaves the defaults. A consumer takes emails only from Kafka.
alter table outbox_dispatcher
    add column if not exists origin      text    not null default '-',
    add column if not exists is_consumer boolean not null default false;

create table if not exists outbox_origin (
    id          text    primary key,
    description text    not null,
    is_proven   boolean not null  -- its server is remote, and has accepted an email
);

call outbox_revoke_public_access('outbox_origin');

-- An application whose role does not own the schema keeps working without new grants.
do $$
declare
    granted record;
begin
    for granted in
        select privilege_type, grantee::regrole as role from pg_class, aclexplode(relacl)
        where oid = 'email_outbox'::regclass and grantee not in (0, relowner)
    loop
        execute format('grant %s on outbox_origin to %s', granted.privilege_type, granted.role);
    end loop;
end $$;
