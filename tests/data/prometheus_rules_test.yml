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
              summary: "unknown_count: Too many payments are Unknown."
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
  - name: each message alarm raises its own alert
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="parked_messages"}', values: 1 0 0}
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="outbox_overdue"}', values: 0 1 0}
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="long_transaction"}', values: 0 0 1}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60 120}
    alert_rule_test:
      - eval_time: 0m
        alertname: TekilParkedMessages
        exp_alerts:
          - exp_labels: {job: tekil, alarm: parked_messages, severity: warning}
            exp_annotations:
              summary: "parked_messages: Messages are parked and will not be retried automatically."
              next_step: Fix the cause, then retry or discard them on the Messages page.
      - {eval_time: 1m, alertname: TekilParkedMessages}
      - eval_time: 1m
        alertname: TekilOutboxOverdue
        exp_alerts:
          - exp_labels: {job: tekil, alarm: outbox_overdue, severity: warning}
            exp_annotations:
              summary: "outbox_overdue: An outbox message has been due for more than a minute."
              next_step: Check that an engine with the relay role runs and can reach the broker.
      - eval_time: 2m
        alertname: TekilLongTransaction
        exp_alerts:
          - exp_labels: {job: tekil, alarm: long_transaction, severity: info}
            exp_annotations:
              summary: "long_transaction: A transaction has been open for more than five minutes, so the message tables cannot be vacuumed."
              next_step: Find the transaction on the Engines page and have it ended.
  - name: refused payments and a wrong clock raise their alerts, which clear
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="provider_refusing"}', values: 1 0 0}
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="clock"}', values: 0 1 0}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60 120}
    alert_rule_test:
      - eval_time: 0m
        alertname: TekilProviderRefusing
        exp_alerts:
          - exp_labels: {job: tekil, alarm: provider_refusing, severity: warning}
            exp_annotations:
              summary: "provider_refusing: Payments through a provider are being refused."
              next_step: Read the provider and the cause in the console's alarm, and follow the runbook.
      - {eval_time: 1m, alertname: TekilProviderRefusing}
      - eval_time: 1m
        alertname: TekilWrongClock
        exp_alerts:
          - exp_labels: {job: tekil, alarm: clock, severity: warning}
            exp_annotations:
              summary: "clock: An engine's clock differs from the database's."
              next_step: Find the engine by tekil_clock_offset_seconds, and check time synchronization on both hosts.
      - {eval_time: 2m, alertname: TekilWrongClock}
  - name: a dispute's deadline raises its alert
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="dispute_deadline"}', values: 1 0}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60}
    alert_rule_test:
      - eval_time: 0m
        alertname: TekilDisputeDeadline
        exp_alerts:
          - exp_labels: {job: tekil, alarm: dispute_deadline, severity: warning}
            exp_annotations:
              summary: "dispute_deadline: The evidence of a dispute is due within three days."
              next_step: Open the Disputes page, and submit the evidence at the provider.
      - {eval_time: 1m, alertname: TekilDisputeDeadline}
  - name: an expiring authorization raises its alert
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="authorization_expiring"}', values: 1 0}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60}
    alert_rule_test:
      - eval_time: 0m
        alertname: TekilAuthorizationExpiring
        exp_alerts:
          - exp_labels: {job: tekil, alarm: authorization_expiring, severity: warning}
            exp_annotations:
              summary: "authorization_expiring: An authorization expires soon, and will then be canceled."
              next_step: Filter Payments by state:expiring, and ask the merchant to capture or cancel.
      - {eval_time: 1m, alertname: TekilAuthorizationExpiring}
  - name: a disabled webhook raises its alert
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="webhook_disabled"}', values: 1 0}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60}
    alert_rule_test:
      - eval_time: 0m
        alertname: TekilWebhookDisabled
        exp_alerts:
          - exp_labels: {job: tekil, alarm: webhook_disabled, severity: warning}
            exp_annotations:
              summary: "webhook_disabled: A merchant's endpoint returned 410 and is no longer called. Its events are kept."
              next_step: Contact the merchant, then enable the webhook or set a new URL.
      - {eval_time: 1m, alertname: TekilWebhookDisabled}
  - name: a failing fetch and rejected rows raise their alerts
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="fetch_failing"}', values: 1 0}
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="fetch_rejected"}', values: 0 1}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60}
    alert_rule_test:
      - eval_time: 0m
        alertname: TekilFetchFailing
        exp_alerts:
          - exp_labels: {job: tekil, alarm: fetch_failing, severity: warning}
            exp_annotations:
              summary: "fetch_failing: A provider's settlement data cannot be fetched."
              next_step: Run tekild admin provider fetch-status, which names the provider and the cause.
      - {eval_time: 1m, alertname: TekilFetchFailing}
      - eval_time: 1m
        alertname: TekilFetchRejected
        exp_alerts:
          - exp_labels: {job: tekil, alarm: fetch_rejected, severity: warning}
            exp_annotations:
              summary: "fetch_rejected: Fetched settlement rows could not be read, and are not in the ledger."
              next_step: Read the reasons in the provider's latest files on the Reconciliation page.
  - name: a wrong secrets key raises its alert
    interval: 1m
    input_series:
      - {series: 'tekil_alarm_firing{job="tekil", instance="a", alarm="secrets_key"}', values: 1 0}
      - {series: 'tekil_last_sample_timestamp_seconds{job="tekil", instance="a"}', values: 0 60}
    alert_rule_test:
      - eval_time: 0m
        alertname: TekilSecretsKey
        exp_alerts:
          - exp_labels: {job: tekil, alarm: secrets_key, severity: warning}
            exp_annotations:
              summary: "secrets_key: An engine's secrets key is missing or wrong."
              next_step: Read the secret in the console's alarm, and restart the engine with the right key.
      - {eval_time: 1m, alertname: TekilSecretsKey}
