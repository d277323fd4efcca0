-- needs: certification/certification_lines setup/sole_merchant clearing/lines/other_lines
-- What decides the owners and days of a batch of lines. fee_merchant pays the fees that name no operation.
do $$
begin
    if to_regtype('tekil.line_owners') is null then
        create type tekil.line_owners as (merchant_pays_fees boolean, fee_merchant bigint, payout_merchant bigint, is_shared boolean,
            other_lines bigint[], file_zone text, ledger_zone text);
    end if;
end
$$;

create or replace function tekil.owners_of_lines(provider bigint, line_ids bigint[]) returns tekil.line_owners
    language sql stable
    set search_path = pg_catalog
as $$
    select v.merchant_pays_fees, case when v.merchant_pays_fees then tekil.sole_merchant(provider) end, v.payout_merchant_id, v.expects_other_traffic,
           case when v.expects_other_traffic then tekil.other_lines(line_ids) else tekil.certification_lines(provider, line_ids) end,
           v.settlement_zone, c.time_zone
      from tekil.provider v, tekil.ledger_calendar c where v.provider_id = provider and c.only_row
$$;
revoke all on function tekil.owners_of_lines from public;
