-- needs: evidence/provider_evidence stages/open_step
-- What resolving each of these payments as charged (for its own amount) or not charged depends on. Payments that are not Unknown are
-- left out. The hash changes with anything that would change the effect. This is the set-based counterpart of
-- tekil.look_at_resolution, which takes seconds for a thousand payments.
create or replace function tekil.resolution_items(ids uuid[], charged boolean)
    returns table (operation_id uuid, amount_minor bigint, at_stake_minor bigint, currency text, provider_evidence jsonb, conflict text,
        item_hash text)
    language sql stable
    set search_path = pg_catalog
as $$
    select p.operation_id, a.minor, greatest(a.minor, p.amount_minor - a.minor), p.currency, e.evidence,
           case when not charged then case when e.evidence is not null then 'provider_has_it' end
                when exists (select from jsonb_array_elements(e.evidence) x
                              where x ->> 'code' = 'amount_mismatch' or (x ->> 'amountMinor')::bigint <> a.minor or x ->> 'currency' <> p.currency)
                then 'other_amount'
                when p.stage is not null and exists (select from tekil.staged_payment s where s.payment_id = p.operation_id and s.is_manual)
                     and not exists (select from tekil.payment_step o where o.operation_id = e.open_id and o.kind = 'capture')
                then 'hold_is_no_charge' end,
           encode(sha256(convert_to(jsonb_build_array(p.operation_id, p.version, a.minor, e.open_id, e.evidence,
               (select c.status from tekil.account c where charged and c.account_id = p.collection_account_id))::text, 'UTF8')), 'hex')
      from unnest(ids) i (id)
     cross join lateral (select * from tekil.payment x where x.operation_id = i.id offset 0) p
     cross join lateral (select case when charged then coalesce(p.captured_minor, p.amount_minor) else p.amount_minor end as minor) a
     cross join lateral (select o.open_id, tekil.provider_evidence(o.open_id) as evidence
                           from (select tekil.open_step(p.operation_id) as open_id offset 0) o offset 0) e
     where coalesce(p.stage, p.status) = 'Unknown'
$$;
revoke all on function tekil.resolution_items from public;
