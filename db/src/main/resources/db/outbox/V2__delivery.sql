alter table email_outbox
    add column bulk               boolean not null default false,  -- claimed after all other due emails
    add column tracking_id        uuid,                            -- a secret that a genuine bounce quotes
    add column published_position text,                            -- where its Kafka record is
    add column republish_count    int     not null default 0;

-- Set separately: adding a column with a volatile default would rewrite the table.
alter table email_outbox alter column tracking_id set default gen_random_uuid();

-- An email that may already have arrived keeps its Message-ID, so it gets no tracking id.
update email_outbox
set bulk        = due_at > enqueued_at,
    tracking_id = case when not uncertain and lease is null then gen_random_uuid() end
where not dead;

create index email_outbox_urgent on email_outbox (next_attempt_at, seq) where lease is null and not dead and not bulk;

alter table email_history add column tracking_id uuid;

alter table email_suppression add column email_id uuid;  -- the email that was rejected or bounced

-- A table of its own, because a bounce can arrive before its email has moved to the history.
create table email_bounce (
    email_id    uuid        not null,
    type        text        not null check (type in ('SOFT', 'COMPLAINT', 'HARD')),
    status      text,
    received_at timestamptz not null default now(),
    primary key (email_id, type)
);

create index email_bounce_received on email_bounce (received_at);

-- Earlier releases fail on values of relay_state that they do not know, so newer states go in exact_state.
alter table outbox_dispatcher
    add column exact_state      text,
    add column sends_per_second double precision not null default 0,
    add column slow_sends       int              not null default 0;

-- What the operator was last told, so that several processes send each alert once.
create table outbox_alert (
    kind          text        primary key,
    active        boolean     not null default false,
    claimed_until timestamptz not null default now()
);
