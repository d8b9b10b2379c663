-- When the service last returned the visits of closed times, so that it can catch up after downtime.
create table closure_check (
    only_row   boolean     primary key default true check (only_row),
    checked_at timestamptz not null
);
