-- Evaluates the metric alarms and returns those that were raised or cleared.
select change, name, priority from tekil.evaluate_thresholds($1::timestamptz)
