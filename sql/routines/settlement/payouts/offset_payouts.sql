-- needs: settlement/payouts/change_payout settlement/payouts/awaited_payout
-- Nets a file's sums without a reference against another file's sum of the opposite sign, for the same value date and merchant number:
-- a later fee or refund lowers that day's payout, whichever file comes first. A payout that has arrived stays as it is.
create or replace function tekil.offset_payouts(file_id bigint) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    own tekil.payout;
    other uuid;
begin
    for own in select * from tekil.payout p where p.file_id = offset_payouts.file_id and p.line_id is null and p.names = '{}'
                order by p.pays_on, p.amount_minor desc, p.payout_id loop
        select p.payout_id into other
          from tekil.payout p join tekil.awaited_payout a using (payout_id) join tekil.settlement_file f on f.file_id = p.file_id
         where p.pays_on = own.pays_on and p.provider_id = own.provider_id and p.currency = own.currency and p.line_id is null
           and coalesce(p.merchant_no = own.merchant_no, own.amount_minor < 0 or p.merchant_no is null)
           and sign(a.amount_minor) = -sign(own.amount_minor) and f.consequences <> 'held'
           and (p.file_id <> own.file_id or own.amount_minor < 0 and own.merchant_no is null)
         order by p.merchant_no is not distinct from own.merchant_no desc, abs(a.amount_minor) >= abs(own.amount_minor) desc,
                  p.card_scheme is not distinct from own.card_scheme desc, abs(a.amount_minor) desc, p.payout_id
         limit 1 for no key update of p;
        continue when not found;
        delete from tekil.payout p where p.payout_id = own.payout_id;
        perform tekil.change_payout(other, own.file_id, own.amount_minor, own.remainder);
        update tekil.payout p set merchant_no = own.merchant_no where p.payout_id = other and p.merchant_no is null and own.amount_minor > 0;
    end loop;
end
$$;
revoke all on function tekil.offset_payouts(bigint) from public;
