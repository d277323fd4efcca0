-- needs: console/version overview/open_withdrawal
-- Withdrawals whose outcome is not known, with their next inquiry. One in transit needs no operator until it is overdue.
create view console.unknown_withdrawal as
select o.withdrawal_id, o.is_in_transit and o.alarm_at > statement_timestamp() as is_in_transit,
       (select (extract(epoch from k.locked_until) * 1000000)::bigint from tekil.idempotency_record k
         where k.operation_id = o.withdrawal_id) as due_us
  from tekil.open_withdrawal o where o.status = 'Unknown';
grant select on console.unknown_withdrawal to tekil_support, tekil_auditor, tekil_admin;
