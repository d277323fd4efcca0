-- needs: console/version corrections/current_correction
-- What the provider's later reports have done to a payment, refund or withdrawal: the money that its open cases put in doubt and
-- hold, and its latest correction. With `of_case`, only that case's money counts, and `id` may be null. Null if there is neither.
create function console.revision(id uuid, of_case bigint default null) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    payment constant uuid := (select f.operation_id from tekil.refund f where f.refund_id = id);
    corrected constant tekil.correction := tekil.current_correction(
        coalesce(id, (select coalesce((c.facts ->> 'refundId')::uuid, c.subject) from tekil.reconciliation_case c where c.case_id = of_case)));
begin
    return (
        select jsonb_strip_nulls(jsonb_build_object('doubted_minor', h.doubted, 'held_minor', h.held, 'account_id', h.account,
                   'outcome', corrected.outcome, 'amount_minor', corrected.amount_minor,
                   'corrected_us', (extract(epoch from corrected.at) * 1000000)::bigint, 'currency', u.code, 'exponent', u.exponent))
          from (select sum(x.wanted_minor) as doubted, sum(x.held_minor) as held, min(x.account_id) as account, min(c.currency) as currency
                  from tekil.reconciliation_case c join tekil.case_hold x using (case_id)
                 where c.case_id = of_case or c.operation_id = id or c.operation_id is null and c.subject = id
                    or c.operation_id = payment and c.facts ->> 'refundId' = id::text) h
          join tekil.currency u on u.code = coalesce(h.currency, corrected.currency));
end
$$;
revoke all on function console.revision(uuid, bigint) from public;
grant execute on function console.revision(uuid, bigint) to tekil_support, tekil_auditor, tekil_admin;
