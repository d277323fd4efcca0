-- needs: settlement/consequences/offset_refund_lines corrections/moved_minor
-- The verdict for a refund's line or its reversal that cannot be judged alone, or null.
-- A refund is judged by the sum of its lines. Stripe lists it as soon as it is requested, and lists a reversal if it
-- fails. The two lines may come in different files and in either order, so each waits seven days for the other.
create or replace function tekil.refund_verdict(l tekil.settlement_line, tries int) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_offset boolean;
    pairs bigint;
    own record;
begin
    select bool_or(o.line_id = l.line_id), count(*) filter (where o.amount_minor = l.amount_minor)
      into is_offset, pairs from tekil.offset_refund_lines(l.payment_id, l.file_id) o;
    if is_offset then
        return 'settled';
    end if;
    -- The refunds that the line may be about.
    select bool_or(r.completed_at is null) as is_open,
           bool_or(r.status = 'Failed') as has_failed,
           count(*) filter (where r.decline_code is not null and r.provider_reference is not null and v.kind = 'stripe'
                              and r.completed_at > clock_timestamp() - interval '7 days') as just_failed
      into own
      from tekil.refund r join tekil.provider v on v.provider_id = r.provider_id
     where r.operation_id = l.payment_id and r.refund_id = coalesce(l.refund_id, r.refund_id)
       and (r.amount_minor, r.currency) = (abs(l.amount_minor), l.currency) and tekil.moved_minor(r.refund_id) is null;
    return case
        when l.kind = 'refund_reversal' and own.is_open then case when tries < 3 then 'ask' else 'wait' end
        when l.kind = 'refund_reversal' and own.has_failed and l.refund_id is not null then 'settled'
        when own.just_failed > case when l.refund_id is null then pairs else 0 end then 'wait' end;
end
$$;
revoke all on function tekil.refund_verdict from public;
grant execute on function tekil.refund_verdict to tekil_engine;
