-- needs: evidence/provider_evidence evidence/contrary_keys evidence/evidence_conflict
-- What resolving each of these operations depends on. kinds has the action kind of each; a null there means the kind that follows from
-- `executed`. Operations that are not Unknown are left out. The hash changes with anything that would change the effect.
-- This is the set-based counterpart of the single previews, which take seconds for a thousand operations.
create or replace function tekil.resolution_items(ids uuid[], kinds text[], executed boolean)
    returns table (operation_id uuid, payment_id uuid, operation text, kind text, amount_minor bigint, at_stake_minor bigint, currency text,
        provider_evidence jsonb, conflict text, item_hash text)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select s.id, s.payment_id, s.operation, k.kind, a.minor, greatest(a.minor, s.amount_minor - a.minor), s.currency, e.direct,
           case when k.kind in ('resolve_charged', 'resolve_refunded', 'resolve_paid', 'resolve_authorized')
                     and (s.has_other_amount or exists (
                         select from jsonb_array_elements(e.direct) x
                          where x ->> 'code' = 'amount_mismatch' or (x ->> 'amountMinor')::bigint <> a.minor or x ->> 'currency' <> s.currency))
                then 'other_amount'
                else coalesce(tekil.evidence_conflict(s, k.kind, e.direct, e.contrary),
                              case when k.kind is null or s.is_unfitting and k.kind = s.if_executed then 'unfitting'
                                   when k.kind = 'resolve_charged' and k.kind is distinct from s.if_executed then 'hold_is_no_charge' end) end,
           encode(sha256(convert_to((jsonb_build_array(s.id, s.version, a.minor, s.open_id, e.direct,
                   (select c.status from tekil.payment p join tekil.account c on c.account_id = p.collection_account_id
                     where k.kind = 'resolve_charged' and p.operation_id = s.id))
               || case when k.kind not in ('resolve_charged', 'resolve_not_charged') then to_jsonb(k.kind) else '[]' end
               || coalesce(e.contrary, '[]'))::text, 'UTF8')), 'hex')
      from unnest(ids, kinds) i (id, kind)
     cross join lateral (select * from tekil.outcome_subject x where x.id = i.id and x.status = 'Unknown' offset 0) s
     cross join lateral (select coalesce(i.kind, case when executed then s.if_executed else s.if_not_executed end) as kind) k
     cross join lateral (select case k.kind when 'resolve_charged' then s.effective_minor else s.amount_minor end as minor) a
     cross join lateral (select tekil.provider_evidence(s.open_id) as direct, tekil.contrary_keys(s, k.kind) as contrary offset 0) e
$$;
revoke all on function tekil.resolution_items(uuid[], text[], boolean) from public;
