# Run by .ci/run rules.
rule_files: [../../packaging/prometheus/tekil.rules.yml]
evaluation_interval: 1m
tests:
  - name: two engines raise one alert, and it clears although one engine is cut off with its last values
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="unknown_count"}', values: 0 1 0}
      - {series: 'tekil_alarm_firing{job="tekil", instance="b", alarm="unknown_count"}', values: 0 1 1}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60 120}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="b"}', values: 0 60 59}
    alert_rule_test:
      - {eval_time: 0m, alertname: TekilUnknownPayments}
      - eval_time: 1m
        alertname: TekilUnknownPayments
        exp_alerts:
          - exp_labels: {job: tekil, alarm: unknown_count, severity: critical}
            exp_annotations:
              summary: Too many payments are Unknown.
              next_step: Contact the provider, then review the Unknown page.
      - {eval_time: 2m, alertname: TekilUnknownPayments}
  - name: stalled sampling is reported
    interval: 1m
    input_series:
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60 120 120x5}
    alert_rule_test:
      - {eval_time: 2m, alertname: TekilNotSampling}
      - eval_time: 6m
        alertname: TekilNotSampling
        exp_alerts:
          - exp_labels: {job: tekil, severity: critical}
            exp_annotations:
              summary: No engine is sampling metrics, so alarms are not evaluated.
              next_step: Check that an engine with the metrics role runs, and read its log.
