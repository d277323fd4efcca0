-- The ways to find a list's items by an index, as queries of (created_at, id): one for each given filter that has an index, the
-- likely rarest first, and last the one for all of the merchant's items. Each finds at least the items that match its filter.
-- A query whose result can be large is ordered newest first, and has only its index's conditions.
-- In the texts, %1 is the merchant and %2 the filter's value.
create or replace function tekil.list_sources(list text, merchant bigint, filters jsonb) returns text[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    status constant text := filters ->> 'status';
    payment constant text := 'select created_at, operation_id as id from tekil.payment where ';
    refund constant text := 'select created_at, refund_id as id from tekil.refund where ';
    dispute constant text := 'select opened_at as created_at, dispute_id as id from tekil.dispute where ';
    transfer constant text := 'select created_at, transfer_id as id from tekil.merchant_transfer where ';
    withdrawal constant text := 'select created_at, withdrawal_id as id from tekil.withdrawal where ';
    newest constant text := ' order by 1 desc';
    newest_own constant text := ' order by 1 desc nulls last'; -- only the indexes by merchant of payments and records have this order
    staged constant text := payment || $q$merchant_id = %1$s and stage = %2$L and stage <> 'Completed'$q$;
    of_payments constant text :=
        'select s.* from (select operation_id as paid from tekil.payment where %s offset 0) p, lateral (%s operation_id = p.paid offset 0) s';
    of_payment constant text := case list when 'refunds' then refund else dispute end;
    sources text[]; -- pairs of a filter and its query
    everything text;
begin
    case list
        when 'payments' then
            everything := payment || 'merchant_id = %1$s and isfinite(created_at)' || newest_own;
            sources := array[
                ['invoiceId', payment || 'invoice_id = %2$L'],
                ['customerId', payment || 'customer_id = %2$L' || newest],
                ['status', case status
                    when 'Completed' then null
                    when 'Failed' then '(' || staged || newest_own || ') union all (' || payment
                        || 'merchant_id = %1$s and (decline_code is not null or failure_code is not null) and stage is null' || newest_own || ')'
                    when 'Unknown' then '(' || staged || newest_own || $q$) union all (select created_at, operation_id from tekil.idempotency_record
                        where merchant_id = %1$s and status = 'Unknown' and kind = 'payment' and isfinite(created_at)$q$ || newest_own || ')'
                    else staged end || newest_own]];
        when 'refunds', 'disputes' then
            everything := case list when 'refunds' then refund || 'charge_reference is null and isfinite(created_at) and '
                                    else dispute end || 'merchant_id = %1$s';
            sources := array[
                ['operationId', of_payment || 'operation_id = %2$L'],
                ['invoiceId', format(of_payments, 'invoice_id = %2$L', of_payment)],
                ['customerId', case when not exists (select from tekil.payment p where p.customer_id = filters ->> 'customerId' offset 2000)
                                    then format(of_payments, 'customer_id = %2$L', of_payment) end],
                ['status', case when list = 'disputes' then everything || ' and status = lower(%2$L collate "C") collate "default"'
                                when status <> 'Completed' then everything || ' and status = %2$L' end || newest]];
            everything := everything || newest;
        when 'transfers' then
            everything := transfer || 'merchant_id = %1$s' || newest;
            sources := array[
                ['reference', transfer || 'reference = %2$L'],
                ['accountId', '(' || transfer || 'from_account_id = %2$L' || newest || ') union all ('
                                  || transfer || 'to_account_id = %2$L' || newest || ')' || newest],
                ['status', case status when 'Failed' then transfer || 'merchant_id = %1$s and status = %2$L' || newest end]];
        when 'withdrawals' then
            everything := withdrawal || 'merchant_id = %1$s' || newest;
            sources := array[
                ['reference', withdrawal || 'reference = %2$L'],
                ['accountId', withdrawal || 'account_id = %2$L' || newest],
                ['status', withdrawal || 'merchant_id = %1$s and '
                           || case when status = 'Returned' then $q$status = 'Completed' and returned_at is not null$q$
                                   when status <> 'Completed' then 'status = %2$L' end || newest]];
    end case;
    return array(select format(sources[n][2], merchant, filters ->> sources[n][1]) from generate_subscripts(sources, 1) n
                  where filters ? sources[n][1] and sources[n][2] is not null)
        || array(select format('select created_at, id from tekil.metadata_pair where merchant_id = %s and value = %L and name = %L and kind = %L',
                               merchant, m.value, m.key, left(list, -1)) || newest
                   from jsonb_each_text(filters -> 'metadata') m)
        || format(everything, merchant);
end
$$;
revoke all on function tekil.list_sources from public;
grant execute on function tekil.list_sources to tekil_engine;
