-- Indexes the expressions of MemberSearch. Without the index, search still works, but reads every member.
do $$ begin
    if getdatabaseencoding() <> 'UTF8' then
        raise warning 'Member search is not indexed, because the database encoding is not UTF-8';
        return;
    end if;
    if not exists (select from pg_extension where extname = 'pg_trgm') then
        execute format('create extension pg_trgm schema %s',
                       (select extnamespace::regnamespace from pg_extension where extname = 'btree_gist'));
    end if;
    execute format($index$
        create index if not exists member_search on member using gin (
            lower(email) %1$s.gin_trgm_ops,
            lower(normalize(regexp_replace(
                normalize(name, nfkd), '[\u0300-\u036f\u2010-\u2015 .,''\u2019-]', '', 'g'), nfc)) %1$s.gin_trgm_ops,
            regexp_replace(normalize(phone, nfkc), '[^0-9]', '', 'g') %1$s.gin_trgm_ops)$index$,
        (select extnamespace::regnamespace from pg_extension where extname = 'pg_trgm'));
exception
    when lock_not_available or deadlock_detected then
        raise; -- the migration is retried
    when others then -- providers refuse extensions with different error codes
        raise warning 'Member search is not indexed: %', sqlerrm;
end $$;
