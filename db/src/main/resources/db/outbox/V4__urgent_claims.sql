-- Any query that fits email_outbox_urgent also fits email_outbox_due, and on a small table the planner picks either.
-- With the wrong one, each claim reads all due bulk emails. COALESCE makes a condition that fits this index alone.
create index email_outbox_urgent_claim on email_outbox (next_attempt_at, seq)
    where coalesce(lease is null and not dead and not bulk, false);
