-- A free-form reference. The uuid column holds its MD5 hash, so lookups use the existing indexes.
alter table email_outbox  add column reference_text text;
alter table email_history add column reference_text text;

create or replace view email as
    select id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
           case when not dead and lease is null then next_attempt_at end as next_attempt_at,
           null::timestamptz as finished_at, attempt_count, uncertain, state, reason, log, act, reference_text
    from email_outbox
    union all
    select id, seq, kind, reference, group_key, recipient, locale, enqueued_at, due_at,
           null, finished_at, attempt_count, uncertain, state, reason, log, act, reference_text
    from email_history;

-- A key is deleted together with its email's history.
create table email_dedup (
    key      text primary key,
    email_id uuid not null unique
);

-- Stores a validated email. Both the Java library and outbox_enqueue call it.
create function outbox_insert(
    recipient text, payload jsonb, kind text, reference text, group_key text, due_at timestamptz,
    expires_at timestamptz, dedup_key text, bulk boolean)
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
            return first_id;
        end if;
    end if;
    insert into email_outbox (id, kind, version, reference, reference_text, group_key, recipient, locale, payload,
                              due_at, next_attempt_at, expires_at, bulk)
    values (new_id, kind, 2,
            case when reference is null then new_id
                 when reference ~* '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' then reference::uuid
                 else md5(convert_to(reference, 'UTF8'))::uuid end,
            reference, group_key, recipient, 'en', payload,
            greatest(due_at, now()), greatest(due_at, now()), expires_at, bulk);
    return new_id;
end $$;

-- Enqueues an email in the caller's transaction. EnqueueValidationTest keeps these rules the same as in Java.
create function outbox_enqueue(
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
            or address !~ format('^%1$s(\.%1$s)*@([a-z0-9]%2$s\.)+[a-z]%2$s$', atom, label)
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
    return outbox_insert(
        address, jsonb_build_object('message', jsonb_build_object('subject', subject, 'text', body, 'html', html)),
        coalesce(kind, 'email'), reference, group_key, due_at, expires_at, dedup_key, false);
end $$;

-- Callers have search paths of their own, and must not be able to substitute a table.
do $$ begin
    execute format('alter function outbox_insert set search_path = %I, pg_temp', current_schema());
    execute format('alter function outbox_enqueue set search_path = %I, pg_temp', current_schema());
end $$;

revoke all on function outbox_enqueue from public;
