-- needs: ledger/effect_preview stages/resolved_status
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
revoke all on function tekil.resolution_effect(uuid, text, bigint) from public;
grant execute on function tekil.resolution_effect(uuid, text, bigint) to tekil_engine;
