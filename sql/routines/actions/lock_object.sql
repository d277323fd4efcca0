-- needs: actions/payouts_about setup/lock_setup stages/open_step
-- Locks what a request is about, in the order that all keep: a payment's record and the payment, a limit, a person,
-- payouts, a case, a settlement file.
create or replace function tekil.lock_object(held tekil.action_request) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    object_kind text := (select k.object from tekil.action_kind k where k.kind = held.kind);
begin
    perform from tekil.idempotency_record r
      where r.operation_id in (held.operation_id, tekil.uuid_of(held.object_id), tekil.open_step(held.operation_id))
      order by r.merchant_id, r.idempotency_key for no key update;
    perform from tekil.payment p where p.operation_id = held.operation_id for no key update;
    perform tekil.lock_setup(held.kind, held.object_id);
    if object_kind = 'case' then
        perform from tekil.reconciliation_case c join tekil.withdrawal w on w.withdrawal_id = c.subject
          where c.case_id = case when held.object_id ~ '^[0-9]{1,18}$' then held.object_id::bigint end for no key update of w;
        -- Postings lock a debt's or suspense's account before its case.
        perform from tekil.reconciliation_case c join tekil.account a on a.account_id = (c.facts ->> 'accountId')::bigint
          where c.case_id = case when held.object_id ~ '^[0-9]{1,18}$' then held.object_id::bigint end and c.kind in ('debt', 'suspense')
            for no key update of a;
        perform from tekil.payout p where p.payout_id = any (tekil.payouts_about(held.object_id)) order by p.payout_id for no key update;
        perform from tekil.reconciliation_case c
          where c.case_id = case when held.object_id ~ '^[0-9]{1,18}$' then held.object_id::bigint end for no key update;
    end if;
    perform from tekil.settlement_file f where object_kind = 'file' and f.file_id::text = held.object_id
        for no key update;
end
$$;
revoke all on function tekil.lock_object(tekil.action_request) from public;
