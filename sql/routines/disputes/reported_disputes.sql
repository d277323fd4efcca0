-- needs: disputes/converted_minor disputes/group_dispute_facts
-- A payment's disputes as the evidence has them now, without their ids. Lines and the provider's movements outrank a bare
-- status, and a win outranks a loss, because a lost dispute can still be won on appeal.
create or replace function tekil.reported_disputes(paid tekil.payment, pending tekil.dispute_report default null,
    without_lines bigint[] default '{}') returns setof tekil.dispute
    language plpgsql stable security definer rows 1
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    result tekil.dispute; -- a column that a later release adds stays null
begin
    for result in
    with fact as (
        -- The money is counted in the payment's currency if any source has that.
        select f.*, first_value(f.currency) over best as counted_currency, first_value(f.amount_minor) over best as disputed_minor,
               array_agg(f.reference) over of_dispute as dispute_references, array_agg(f.line_id) over of_dispute as dispute_lines,
               max(f.amount_minor) filter (where f.source = 'line' and not f.is_return)
                   over (partition by f.dispute_no, f.currency) as largest_minor
          from unnest(tekil.group_dispute_facts(paid, pending, without_lines)) f where f.dispute_no is not null
        window of_dispute as (partition by f.dispute_no),
               best as (partition by f.dispute_no
                        order by f.is_return, f.currency <> (paid).currency, f.source <> 'line', f.reference is null, f.source, f.amount_minor desc)),
    counted as (
        select f.*, f.source = 'line' as is_line, f.currency = f.counted_currency as is_counted,
               case when f.currency = f.counted_currency then f.amount_minor
                    when f.source <> 'line' then f.disputed_minor
                    else tekil.converted_minor(paid, f.currency, f.amount_minor, f.disputed_minor, f.largest_minor,
                                               f.dispute_references, f.dispute_lines) end as minor
          from fact f),
    summed as (
        select f.dispute_no, min(f.counted_currency) as currency, min(f.disputed_minor) as amount_minor, bool_or(f.is_extra and not f.is_return) as is_extra,
               (array_agg(f.source order by array_position('{event,operator,line}', f.source)))[1] as source,
               (array_agg(f.reference order by f.reference is null, array_position('{event,line,operator}', f.source)))[1] as reference,
               array_remove(array_agg(f.line_id order by f.line_id), null) as line_ids,
               coalesce(greatest(sum(f.minor) filter (where f.is_line and not f.is_return),
                                 max(f.withdrawn_minor) filter (where f.has_movements and f.is_counted)),
                        case when max(f.withdrawn_minor) > 0 then min(f.disputed_minor) else 0 end) as withdrawn,
               greatest(sum(f.minor) filter (where f.is_return), max(f.returned_minor) filter (where f.is_counted), 0) as returned,
               -- A small further debit in the balance's currency is no second chargeback.
               greatest(sum(f.withdrawals) filter (where f.is_line and (f.fee_currency = f.counted_currency or 2 * f.minor >= f.disputed_minor)),
                        max(f.withdrawals)) as withdrawals,
               array_remove(array_agg(f.status), null) as statuses,
               coalesce(greatest(sum(f.fee_minor) filter (where f.is_line), max(f.fee_minor) filter (where f.has_movements and not f.is_line)),
                        max(f.fee_minor), 0)
                   + coalesce(sum(f.return_fee_minor) filter (where f.is_line), min(f.return_fee_minor), 0) as fee_minor,
               (array_agg(f.fee_currency order by coalesce(f.fee_minor, f.return_fee_minor, 0) = 0, f.is_line desc, f.fee_currency))[1] as fee_currency,
               min(f.reason) as reason, max(f.evidence_due_at) as evidence_due_at, bool_or(f.is_answered) as is_answered, min(f.url) as url,
               min(f.reported_at) as reported_at
          from counted f group by f.dispute_no)
    select null::uuid, (paid).operation_id, (paid).provider_id,
           case when not s.is_extra and (paid).status <> 'Failed' then (paid).merchant_id end, s.source, s.reference, s.line_ids,
           case when t.taken = 0 and (s.withdrawn > 0 or 'inquiry_closed' = any (s.statuses) and 'open' <> all (s.statuses)) then 'won'
                when 'lost' = any (s.statuses) then 'lost'
                when 'won' = any (s.statuses) and s.withdrawals <= 1 then 'won'
                else 'open' end,
           s.withdrawn = 0 and s.statuses <@ '{inquiry,inquiry_closed}', s.is_answered, s.amount_minor, t.taken::bigint, s.currency,
           s.fee_minor::bigint, s.fee_currency, s.reason, s.evidence_due_at, s.url, (paid).status in ('Processing', 'Unknown'),
           s.reported_at, null::timestamptz
      from summed s
     cross join lateral (select greatest(0, s.withdrawn - case when s.returned = 0 and 'won' = any (s.statuses) then s.amount_minor
                                                               else s.returned end) as taken) t
     order by s.dispute_no
    loop
        return next result;
    end loop;
end
$$;
revoke all on function tekil.reported_disputes(tekil.payment, tekil.dispute_report, bigint[]) from public;
grant execute on function tekil.reported_disputes(tekil.payment, tekil.dispute_report, bigint[]) to tekil_engine;
