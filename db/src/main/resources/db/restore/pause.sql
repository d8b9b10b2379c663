-- Runs when a marked restore of the booking service is recorded.

-- Staff repeat what happened after the backup, and discard the emails which that queues, before they resume.
update outbox_control set paused_since = coalesce(paused_since, restored_at), pause_reason = 'RESTORE';

-- The webhook's lease, failures and alerts are those of a process that has ended.
update event_webhook
set lease = null, leased_until = null, failures = 0, next_attempt_at = null, failure_alert_at = null, gap_alert_at = 'epoch';
