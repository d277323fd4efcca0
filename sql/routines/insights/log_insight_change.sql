-- Logs a late change of a payment, or any change of a dispute, for tekil.add_insights and tekil.apply_segment_changes.
create or replace function tekil.log_insight_change() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if tg_table_name = 'dispute' then
        insert into tekil.insight_change (sign, operation_id, created_at, merchant_id, provider_id, currency, status, charged_minor,
            refunded_minor)
        select 0, p.operation_id, p.created_at, p.merchant_id, p.provider_id, p.currency, p.status, 0, 0
          from tekil.payment p where p.operation_id = coalesce(new.operation_id, old.operation_id);
        insert into tekil.payment_segment_change (created_at) select p.created_at
          from tekil.payment p where p.operation_id = coalesce(new.operation_id, old.operation_id);
    else
        insert into tekil.insight_change (sign, operation_id, created_at, merchant_id, provider_id, currency, status, stage, code,
            charged_minor, refunded_minor, completed_at)
        select p.sign, p.operation_id, p.created_at, p.merchant_id, p.provider_id, p.currency, p.status, p.stage,
               coalesce(p.decline_code, p.failure_code), coalesce(p.captured_minor, p.amount_minor), p.refunded_minor, p.completed_at
          from (select -1 as sign, old.* where tg_op = 'UPDATE' union all select 1, new.*) p;
        insert into tekil.payment_segment_change (created_at) values (new.created_at);
    end if;
    return null;
end
$$;
revoke all on function tekil.log_insight_change from public;
