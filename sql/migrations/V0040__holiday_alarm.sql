-- The alarm that warns before tekil.holiday runs out. docs/alarms.md describes it.

insert into tekil.alarm_kind values ('holidays_ending', 'the holiday calendar ends within 90 days, or has ended');
