-- lz4 takes less CPU time for a large email than PostgreSQL's default method. Existing rows are not rewritten.
-- email_content keeps the default: an enqueue locks it before email_outbox, so altering it here could deadlock with one.
do $$
begin
    alter table email_outbox alter column payload set compression lz4;
exception when feature_not_supported then
    null;  -- this server was built without lz4
end $$;
