-- Evaluates the state alarms when they are due and returns those that were raised or cleared.
select change, name, priority from tekil.evaluate_conditions($1::timestamptz)
