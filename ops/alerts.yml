# For Prometheus. Each alert leads to what to do about it.
# Test any changes with: promtool test rules ops/alerts.test.yml
groups:
  - name: bookpost
    rules:
      - alert: MailsWait
        expr: max(bookpost_outbox_oldest_due_seconds) > 300
        for: 5m
        labels: { severity: page }
        annotations:
          summary: An email has been waiting, in the outbox or in Kafka, for {{ $value | humanizeDuration }}
          runbook: docs/operations.md#emails-are-delayed
      - alert: MailsDelayed
        expr: >
          max(bookpost_outbox_delayed) > 0 unless max(bookpost_outbox_paused) == 1
          unless (min(bookpost_relay_up) == 0 unless sum(increase(bookpost_mails_finished_total{outcome="SENT"}[10m])) > 0)
        labels: { severity: ticket }
        annotations:
          summary: A failure has kept {{ $value }} emails waiting for over two minutes
          runbook: docs/operations.md#emails-are-delayed
      # The gauge shows the worst state of any process, so it can be 0 while the others send.
      # Both conditions look back over the same minutes. With "for: 10m", the second would double the wait.
      - alert: RelayFails
        expr: >
          min(bookpost_relay_up) == 0 and count_over_time((min(bookpost_relay_up) == 0)[10m:1m]) >= 10
          unless sum(increase(bookpost_mails_finished_total{outcome="SENT"}[10m])) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: Emails cannot be sent, or no dispatcher is running
          runbook: docs/operations.md#sending-has-stopped
      - alert: FallbackInUse
        expr: bookpost_provider_active{role="fallback"} == 1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: The primary provider has failed, and emails are going through the fallback
          runbook: docs/failover.md#monitoring
      # A process with a long poll interval counts as up until its next poll is overdue.
      - alert: DispatcherStands
        expr: >
          (time() - max(bookpost_last_poll_timestamp_seconds) > 120 unless max(bookpost_relay_up) == 1)
          or absent(bookpost_last_poll_timestamp_seconds)
        for: 2m
        labels: { severity: page }
        annotations:
          summary: No process has polled the outbox for two minutes
          runbook: docs/operations.md#sending-has-stopped
      - alert: DispatcherStalled
        expr: bookpost_dispatcher_stalled == 1
        labels: { severity: page }
        annotations:
          summary: A dispatcher has made no progress for a minute, although emails are waiting
          runbook: docs/operations.md#sending-has-stopped
      # A counter first appears with the value 1, which increase() does not see. It is new if a successful scrape two minutes earlier
      # lacked it, or if it was not seen for a day. The gauge covers processes that are not scraped.
      - alert: MailsDie
        expr: >
          sum(increase(bookpost_mails_finished_total{outcome="DEAD"}[1h])) > 0
          or count(max_over_time((bookpost_mails_finished_total{outcome="DEAD"} unless bookpost_mails_finished_total{outcome="DEAD"} offset 2m
          and ignoring(kind, outcome) bookpost_mails_uncertain_total offset 2m)[1h:1m]))
          or count(last_over_time(bookpost_mails_finished_total{outcome="DEAD"}[1h])
          unless last_over_time(bookpost_mails_finished_total{outcome="DEAD"}[1d] offset 1h))
          or max(bookpost_outbox_mails{state="dead"} > min_over_time(bookpost_outbox_mails{state="dead"}[1h]))
        labels: { severity: ticket }
        annotations:
          summary: Emails have died within the last hour
          runbook: docs/operations.md#dead-emails
      - alert: MailsExpire
        expr: >
          sum(increase(bookpost_mails_finished_total{outcome="EXPIRED"}[1h])) > 0
          or count(max_over_time((bookpost_mails_finished_total{outcome="EXPIRED"} unless bookpost_mails_finished_total{outcome="EXPIRED"} offset 2m
          and ignoring(kind, outcome) bookpost_mails_uncertain_total offset 2m)[1h:1m]))
          or count(last_over_time(bookpost_mails_finished_total{outcome="EXPIRED"}[1h])
          unless last_over_time(bookpost_mails_finished_total{outcome="EXPIRED"}[1d] offset 1h))
        labels: { severity: ticket }
        annotations:
          summary: Emails have expired unsent within the last hour
          runbook: docs/operations.md#expired-emails
      # At least three bounces in an hour, and more than half as many as were sent. Every process shows the same gauge.
      # Sent emails count for 15 minutes longer, because their bounces come later. increase() misses a counter's first value, so the
      # last two comparisons take the whole value of new counters, which are recognised as in MailsDie.
      - alert: MailsBounce
        expr: >
          sum(max by (type) (bookpost_bounces{type!="complaint"} - min_over_time(bookpost_bounces{type!="complaint"}[1h]))) >= 3
          > (sum(increase(bookpost_mails_finished_total{outcome="SENT"}[75m])) or vector(0)) / 2
          > (sum(max_over_time((bookpost_mails_finished_total{outcome="SENT"} unless bookpost_mails_finished_total{outcome="SENT"} offset 2m
          and ignoring(kind, outcome) bookpost_mails_uncertain_total offset 2m)[75m:1m])) or vector(0)) / 2
          > (sum(last_over_time(bookpost_mails_finished_total{outcome="SENT"}[75m])
          unless last_over_time(bookpost_mails_finished_total{outcome="SENT"}[1d] offset 75m)) or vector(0)) / 2
        labels: { severity: ticket }
        annotations:
          summary: Most of the last hour's emails have bounced
          runbook: docs/operations.md#undelivered-emails
      - alert: MailsUncertain
        expr: increase(bookpost_mails_uncertain_total[1h]) > 5
        labels: { severity: ticket }
        annotations:
          summary: Sends are being interrupted, so some emails may arrive twice
          runbook: docs/operations.md#an-email-arrived-twice
      - alert: MailsCaptured
        expr: increase(bookpost_mails_captured_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: Emails are being captured instead of sent, which is wrong in production
          runbook: docs/operations.md#an-email-did-not-arrive
      - alert: OutboxPaused
        expr: max(bookpost_outbox_paused) == 1
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: The outbox has been paused for an hour
          runbook: docs/operations.md#sending-has-stopped
      # Only the booking service has this metric.
      - alert: EventsWait
        expr: max(bookpost_events_webhook_oldest_seconds) > 600
        labels: { severity: ticket }
        annotations:
          summary: An event has been waiting for the webhook for {{ $value | humanizeDuration }}
          runbook: docs/booking/api.md#the-webhook
