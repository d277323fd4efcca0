-- needs: holds/review_holds cost/marked_refunds cost/review_refunds_due bookings/case_movements bookings/left_minor
-- Sets the money at risk of open cases to their unbooked difference, and closes those that only repeat what is booked.
create or replace function tekil.review_cases(case_ids bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    c tekil.reconciliation_case;
    at_risk numeric;
    is_booked boolean;
begin
    for c in select x.* from tekil.reconciliation_case x join tekil.case_kind k on k.kind = x.kind
              where x.case_id = any (case_ids) and x.state = 'open' and 'book_difference' = any (k.ends_by) order by x.case_id
    loop
        select greatest(sum(greatest(m.amount_minor, 0)) filter (where m.currency = c.currency),
                        sum(greatest(-m.amount_minor, 0)) filter (where m.currency = c.currency)),
               bool_and(m.amount_minor = 0)
          into at_risk, is_booked from tekil.case_movements(c) m;
        if at_risk is null and c.kind = 'unexpected_refund' then -- it cannot be booked yet
            select least(r.amount_minor, tekil.left_minor(p)) into at_risk
              from tekil.payment p,
                   (select sum(d.amount_minor) as amount_minor
                      from (select distinct x.reference, x.amount_minor, case x.facts ->> 'kind' when 'void' then x.line_id end
                              from tekil.case_report x where x.case_id = c.case_id and x.currency = c.currency) d) r
             where p.operation_id = c.operation_id and p.status = 'Completed' and r.amount_minor is not null;
        end if;
        if c.kind = 'unexpected_refund' and is_booked is null then -- it may only confirm refunds that operators have marked
            select bool_and(m.truth is not null) into is_booked
              from tekil.case_report r left join tekil.marked_refunds(c.operation_id) m using (case_id, truth) where r.case_id = c.case_id;
        end if;
        if is_booked then
            update tekil.reconciliation_case x set state = 'resolved', resolved_at = clock_timestamp() where x.case_id = c.case_id;
        elsif at_risk <> c.at_risk_minor then
            update tekil.reconciliation_case x set at_risk_minor = at_risk where x.case_id = c.case_id;
        end if;
        perform tekil.review_refunds_due(c.operation_id) where c.operation_id is not null;
    end loop;
    perform tekil.review_holds(case_ids);
exception when numeric_value_out_of_range then
    null; -- absurd amounts in a file must not keep its cases from opening
end
$$;
revoke all on function tekil.review_cases(bigint[]) from public;
grant execute on function tekil.review_cases(bigint[]) to tekil_engine;

-- Earlier releases stored the whole payment as the money at risk.
select tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c where c.state = 'open' and c.operation_id is not null));
