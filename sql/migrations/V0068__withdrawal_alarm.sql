-- The alarm history records the alarm about withdrawals.

insert into tekil.alarm_kind values ('withdrawal', 'withdrawals are Unknown, or Processing for too long');
