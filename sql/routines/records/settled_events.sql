-- The settlement lines of a payment, refund or withdrawal, as events of its history: at the time of their match, or else of their import.
-- Fees and chargebacks are left out, because they confirm no operation. `place` orders events of one instant.
create or replace function tekil.settled_events(record_kind text, id uuid, payment uuid)
    returns table (facts jsonb, at timestamptz, place bigint)
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return query
    select jsonb_strip_nulls(jsonb_build_object('file', f.name, 'physicalLine', l.physical_line, 'amountMinor', l.amount_minor,
               'currency', l.currency, 'providerReference', l.provider_ref, 'refundId', l.refund_id,
               'isMatched', m.at is not null or l.kind = 'withdrawal')),
           coalesce(m.at, f.imported_at), l.line_id
      from ((select x.* from tekil.settlement_line x
              where x.payment_id = payment and x.kind in ('sale', 'refund', 'void')
                and (record_kind = 'payment' or x.refund_id = id) limit 100)
            union all
            (select x.* from tekil.settlement_line x where x.withdrawal_id = id and x.kind <> 'fee' limit 100)) l
     cross join lateral (select y.name, y.imported_at from tekil.settlement_file y where y.file_id = l.file_id offset 0) f
      left join lateral (select y.at from tekil.settlement_match y where y.line_id = l.line_id offset 0) m on true;
end
$$;
revoke all on function tekil.settled_events(text, uuid, uuid) from public;
