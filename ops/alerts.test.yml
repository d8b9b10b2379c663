# Run with: promtool test rules ops/alerts.test.yml
# Each test has a sample a minute, and lists every alert that fired in the hour before its eval_time.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: An idle outbox
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
    promql_expr_test:
      - expr: &fired max by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 3h
        exp_samples: []

  - name: A poll interval of an hour
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0x59 3600x59 7200x60 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []

  - name: A failed scrape, long after a death and an expiry
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x149 stale 9060+60x29 }
      - { series: 'bookpost_relay_up', values: 1x149 stale 1x29 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x149 stale 0x29 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="DEAD"}', values: 1x149 stale 1x29 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="EXPIRED"}', values: 1x149 stale 1x29 }
      - { series: 'bookpost_outbox_mails{state="dead"}', values: 1x149 stale 1x29 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []

  - name: A restart, long after a death and some bounces
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x149 stale 9060+60x29 }
      - { series: 'bookpost_relay_up', values: 1x149 stale 0 1x28 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x149 stale 0x29 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="DEAD"}', values: 1x149 stale }
      - { series: 'bookpost_outbox_mails{state="dead"}', values: 1x149 stale 1x29 }
      - { series: 'bookpost_bounces{type="hard"}', values: 9x149 stale 9x29 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []

  - name: The first death
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="DEAD"}', values: _x150 1x30 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="MailsDie"}', value: 1 }

  - name: One more death
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="DEAD"}', values: 1x149 2x30 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="MailsDie"}', value: 1 }

  - name: A death before the first scrape of a new process
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: _x150 0x30 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="DEAD"}', values: _x150 1x30 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="MailsDie"}', value: 1 }

  - name: One expiry before a restart, and one after it
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="EXPIRED"}', values: 1x99 stale _x49 1x30 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="MailsExpire"}', value: 1 }

  - name: A burst of bounces
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: 5x149 25x30 }
      - { series: 'bookpost_bounces{type="soft"}', values: 0x151 20x28 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="MailsBounce"}', value: 1 }

  - name: A few bounces among many emails
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: 0+10x180 }
      - { series: 'bookpost_bounces{type="hard"}', values: 0x151 20x28 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []

  - name: A stalled dispatcher
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 1x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
      - { series: 'bookpost_dispatcher_stalled', values: 0x149 1x30 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="DispatcherStalled"}', value: 1 }

  - name: No dispatcher
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x149 8940x30 }
      - { series: 'bookpost_relay_up', values: 1x149 0x30 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="DispatcherStands"}', value: 1 }
          - { labels: '{alertname="RelayFails"}', value: 1 }

  - name: One process fails while another sends
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x180 }
      - { series: 'bookpost_relay_up', values: 0x180 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x180 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: 0+1x180 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []

  - name: A total outage of a busy outbox
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x300 }
      - { series: 'bookpost_relay_up', values: 1x149 0x30 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: 0+10x149 1490x30 }
    promql_expr_test:
      - expr: *fired
        eval_time: 159m
        exp_samples: []
      - expr: *fired
        eval_time: 160m
        exp_samples:
          - { labels: '{alertname="RelayFails"}', value: 1 }

  - name: A short outage of an idle outbox
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x300 }
      - { series: 'bookpost_relay_up', values: 1x149 0x7 1x22 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []

  - name: Three bounces among the first 500 emails of a new process
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x300 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: _x150 500x150 }
      - { series: 'bookpost_bounces{type="hard"}', values: 0x151 3x148 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []
      - expr: *fired
        eval_time: 4h
        exp_samples: []

  - name: The same after a restart, when the counter returns to its earlier value
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x300 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x300 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: 500x144 stale _x4 500x150 }
      - { series: 'bookpost_bounces{type="hard"}', values: 0x151 3x148 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples: []
      - expr: *fired
        eval_time: 4h
        exp_samples: []

  - name: Most of the first 500 emails bounce
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x300 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x300 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: _x150 500x30 }
      - { series: 'bookpost_bounces{type="hard"}', values: 0x151 300x28 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="MailsBounce"}', value: 1 }

  - name: A burst of bounces after a failed scrape
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x300 }
      - { series: 'bookpost_mails_uncertain_total', values: 0x139 stale 0x39 }
      - { series: 'bookpost_mails_finished_total{kind="invoice", outcome="SENT"}', values: 500x139 stale 500x8 520x30 }
      - { series: 'bookpost_bounces{type="hard"}', values: 0x151 20x28 }
    promql_expr_test:
      - expr: *fired
        eval_time: 3h
        exp_samples:
          - { labels: '{alertname="MailsBounce"}', value: 1 }

  - name: The event webhook falls behind
    interval: 1m
    input_series:
      - { series: 'bookpost_last_poll_timestamp_seconds', values: 0+60x300 }
      - { series: 'bookpost_events_webhook_oldest_seconds', values: 0x149 0+60x30 }
    promql_expr_test:
      - expr: *fired
        eval_time: 160m
        exp_samples: []
      - expr: *fired
        eval_time: 161m
        exp_samples:
          - { labels: '{alertname="EventsWait"}', value: 1 }
