-- The sample's history table is created after the studio's migrations have run.
call outbox_revoke_public_access('flyway_sample');
