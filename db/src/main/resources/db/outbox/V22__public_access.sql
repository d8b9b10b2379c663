-- Later migrations call the procedure below as the tables' owner, so no other role may create it.
do $$
begin
    if not pg_has_role((select relowner from pg_class where oid = 'email_outbox'::regclass), 'usage') then
        raise insufficient_privilege using message = 'must be owner of table email_outbox';
    end if;
end $$;

-- Some hosted services grant every new table and function to the roles of a public API, which could then read and enqueue emails.
--
-- This procedure takes those grants away from the named tables, views and "security definer" functions of the current schema, and
-- from the tables' sequences. Other functions run with their caller's privileges, and stay executable. A migration calls it once for
-- each object that it creates, so a grant that someone makes later stays.
create or replace procedure outbox_revoke_public_access(variadic names text[]) language plpgsql as $$
declare
    exposed record;
begin
    for exposed in
        with here as (select oid from pg_namespace where nspname = current_schema()),
        tables as (select oid from pg_class where relnamespace = (select oid from here) and relname = any (names)),
        objects (kind, name, owner, acl) as (
            select 'table', oid::regclass::text, relowner, relacl from pg_class
            where oid in (select oid from tables)
               or relkind = 'S' and oid in (
                   select objid from pg_depend
                   where classid = 'pg_class'::regclass and refclassid = 'pg_class'::regclass
                     and refobjid in (select oid from tables))
            union all
            select 'function', oid::regprocedure::text, proowner, coalesce(proacl, acldefault('f', proowner)) from pg_proc
            where pronamespace = (select oid from here) and proname = any (names) and prosecdef)
        select distinct kind, name, owner, coalesce(quote_ident(rolname), 'public') as role
        from objects cross join aclexplode(acl) left join pg_roles on pg_roles.oid = grantee
        where grantee <> owner and (grantee = 0 or rolname in ('anon', 'anonymous', 'web_anon', 'authenticated'))
    loop
        -- Another role's REVOKE would only log a warning, and the migration would count as applied.
        if not pg_has_role(exposed.owner, 'usage') then
            raise insufficient_privilege using message = format('must be owner of %s %s', exposed.kind, exposed.name);
        end if;
        execute format('revoke all on %s %s from %s cascade', exposed.kind, exposed.name, exposed.role);
    end loop;
end $$;

call outbox_revoke_public_access(
    'email', 'email_bounce', 'email_capture', 'email_content', 'email_copy', 'email_dedup', 'email_delivery', 'email_history',
    'email_kept', 'email_outbox', 'email_suppression', 'email_tally', 'flyway_outbox', 'outbox_act', 'outbox_alert',
    'outbox_control', 'outbox_dispatcher', 'outbox_enqueue', 'outbox_mailbox_failure', 'outbox_provider');
