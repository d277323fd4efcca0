# Prometheus rules for Tekil. Add this file to rule_files, and scrape the engines of one database as one job.
groups:
  # These follow the engine's own alarms, so an approved threshold change needs no edit here.
  # The label `alarm` and the summary's first word are the alarm's name in the runbook, the log and notifications.
  - name: tekil-alarms
    rules:
      # An engine that has lost the database keeps exporting its last values, so only the freshest engines count.
      - record: job:alarm_firing:max
        expr: |
          max by (job, alarm) (
            tekil_alarm_firing and on (job, instance) (
              tekil_last_sample_timestamp_seconds
                >= on (job) group_left max by (job) (tekil_last_sample_timestamp_seconds) - 60))
      - alert: TekilLedgerProblem
        expr: job:alarm_firing:max{alarm="books"} == 1
        labels: {severity: critical}
        annotations:
          summary: "books: The ledger integrity check found a problem."
          next_step: Run tekild verify and escalate the rows that it lists.
      - alert: TekilUnknownPayments
        expr: job:alarm_firing:max{alarm="unknown_count"} == 1
        labels: {severity: critical}
        annotations:
          summary: "unknown_count: Too many payments are Unknown."
          next_step: Contact the provider, then review the Unknown page.
      - alert: TekilOldUnknownPayment
        expr: job:alarm_firing:max{alarm="unknown_age"} == 1
        labels: {severity: critical}
        annotations:
          summary: "unknown_age: A payment has been Unknown for too long."
          next_step: Get the outcome from the provider and request a resolution.
      - alert: TekilLatency
        expr: job:alarm_firing:max{alarm="latency"} == 1
        labels: {severity: warning}
        annotations:
          summary: "latency: The p99 payment latency is high."
          next_step: Compare the providers' latency, then check lock waits.
      - alert: TekilLockWait
        expr: job:alarm_firing:max{alarm="db_lock_wait"} == 1
        labels: {severity: warning}
        annotations:
          summary: "db_lock_wait: Engine connections are waiting for locks."
          next_step: Find the blocking transaction on the Engines page.
      - alert: TekilReconcileAge
        expr: job:alarm_firing:max{alarm="reconcile_age"} == 1
        labels: {severity: warning}
        annotations:
          summary: "reconcile_age: An item has been unreconciled for too long."
          next_step: Import or approve the provider's settlement file.
      - alert: TekilOutboxBacklog
        expr: job:alarm_firing:max{alarm="outbox_backlog"} == 1
        labels: {severity: warning}
        annotations:
          summary: "outbox_backlog: Too many messages are unsent."
          next_step: Open the Messages page, and check the relay and the broker.
      - alert: TekilOutboxOverdue
        expr: job:alarm_firing:max{alarm="outbox_overdue"} == 1
        labels: {severity: warning}
        annotations:
          summary: "outbox_overdue: An outbox message has been due for more than a minute."
          next_step: Check that an engine with the relay role runs and can reach the broker.
      - alert: TekilParkedMessages
        expr: job:alarm_firing:max{alarm="parked_messages"} == 1
        labels: {severity: warning}
        annotations:
          summary: "parked_messages: Messages are parked and will not be retried automatically."
          next_step: Fix the cause, then retry or discard them on the Messages page.
      - alert: TekilDisputeDeadline
        expr: job:alarm_firing:max{alarm="dispute_deadline"} == 1
        labels: {severity: warning}
        annotations:
          summary: "dispute_deadline: The evidence of a dispute is due within three days."
          next_step: Open the Disputes page, and submit the evidence at the provider.
      - alert: TekilAuthorizationExpiring
        expr: job:alarm_firing:max{alarm="authorization_expiring"} == 1
        labels: {severity: warning}
        annotations:
          summary: "authorization_expiring: An authorization expires soon, and will then be canceled."
          next_step: Filter Payments by state:expiring, and ask the merchant to capture or cancel.
      - alert: TekilWebhookFailing
        expr: job:alarm_firing:max{alarm="webhook_failing"} == 1
        labels: {severity: warning}
        annotations:
          summary: "webhook_failing: A merchant's webhook has been failing for more than 15 minutes."
          next_step: Read the last error on the Messages page, and contact the merchant.
      - alert: TekilWebhookDisabled
        expr: job:alarm_firing:max{alarm="webhook_disabled"} == 1
        labels: {severity: warning}
        annotations:
          summary: "webhook_disabled: A merchant's endpoint returned 410 and is no longer called. Its events are kept."
          next_step: Contact the merchant, then enable the webhook or set a new URL.
      - alert: TekilFetchFailing
        expr: job:alarm_firing:max{alarm="fetch_failing"} == 1
        labels: {severity: warning}
        annotations:
          summary: "fetch_failing: A provider's settlement data cannot be fetched."
          next_step: Run tekild admin provider fetch-status, which names the provider and the cause.
      - alert: TekilFetchRejected
        expr: job:alarm_firing:max{alarm="fetch_rejected"} == 1
        labels: {severity: warning}
        annotations:
          summary: "fetch_rejected: Fetched settlement rows could not be read, and are not in the ledger."
          next_step: Read the reasons in the provider's latest files on the Reconciliation page.
      - alert: TekilPostingFailing
        expr: job:alarm_firing:max{alarm="posting_failing"} == 1
        labels: {severity: warning}
        annotations:
          summary: "posting_failing: A provider's report or payout cannot be posted to the ledger."
          next_step: Read the error in the console's alarm, and void the file if it is wrong.
      - alert: TekilPayoutLate
        expr: job:alarm_firing:max{alarm="payout_late"} == 1
        labels: {severity: warning}
        annotations:
          summary: "payout_late: A payout has not reached the bank after three business days."
          next_step: Import the bank statement. If the deposit is missing, contact the provider.
      - alert: TekilUnsettledWithdrawal
        expr: job:alarm_firing:max{alarm="unsettled_withdrawal"} == 1
        labels: {severity: warning}
        annotations:
          summary: "unsettled_withdrawal: A merchant withdrew card money that the provider has not made available."
          next_step: Import the provider's reports, or limit the merchant to settled money.
      - alert: TekilMixedBrokers
        expr: job:alarm_firing:max{alarm="mixed_brokers"} == 1
        labels: {severity: warning}
        annotations:
          summary: "mixed_brokers: Engines use different brokers, so RabbitMQ's subscribers miss messages."
          next_step: Start every relay and worker with the same broker.
      - alert: TekilNotificationFailing
        expr: job:alarm_firing:max{alarm="notification_failing"} == 1
        labels: {severity: warning}
        annotations:
          summary: "notification_failing: Notifications to a chat or e-mail channel have been failing for more than five minutes."
          next_step: Read the channel's last error in Setup, or with tekild admin notify list.
      - alert: TekilWalArchiveFailing
        expr: job:alarm_firing:max{alarm="wal_archive"} == 1
        labels: {severity: warning}
        annotations:
          summary: "wal_archive: PostgreSQL cannot archive its WAL, so a restore would lose recent payments and the disk is filling."
          next_step: Read PostgreSQL's log on the primary, and run pgbackrest check.
      - alert: TekilDoubtfulGrant
        expr: job:alarm_firing:max{alarm="doubtful_grant"} == 1
        labels: {severity: warning}
        annotations:
          summary: "doubtful_grant: A merchant can debit another merchant's account, and nobody has confirmed that."
          next_step: Find the account with tekild admin merchant list, and revoke or confirm the grant.
      - alert: TekilOutgoingPaused
        expr: job:alarm_firing:max{alarm="outgoing_paused"} == 1
        labels: {severity: critical}
        annotations:
          summary: "outgoing_paused: Withdrawals and merchants' refunds are paused after a restore or lost commits."
          next_step: Compare them with the providers' records, then run tekild server resume.
      - alert: TekilAuditKey
        expr: job:alarm_firing:max{alarm="audit_key"} == 1
        labels: {severity: warning}
        annotations:
          summary: "audit_key: An engine has no audit key or the wrong one, and does not seal the audit log."
          next_step: Restart the engine with the log's key.
      - alert: TekilAuditHead
        expr: job:alarm_firing:max{alarm="audit_head"} == 1
        labels: {severity: critical}
        annotations:
          summary: "audit_head: The audit log lacks the head that an engine remembers, or the engine cannot use its head file."
          next_step: Read the engine's log. Unless the database was restored, keep the head file as evidence and escalate.
      - alert: TekilDatabaseConnections
        expr: job:alarm_firing:max{alarm="connections"} == 1
        labels: {severity: warning}
        annotations:
          summary: "connections: An engine cannot open database connections, or few are left."
          next_step: Read the engine's log, and raise the limit that it names.
      - alert: TekilCertificateExpiring
        expr: job:alarm_firing:max{alarm="certificate"} == 1
        labels: {severity: warning}
        annotations:
          summary: "certificate: The merchant API's certificate expires within 14 days, or has expired."
          next_step: Replace the certificate and reload the engine.
      - alert: TekilDiskSpace
        expr: job:alarm_firing:max{alarm="disk_space"} == 1
        labels: {severity: critical}
        annotations:
          summary: "disk_space: The database's disk is nearly full."
          next_step: Free or add space. Never delete files from pg_wal.
      - alert: TekilStatementTimeout
        expr: job:alarm_firing:max{alarm="statement_timeout"} == 1
        labels: {severity: warning}
        annotations:
          summary: "statement_timeout: A database statement of an engine timed out, and its request or task failed."
          next_step: The engine's log names the statement. Check the database's load, and that autovacuum keeps up.
      - alert: TekilLongTransaction
        expr: job:alarm_firing:max{alarm="long_transaction"} == 1
        labels: {severity: info}
        annotations:
          summary: "long_transaction: A transaction has been open for more than five minutes, so the message tables cannot be vacuumed."
          next_step: Find the transaction on the Engines page and have it ended.
      - alert: TekilHolidaysEnding
        expr: job:alarm_firing:max{alarm="holidays_ending"} == 1
        labels: {severity: info}
        annotations:
          summary: "holidays_ending: The holiday calendar ends within 90 days or has ended, so payout due dates may be wrong."
          next_step: Add the next year's holidays to the table tekil.holiday.
      - alert: TekilCriticalCase
        expr: job:alarm_firing:max{alarm="critical_case"} == 1
        labels: {severity: warning}
        annotations:
          summary: "critical_case: A critical reconciliation case is open."
          next_step: Review the cases on the Reconciliation page.
      - alert: TekilProviderUnavailable
        expr: job:alarm_firing:max{alarm="provider"} == 1
        labels: {severity: warning}
        annotations:
          summary: "provider: A provider's circuit breaker is open."
          next_step: Check the network and contact the provider.
      - alert: TekilProviderRefusing
        expr: job:alarm_firing:max{alarm="provider_refusing"} == 1
        labels: {severity: warning}
        annotations:
          summary: "provider_refusing: Payments through a provider are being refused."
          next_step: Read the provider and the cause in the console's alarm, and follow the runbook.
      - alert: TekilWrongClock
        expr: job:alarm_firing:max{alarm="clock"} == 1
        labels: {severity: warning}
        annotations:
          summary: "clock: An engine's clock differs from the database's."
          next_step: Find the engine by tekil_clock_offset_seconds, and check time synchronization on both hosts.
      - alert: TekilSecretsKey
        expr: job:alarm_firing:max{alarm="secrets_key"} == 1
        labels: {severity: warning}
        annotations:
          summary: "secrets_key: An engine's secrets key is missing or wrong."
          next_step: Read the secret in the console's alarm, and restart the engine with the right key.
      - alert: TekilUnknownRefunds
        expr: job:alarm_firing:max{alarm="refund"} == 1
        labels: {severity: warning}
        annotations:
          summary: "refund: A refund's outcome is unknown."
          next_step: Confirm the outcome with the provider, then resolve it on the Unknown page.
      - alert: TekilOpenWithdrawals
        expr: job:alarm_firing:max{alarm="withdrawal"} == 1
        labels: {severity: warning}
        annotations:
          summary: "withdrawal: A withdrawal's outcome is unknown, or it is stuck in Processing."
          next_step: Open the alarm in the console. Confirm the outcome with the provider before you resolve it.
      - alert: TekilDatabaseRestored
        expr: job:alarm_firing:max{alarm="restore"} == 1
        labels: {severity: warning}
        annotations:
          summary: "restore: The database was restored or promoted."
          next_step: Review Unknown payments and import the latest settlement files.
      - alert: TekilApprovalBypassed
        expr: job:alarm_firing:max{alarm="override"} == 1
        labels: {severity: warning}
        annotations:
          summary: "override: A payment or refund was resolved in SQL, without approval."
          next_step: Review the audit entry with the database owner.
      - alert: TekilEngineHeartbeat
        expr: job:alarm_firing:max{alarm="engine"} == 1
        labels: {severity: warning}
        annotations:
          summary: "engine: An engine has stopped sending heartbeats."
          next_step: Check the engine's log and restart it.
      - alert: TekilOpenCase
        expr: job:alarm_firing:max{alarm="warning_case"} == 1
        labels: {severity: info}
        annotations:
          summary: "warning_case: A reconciliation case is open."
          next_step: Review the cases on the Reconciliation page.
      - alert: TekilPeakTps
        expr: job:alarm_firing:max{alarm="peak_tps"} == 1
        labels: {severity: info}
        annotations:
          summary: "peak_tps: The payment rate is high."
          next_step: Check which merchant sends the traffic, and watch latency.
      - alert: TekilDuplicateRatio
        expr: job:alarm_firing:max{alarm="duplicate_ratio"} == 1
        labels: {severity: info}
        annotations:
          summary: "duplicate_ratio: Many payment requests are duplicates."
          next_step: Ask the merchant to check its timeout and retry backoff.
      - alert: TekilKeyConflicts
        expr: job:alarm_firing:max{alarm="unique_conflict_rate"} == 1
        labels: {severity: info}
        annotations:
          summary: "unique_conflict_rate: Many requests hit an existing key or invoice."
          next_step: Ask the merchant why it reuses keys or invoice numbers.
      - alert: TekilHotAccount
        expr: job:alarm_firing:max{alarm="hot_account_rate"} == 1
        labels: {severity: info}
        annotations:
          summary: "hot_account_rate: Most payments touch one account."
          next_step: If lock waits rise, change the account's posting mode.

  # Failures that an engine cannot record in the database.
  - name: tekil-health
    rules:
      - alert: TekilNotSampling
        expr: time() - max by (job) (max_over_time(tekil_last_sample_timestamp_seconds[1d])) > 120 or absent(tekil_last_sample_timestamp_seconds)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No engine is sampling metrics, so alarms are not evaluated.
          next_step: Check that an engine with the metrics role runs, and read its log.
      - alert: TekilDatabaseDown
        expr: tekil_database_up == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: An engine cannot reach the database.
          next_step: Check PostgreSQL and the network.
      - alert: TekilCommitsLost
        expr: tekil_commits_lost == 1
        labels: {severity: critical}
        annotations:
          summary: The database has lost confirmed commits.
          next_step: Check the failover, then review the cases on the Reconciliation page.
