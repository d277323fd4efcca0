-- What each event posts. The preview and the execution call the same function, so an approver sees what will be posted.

-- What a captured charge posts: the payer is debited, the merchant's collection account is credited, and the reservation is
-- finalized. Money for a collection account that was closed meanwhile goes to suspense. The payer of a token payment is its
-- provider's clearing account, on which nothing is reserved. Parts are 'entry' (signed: credits positive) and 'reservation'.
-- It has no SET clause, so that statements inline it, and no VALUES list, which would be compiled again for every payment.
create or replace function tekil.charge_posting(source text, payer bigint, collection bigint, reserved_minor bigint, charged_minor bigint,
    currency text)
    returns table (part text, line smallint, account_id bigint, amount_minor bigint, reservation_status text)
    language sql stable
begin atomic
    select 'entry'::text, 1::smallint, payer, -charged_minor, null::text
     union all
    select 'entry', 2::smallint, coalesce((select c.account_id from tekil.account_row(collection) c where c.status = 'open'),
               (select s.account_id from tekil.account s
                 where s.kind = 'system' and s.purpose = 'suspense' and s.currency = charge_posting.currency)), charged_minor, null
     union all
    select 'reservation', null, payer, reserved_minor, 'Finalized' where source = 'account';
end;
grant execute on function tekil.charge_posting to tekil_engine;

-- What a Completed refund posts: the collection account is debited from its reservation, and the payer is credited. A closed payer's money
-- goes to suspense (null until that account exists). It has no SET clause, so that statements inline it.
create or replace function tekil.reversal_posting(collection bigint, payer bigint, refunded_minor bigint, currency text)
    returns table (part text, line smallint, account_id bigint, amount_minor bigint, reservation_status text)
    language sql stable
begin atomic
    select * from tekil.charge_posting('account', collection, payer, refunded_minor, refunded_minor, currency);
end;
grant execute on function tekil.reversal_posting to tekil_engine;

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
grant execute on function tekil.reversal_effect(uuid, bigint) to tekil_engine;

-- What people's ending of an Unknown payment posts, decided from rows alone. charged: what was taken is charged up to the
-- reservation, the rest of it released; what was taken beyond it is the provider's debt to somebody yet unknown (clearing
-- against suspense; null until these accounts exist). not_charged: the reservation is released and nothing is posted.
-- A null amount of charged is the payment's own. No row: the payment is not Unknown, or the amount is no amount.
-- Without its facts a row is a tekil.effect_row; nothing is asked of the provider.
create or replace function tekil.resolution_effect(operation_id uuid, resolution text, amount_minor bigint)
    returns setof tekil.effect_preview
    language sql stable
    set search_path = pg_catalog
as $$
    select p.operation_id, e.part, e.line, e.account_id, e.amount_minor, p.currency, e.reservation_status, e.facts
      from tekil.payment p
      cross join lateral (select coalesce(resolution_effect.amount_minor, p.captured_minor, p.amount_minor) as taken) t
      cross join lateral (select least(t.taken, p.amount_minor) as charged, greatest(t.taken - p.amount_minor, 0) as excess) c
      cross join lateral (values
          ('entry', 1::smallint, p.account_id, -c.charged, null, null::jsonb),
          ('entry', 2::smallint,
               case (select a.status from tekil.account a where a.account_id = p.collection_account_id) when 'open'
                   then p.collection_account_id
                   else (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'suspense'
                            and s.currency = p.currency) end,
               c.charged, null, null),
          ('entry', 3::smallint,
               (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'clearing'
                   and s.currency = p.currency and s.provider_id = p.provider_id),
               -c.excess, null, '{"purpose":"clearing"}'),
          ('entry', 4::smallint,
               (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'suspense'
                   and s.currency = p.currency),
               c.excess, null, '{"purpose":"suspense"}'),
          ('reservation', null, p.account_id, p.amount_minor,
               case resolution_effect.resolution when 'charged' then 'Finalized' else 'Released' end,
               jsonb_build_object('releasedMinor',
                   case resolution_effect.resolution when 'charged' then p.amount_minor - c.charged else p.amount_minor end)))
          as e (part, line, account_id, amount_minor, reservation_status, facts)
     where p.operation_id = resolution_effect.operation_id and coalesce(p.stage, p.status) = 'Unknown'
       and (e.part = 'entry' or p.source = 'account') and tekil.resolved_status(p, resolution_effect.resolution) <> 'Authorized'
       and (resolution_effect.resolution = 'charged' and t.taken > 0 and e.amount_minor <> 0
            or resolution_effect.resolution = 'not_charged' and e.part = 'reservation')
$$;
grant execute on function tekil.resolution_effect(uuid, text, bigint) to tekil_engine;

-- An effect row and what only those who are asked to decide need of it.
create type tekil.effect_preview as (
    operation_id uuid, part text, line smallint, account_id bigint, amount_minor bigint, currency text,
    reservation_status text, facts jsonb);
