-- The contents of finished emails, as they were queued. There is no foreign key, because earlier releases delete history
-- without knowing these tables.
create table if not exists email_kept (
    email_id         uuid        primary key,
    from_application boolean     not null,  -- false: one of the booking service's own emails
    version          int         not null,
    bulk             boolean     not null,
    expires_at       timestamptz,
    kept_at          timestamptz not null,
    period_millis    bigint      not null,  -- keep-contents, so that retention finds the rows that a shorter one affects
    keep_until       timestamptz not null,  -- the end of that period, or expires_at if that is earlier
    omitted          text,                  -- why the next two columns are null
    payload          jsonb,
    shared_payload   jsonb                  -- from email_content
);

create index if not exists email_kept_until  on email_kept (keep_until);
create index if not exists email_kept_period on email_kept (from_application, period_millis);

-- Which emails are copies of others. A row outlives the contents, so that a resent email never looks undelivered again.
create table if not exists email_copy (
    copy_id     uuid        primary key,
    original_id uuid        not null,
    first_id    uuid        not null,  -- differs from original_id for a copy of a copy
    first_seq   bigint      not null,
    copied_at   timestamptz not null
);

create index if not exists email_copy_original on email_copy (original_id);
create index if not exists email_copy_first    on email_copy (first_id);
create index if not exists email_copy_time     on email_copy (copied_at);

-- An application whose role does not own the schema keeps working without new grants.
do $$
declare
    granted record;
begin
    for granted in
        select privilege_type, grantee::regrole as role from pg_class, aclexplode(relacl)
        where oid = 'email_outbox'::regclass and grantee not in (0, relowner)
    loop
        execute format('grant %s on email_kept, email_copy to %s', granted.privilege_type, granted.role);
    end loop;
end $$;
