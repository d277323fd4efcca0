-- needs: holds/refund_room corrections/current_correction cost/payment_cost
-- A payment's shown_status and effective amount_minor, with the members of tekil.payment_cost. disputed_minor is the part of
-- charged_back_minor that the issuer has not decided yet, and evidence_due_us the earliest deadline of those disputes.
create or replace function tekil.payment_summary(paid tekil.payment) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    status constant text := coalesce(paid.stage, paid.status);
    cost record;
    disputes record;
    has_extra boolean;
    corrected tekil.correction;
begin
    select * into cost from tekil.payment_cost(paid);
    select count(*) > 0 as is_open, coalesce(sum(d.taken_minor), 0) as taken_minor, min(d.evidence_due_at) as due_at into disputes
      from tekil.dispute d where d.operation_id = paid.operation_id and d.status = 'open' and d.merchant_id is not null;
    if exists (select from tekil.reconciliation_case c where c.operation_id = paid.operation_id and c.resolved_at is null) then
        cost.refundable_minor := greatest(tekil.refund_room(paid), 0);
    end if;
    if cost.adjusted_minor <> 0 or cost.extra_charges > 0 then
        corrected := tekil.current_correction(paid.operation_id);
    end if;
    has_extra := cost.extra_charges > 0 and (cost.extra_minor = 0 or cost.extra_refunded_minor < cost.extra_minor);
    return to_jsonb(cost) || jsonb_build_object(
        'amount_minor', case when paid.completed_at is null then paid.amount_minor else coalesce(corrected.amount_minor, cost.charged_minor) end,
        'is_disputed', disputes.is_open, 'disputed_minor', least(disputes.taken_minor, cost.charged_back_minor),
        'evidence_due_us', (extract(epoch from disputes.due_at) * 1000000)::bigint,
        'shown_status', case
            when corrected.outcome <> paid.status then 'Corrected' || corrected.outcome
            when has_extra and status in ('Canceled', 'Failed') then status || 'ButCharged'
            when has_extra and cost.extra_charges = 1 then 'ChargedTwice'
            when has_extra then 'Charged' || cost.extra_charges + 1 || 'Times'
            when status <> 'Completed' then status
            when disputes.is_open then 'Disputed'
            when cost.charged_back_minor > 0 then 'ChargedBack'
            when cost.refunded_minor > 0 and cost.refunded_minor < cost.charged_minor then 'PartlyRefunded'
            when cost.refunded_minor > 0 then 'Refunded'
            when cost.adjusted_minor <> 0 then 'Adjusted'
            when cost.extra_charges > 0 then 'DuplicateRefunded'
            else status end);
end
$$;
revoke all on function tekil.payment_summary(tekil.payment) from public;
