-- needs: cost/payment_cost ledger/effect_preview
-- What giving back a part of a Completed payment posts and asks for, decided from rows alone: the merchant's collection
-- account is debited and the payer credited; before anything is sent the amount is reserved on the account it will be
-- taken from; the provider is asked to refund. A closed payer's money goes to suspense (null until that account exists).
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
      join tekil.account payer on payer.account_id = p.account_id
      cross join lateral (select c.refundable_minor as remains from tekil.payment_cost(p) c) l
      cross join lateral (select coalesce(reversal_effect.amount_minor, l.remains) as wanted,
             case when payer.status = 'open' then p.account_id
                  else (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'suspense'
                           and s.currency = p.currency) end as credited) w
      cross join lateral (values
          ('entry', 1::smallint, p.collection_account_id, -w.wanted, null, null::jsonb),
          ('entry', 2::smallint, w.credited, w.wanted, null,
               case when payer.status = 'open' then null else '{"purpose":"suspense"}'::jsonb end),
          ('reservation', null, p.collection_account_id, w.wanted, 'Finalized', null),
          ('provider_call', null, null, w.wanted, null,
               jsonb_build_object('call', 'refund', 'provider', v.name, 'originalOperationId', p.operation_id,
                   'remainsMinor', l.remains)))
          as e (part, line, account_id, amount_minor, reservation_status, facts)
     where p.operation_id = reversal_effect.operation_id and p.status = 'Completed' and (e.part <> 'provider_call' or v.kind <> 'internal')
$$;
revoke all on function tekil.reversal_effect(uuid, bigint) from public;
grant execute on function tekil.reversal_effect(uuid, bigint) to tekil_engine;
