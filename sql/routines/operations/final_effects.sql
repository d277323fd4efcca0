-- needs: operations/change_row ledger/charge_posting ledger/reversal_posting ledger/system_account withdrawals/withdrawal_effect
-- What these final states post. One that moved no money only releases its reservation. The refund of an extra charge posts by itself.
create or replace function tekil.final_effects(ended tekil.change_row[]) returns tekil.effect_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.system_account('suspense', a.currency, null)
       from (select distinct case c.subject when 'Refund' then p.account_id else p.collection_account_id end as credited
               from unnest(ended) c join tekil.payment p on p.operation_id = c.owner_id where c.becomes = 'Completed') k,
            tekil.account_row(k.credited) a where a.status <> 'open';
    return array(
        select row (c.id, e.part, e.line, e.account_id, e.amount_minor, p.currency, e.reservation_status)::tekil.effect_row
          from unnest(ended) c join tekil.payment p on p.operation_id = c.id,
               tekil.charge_posting(p.source, p.account_id, p.collection_account_id, p.amount_minor, least(p.captured_minor, p.amount_minor), p.currency) e
         where c.subject = 'Payment' and c.becomes = 'Completed'
        union all -- the surcharge for instalments; lines 3 and 4 are a resolution's excess
        select row (c.id, e.part, e.line + 4, e.account_id, e.amount_minor, p.currency, null)::tekil.effect_row
          from unnest(ended) c cross join lateral (select * from tekil.payment x where x.operation_id = c.id and x.captured_minor > x.amount_minor offset 0) p,
               tekil.charge_posting(p.source, p.account_id, p.collection_account_id, 0, p.captured_minor - p.amount_minor, p.currency) e
         where c.subject = 'Payment' and c.becomes = 'Completed'
        union all
        select row (c.id, e.part, e.line, e.account_id, e.amount_minor, f.currency, e.reservation_status)::tekil.effect_row
          from unnest(ended) c cross join lateral (select * from tekil.refund x where x.refund_id = c.id offset 0) f
          join tekil.payment p on p.operation_id = c.owner_id, tekil.reversal_posting(p.collection_account_id, p.account_id, f.amount_minor, f.currency) e
         where c.subject = 'Refund' and c.becomes = 'Completed' and f.charge_reference is null
        union all
        select unnest(tekil.withdrawal_effect(w, true)) from unnest(ended) c join tekil.withdrawal w on w.withdrawal_id = c.id
         where c.subject = 'Withdrawal' and c.becomes = 'Completed'
        union all
        select row (c.id, 'reservation', null, b.account_id, b.amount_minor, b.currency, 'Released')::tekil.effect_row
          from unnest(ended) c join tekil.stored_reservation b on b.operation_id = c.id where c.becomes <> 'Completed');
end
$$;
revoke all on function tekil.final_effects from public;
grant execute on function tekil.final_effects to tekil_engine;
