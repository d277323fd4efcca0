-- needs: operations/operation corrections/moved_minor
-- An operation's row of tekil.report_rule, with the amount and the reference that a report must have to agree with it.
-- The first step of a staged payment stands for the whole payment. All members are null for an unknown id.
create or replace function tekil.known_state(id uuid, out kind text, out state text, out owner_id uuid, out step_id uuid,
    out requested_minor bigint, out expected_minor bigint, out currency text, out reference text, out staged tekil.staged_payment)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    step tekil.payment_step;
    is_reversed boolean;
    moved bigint;
begin
    select case when p.stage is null then 'charge' else 'staged' end, p.status, id, p.amount_minor, coalesce(p.captured_minor, p.amount_minor),
           p.currency, p.provider_reference
      into kind, state, owner_id, requested_minor, expected_minor, currency, reference from tekil.payment p where p.operation_id = id;
    if not found then
        select o.kind, o.status, coalesce(o.payment_id, id), o.amount_minor, o.amount_minor, o.currency, o.provider_reference, o.is_reversed
          into kind, state, owner_id, requested_minor, expected_minor, currency, reference, is_reversed
          from tekil.operation o where o.operation_id = id limit 1;
    elsif kind = 'staged' then
        select * into staged from tekil.staged_payment s where s.payment_id = id;
        select * into step from tekil.payment_step s where s.payment_id = id and s.completed_at is null;
        step_id := step.operation_id;
        state := case when state = 'Failed' and staged.authorized_until is not null then 'Released' when state <> 'Processing' then state
                      when step.kind = 'capture' then 'Capturing' when step.kind = 'cancellation' then 'Canceling'
                      when step_id = id then step.status when staged.doubt = 'amount_mismatch' then 'Mismatched' else staged.reached end;
    end if;
    if state = 'Unknown' then
        state := coalesce((select 'Pending' from tekil.provider_report r where r.operation_id = id and r.code = 'pending'), state);
    elsif kind = 'withdrawal' and is_reversed then
        state := 'Returned';
    elsif state in ('Completed', 'Failed', 'Released') and kind not in ('capture', 'cancellation') then
        if reference is null and state = 'Completed' then -- operators resolved it, so the first report since names it
            reference := (select r.reference from tekil.judged_report r
                           where r.owner_id = known_state.owner_id and r.object_id = id and r.report = 'executed' and r.reference is not null order by r.at limit 1);
        end if;
        moved := tekil.moved_minor(id);
        expected_minor := case when moved > 0 then moved else expected_minor end;
        state := case when moved is null then state when moved <= 0 then 'Reversed'
                      when state = 'Completed' and is_reversed is not true then state else 'PaidLate' end;
    end if;
end
$$;
revoke all on function tekil.known_state from public;
grant execute on function tekil.known_state to tekil_engine;
