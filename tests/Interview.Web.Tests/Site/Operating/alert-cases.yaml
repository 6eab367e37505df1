# For promtool: node "good" is well, and on node "bad" everything goes wrong in minute 20.
rule_files: [alerts.yaml]
evaluation_interval: 15s
tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="interview", instance="good"}', values: 1x40 }
      - { series: 'up{job="interview", instance="gone"}', values: 1x19 0x20 }
      - { series: 'interview_database_up{job="interview", instance="good"}', values: 1x40 }
      - { series: 'interview_database_up{job="interview", instance="bad"}', values: 1x19 0x20 }
      - { series: 'interview_errors_total{job="interview", instance="good", page="/"}', values: 1x40 }
      - { series: 'interview_errors_total{job="interview", instance="bad", page="/account"}', values: _x20 54x20 }
      - { series: 'interview_emails_delayed{job="interview", instance="bad"}', values: 0x19 3x4 0x15 }
      - { series: 'interview_emails_failed_total{job="interview", instance="bad"}', values: 0x24 3x15 }
      - { series: 'interview_webhooks_late{job="interview", instance="bad"}', values: 0x19 1x20 }
      - { series: 'interview_backup_age_seconds{job="interview", instance="bad"}', values: 171630+60x40 }
      - { series: 'interview_memory_used_bytes{job="interview", instance="bad"}', values: 50x19 95x20 }
      - { series: 'interview_memory_limit_bytes{job="interview", instance="bad"}', values: 100x40 }
      - { series: 'interview_clock_ahead_seconds{job="interview", instance="bad"}', values: 0x19 -7200x20 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 19m, exp_samples: [] }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 22m
        exp_samples:
          - { labels: '{alertname="InterviewNodeCannotServe"}', value: 2 }
          - { labels: '{alertname="InterviewPageFails"}', value: 1 }
          - { labels: '{alertname="InterviewDeliveriesFail"}', value: 2 }
          - { labels: '{alertname="InterviewBackupIsOld"}', value: 1 }
          - { labels: '{alertname="InterviewMemoryIsShort"}', value: 1 }
          - { labels: '{alertname="InterviewClockIsWrong"}', value: 1 }
      # The burst of errors is over, and the emails that waited were given up.
      - expr: count by (kind) (ALERTS{alertname=~"InterviewPageFails|InterviewDeliveriesFail"})
        eval_time: 35m
        exp_samples:
          - { labels: '{kind="Emails"}', value: 1 }
          - { labels: '{kind="Webhooks"}', value: 1 }
  # Six old errors, and a missed scrape in minute 20.
  - interval: 1m
    input_series:
      - { series: 'interview_errors_total{job="interview", instance="good", page="/"}', values: 6x19 stale 6x20 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 30m30s, exp_samples: [] }
