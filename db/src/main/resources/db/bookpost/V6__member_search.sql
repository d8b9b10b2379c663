-- Indexes the expressions of MemberSearch. Without pg_trgm, search finds the same members by reading all of them.
do $$ begin
    if not exists (select from pg_extension where extname = 'pg_trgm') then
        execute format('create extension pg_trgm schema %s',
                       (select extnamespace::regnamespace from pg_extension where extname = 'btree_gist'));
    end if;
    execute format($index$
        create index member_search on member using gin (
            lower(email) %1$s.gin_trgm_ops,
            lower(normalize(regexp_replace(
                normalize(name, nfkd), '[\u0300-\u036f\u2010-\u2015 .,''’-]', '', 'g'), nfc)) %1$s.gin_trgm_ops,
            regexp_replace(normalize(phone, nfkc), '[^0-9]', '', 'g') %1$s.gin_trgm_ops)$index$,
        (select extnamespace::regnamespace from pg_extension where extname = 'pg_trgm'));
exception when insufficient_privilege or feature_not_supported or undefined_file or invalid_parameter_value then
    raise warning 'Member search is not indexed, because pg_trgm is unavailable: %', sqlerrm;
end $$;
