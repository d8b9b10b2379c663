-- The members whose names have a letter such as an o with a stroke, which has no accent that member_search could remove. MemberSearch
-- compares these few with a pattern, and has the same condition.
do $$ begin
    if getdatabaseencoding() = 'UTF8' then
        create index if not exists member_special_letters on member (id) where normalize(name, nfkd) ~ '[\u00c0-\u017f]';
    end if;
end $$;

-- The forms that were sent in the last minutes, so that a repeat gets the same answer from any process.
create table if not exists sent_form (
    id         bytea       primary key, -- a digest of the form
    answer     bytea,                   -- encrypted with another digest of it; null while it is being handled
    expires_at timestamptz not null
);
call outbox_revoke_public_access('sent_form');
