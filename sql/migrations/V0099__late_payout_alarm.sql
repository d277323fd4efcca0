-- An alarm for the late payouts of the inbox.
insert into tekil.alarm_kind values ('payout_late', 'a payout has not reached the bank after three business days');
