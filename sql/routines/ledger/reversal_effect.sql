-- needs: cost/payment_cost ledger/effect_preview ledger/reversal_posting
-- The preview of a refund: its tekil.reversal_posting, and the provider call.
-- Parts are 'entry' (signed: credits positive), 'reservation' and 'provider_call'. No row: the payment is not Completed.
-- A null amount means all that is left. Without its facts a row is a tekil.effect_row.
create or replace function tekil.reversal_effect(operation_id uuid, amount_minor bigint)
    returns setof tekil.effect_preview
    language sql stable
    set search_path = pg_catalog
as $$
    select p.operation_id, e.part, e.line, e.account_id, e.amount_minor, p.currency, e.reservation_status, e.facts
      from tekil.payment p
      join tekil.provider v on v.provider_id = p.provider_id
      cross join lateral (select c.refundable_minor as remains from tekil.payment_cost(p) c) l
      cross join lateral (select coalesce(reversal_effect.amount_minor, l.remains) as wanted) w
      cross join lateral (
          select r.*, case when r.line = 2 and r.account_id is distinct from p.account_id then '{"purpose":"suspense"}'::jsonb end
            from tekil.reversal_posting(p.collection_account_id, p.account_id, w.wanted, p.currency) r
          union all
          select 'provider_call', null, null, w.wanted, null,
                 jsonb_build_object('call', 'refund', 'provider', v.name, 'originalOperationId', p.operation_id, 'remainsMinor', l.remains))
          as e (part, line, account_id, amount_minor, reservation_status, facts)
     where p.operation_id = reversal_effect.operation_id and p.status = 'Completed' and (e.part <> 'provider_call' or v.kind <> 'internal')
$$;
revoke all on function tekil.reversal_effect(uuid, bigint) from public;
grant execute on function tekil.reversal_effect(uuid, bigint) to tekil_engine;
