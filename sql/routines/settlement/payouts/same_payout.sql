-- The other row, of a file that has taken effect, for the same payout, if one of the two comes from a transaction report. They have
-- the same reference; or one is a payout row without a payout reference, and the other is a sum of lines with that amount in that week.
create or replace function tekil.same_payout(own tekil.payout) returns setof tekil.payout
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select o.*
      from tekil.payout o
      join tekil.settlement_file f on f.file_id = o.file_id and f.consequences <> 'held'
     where o.payout_id in (
               select x.payout_id from tekil.payout x
                where x.names[1] = own.names[1] and x.pays_on between own.pays_on - 30 and own.pays_on + 30
                  and (x.line_id is null or own.line_id is null or x.amount_minor = own.amount_minor and x.file_id <> own.file_id
                       and exists (select from tekil.settlement_line l where l.line_id = own.line_id and l.provider_ref = own.names[1]))
               union all
               select x.payout_id from tekil.payout x join tekil.settlement_line l on l.line_id = coalesce(x.line_id, own.line_id)
                where x.pays_on between own.pays_on - 7 and own.pays_on + 7 and x.amount_minor = own.amount_minor
                  and (x.line_id is null) <> (own.line_id is null)
                  and (case when x.line_id is null then own.names else x.names end)[1] = l.other_refs ->> 'modification'
                  and l.provider_ref is null
                  and exists (select from tekil.payout_line i
                               where i.provider_id = own.provider_id
                                 and i.reference = (case when x.line_id is null then x.names else own.names end)[1]))
       and o.payout_id <> own.payout_id and o.provider_id = own.provider_id and o.currency = own.currency
       and coalesce(o.merchant_no = own.merchant_no, true)
       and 'transactions' in (f.kind, (select h.kind from tekil.settlement_file h where h.file_id = own.file_id))
     order by o.names[1] = own.names[1] desc, abs(o.pays_on - own.pays_on), o.payout_id
     limit 1
$$;
revoke all on function tekil.same_payout(tekil.payout) from public;
