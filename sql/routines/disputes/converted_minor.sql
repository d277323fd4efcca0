-- What a settlement line in the balance's currency moves of a dispute in the payment's currency.
-- The dispute's largest withdrawal in that currency stands for its whole amount, and every other movement counts in
-- proportion, such as an adjustment for the exchange rate. `largest_minor` is the largest among its lines in that currency.
-- If no source has the withdrawal yet, the sale's rate applies. Without any rate, the line counts as the whole dispute.
create or replace function tekil.converted_minor(paid tekil.payment, line_currency text, line_minor bigint,
    disputed_minor bigint, largest_minor bigint, dispute_references text[], line_ids bigint[]) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    withdrawn constant bigint := greatest(
        largest_minor,
        (select max(-m."amountMinor")
           from tekil.dispute_report r, jsonb_to_recordset(r.movements) m ("amountMinor" bigint, currency text)
          where r.operation_id = paid.operation_id and r.reference = any (dispute_references)
            and m.currency = line_currency and m."amountMinor" < 0),
        (select max(abs(l.settled_minor)) from tekil.settlement_line l
          where l.line_id = any (line_ids) and l.amount_minor < 0 and l.settled_currency = line_currency));
begin
    return coalesce(
        round(line_minor::numeric * disputed_minor / nullif(withdrawn, 0)),
        (select round(line_minor * sum(l.amount_minor) / nullif(sum(l.settled_minor), 0)) from tekil.settlement_line l
          where l.payment_id = paid.operation_id and l.kind = 'sale' and l.settled_currency = line_currency),
        disputed_minor);
end
$$;
revoke all on function tekil.converted_minor from public;
