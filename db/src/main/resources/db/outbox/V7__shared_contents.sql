-- The contents of a message with several recipients. Each email's payload is this one, merged with its own.
create table email_content (
    id            uuid  primary key,
    payload       jsonb not null,
    payload_bytes int   not null generated always as (octet_length(payload::text)) stored
);

alter table email_outbox add column content_id uuid references email_content;
create index email_outbox_content on email_outbox (content_id) where content_id is not null;

-- A trigger also covers emails that an earlier release removes. If two transactions delete the last two emails at once,
-- each still sees the other's, and retention deletes the contents instead.
create function outbox_release_content() returns trigger language plpgsql as $$
begin
    delete from email_content
    where id = old.content_id and not exists (select from email_outbox where content_id = old.content_id);
    return null;
end $$;

create trigger release_content after delete on email_outbox
for each row when (old.content_id is not null) execute function outbox_release_content();

-- Returns the id of the contents with this key, and stores them if they are new. With a null payload, it returns null
-- instead. A key is valid for one transaction, so nobody else can delete the contents while emails are being added.
create function outbox_share(content_key uuid, content jsonb) returns uuid language plpgsql as $$
declare
    shared_id uuid := md5(content_key::text || pg_current_xact_id()::text)::uuid;
begin
    if content is not null then
        insert into email_content (id, payload) values (shared_id, content);
    end if;
    return (select id from email_content where id = shared_id);
end $$;

-- Stores a validated email. The Java library and outbox_enqueue call it; outbox_insert remains for 0.3.
create function outbox_store(
    recipient text, payload jsonb, kind text, reference text, group_key text, due_at timestamptz,
    expires_at timestamptz, dedup_key text, bulk boolean, version int, shared_id uuid)
returns uuid language plpgsql as $$
declare
    new_id   uuid := gen_random_uuid();
    first_id uuid;
begin
    if dedup_key is not null then
        -- DO UPDATE waits for a concurrent transaction with the same key, and then returns its row.
        insert into email_dedup values (dedup_key, new_id)
        on conflict (key) do update set email_id = email_dedup.email_id
        returning email_id into first_id;
        if first_id <> new_id then
            if shared_id is not null then
                delete from email_content
                where id = shared_id and not exists (select from email_outbox where content_id = shared_id);
            end if;
            return first_id;
        end if;
    end if;
    insert into email_outbox (id, kind, version, reference, reference_text, group_key, recipient, locale, payload,
                              due_at, next_attempt_at, expires_at, bulk, content_id)
    values (new_id, kind, version,
            case when reference is null then new_id
                 when reference ~* '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' then reference::uuid
                 else md5(convert_to(reference, 'UTF8'))::uuid end,
            reference, group_key, recipient, 'en', payload,
            greatest(due_at, now()), greatest(due_at, now()), expires_at, bulk, shared_id);
    return new_id;
end $$;

-- The same as before, except that a host name needs no dot. Such an email is left alone by 0.3, which cannot send it.
create or replace function outbox_enqueue(
    recipient text, subject text, body text, html text default null, kind text default null,
    reference text default null, group_key text default null, due_at timestamptz default null,
    expires_at timestamptz default null, dedup_key text default null)
returns uuid language plpgsql security definer as $$
declare
    address  text := lower(btrim(recipient, E' \t\r\n') collate "C");
    atom     constant text := '[a-z0-9!#$%&''*+/=?^_`{|}~-]+';
    label    constant text := '([a-z0-9-]{0,61}[a-z0-9])?';
    one_line constant text := '^[^\x01-\x1f\x7f-\x9f]+$';
    problem  text;
begin
    problem := case
        when address is null or length(address) > 254 or strpos(address, '@') > 65
            or address !~ format('^%1$s(\.%1$s)*@([a-z0-9]%2$s\.)*[a-z]%2$s$', atom, label)
            then 'recipient must be one email address in ASCII, without a display name'
        when subject is null or length(subject) > 500 or subject !~ one_line
            then 'subject must be one line of 1 to 500 characters'
        when body is null and html is null then 'body or html is required'
        when octet_length(body) > 1048576 then 'body must be at most 1 MiB'
        when octet_length(html) > 1048576 then 'html must be at most 1 MiB'
        when length(kind) > 200 or kind !~ one_line then 'kind must be one line of 1 to 200 characters'
        when length(reference) > 200 or reference !~ one_line then 'reference must be one line of 1 to 200 characters'
        when length(group_key) > 200 or group_key !~ one_line then 'group_key must be one line of 1 to 200 characters'
        when length(dedup_key) > 200 or dedup_key !~ one_line then 'dedup_key must be one line of 1 to 200 characters'
        when due_at < '1970-01-01Z' or due_at >= '10000-01-01Z' then 'due_at must be in the years 1970 to 9999'
        when expires_at < '1970-01-01Z' or expires_at >= '10000-01-01Z'
            then 'expires_at must be in the years 1970 to 9999'
        when expires_at <= due_at then 'expires_at must be after due_at'
    end;
    if problem is not null then
        raise invalid_parameter_value using message = problem;
    end if;
    return outbox_store(
        address, jsonb_build_object('message', jsonb_build_object('subject', subject, 'text', body, 'html', html)),
        coalesce(kind, 'email'), reference, group_key, due_at, expires_at, dedup_key, false,
        case when address like '%@%.%' then 2 else 3 end, null);
end $$;

do $$
declare
    routine text;
    granted record;
begin
    foreach routine in array array['outbox_release_content', 'outbox_share', 'outbox_store', 'outbox_enqueue'] loop
        execute format('alter function %I set search_path = %I, pg_temp', routine, current_schema());
    end loop;
    -- An application whose role does not own the schema keeps working without new grants.
    for granted in
        select privilege_type, grantee::regrole as role from pg_class, aclexplode(relacl)
        where oid = 'email_outbox'::regclass and grantee not in (0, relowner)
    loop
        execute format('grant %s on email_content, outbox_mailbox_failure to %s', granted.privilege_type, granted.role);
    end loop;
    for granted in
        select grantee::regrole as role from pg_proc, aclexplode(proacl)
        where oid = 'outbox_insert'::regproc and grantee not in (0, proowner)
    loop
        execute format('grant execute on function outbox_share, outbox_store to %s', granted.role);
    end loop;
end $$;

revoke all on function outbox_release_content from public;
