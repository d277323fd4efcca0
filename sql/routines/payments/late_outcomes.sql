-- An operation whose outcome was learned on a later day is posted on the day on which its money moved.
--
-- That is the day of its settlement line. Without a line, operators' resolutions take the day on which the operation
-- was sent. A provider's own response or event counts for today, since a pending payment moves its money only then.

-- Posts those of these Completed operations that belong to an earlier day, and returns their ids.
-- It runs as the owner, because an engine cannot change a debt.
create or replace function tekil.post_late_outcomes(ended tekil.change_row[], transactions tekil.transaction_row[],
    effects tekil.effect_row[], by_operators boolean) returns uuid[]
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
    late record;
    posted uuid[] := '{}';
begin
    for late in
        select d.day, array_agg(c.id) as ids
          from unnest(ended) c, tekil.outcome_day(c.subject, c.id, c.owner_id, by_operators) d (day)
         where d.day < today and c.id in (select t.transaction_id from unnest(transactions) t)
         group by d.day order by d.day
    loop
        perform tekil.lock_accounts(array(select distinct e.account_id from unnest(effects) e));
        perform tekil.post_covered(array(select t from unnest(transactions) t where t.transaction_id = any (late.ids)),
                                   array(select e from unnest(effects) e where e.operation_id = any (late.ids)),
                                   tekil.time_in_day(late.day));
        posted := posted || late.ids;
    end loop;
    return posted;
end
$$;
grant execute on function tekil.post_late_outcomes to tekil_engine;

-- The day on which an operation's money moved, or null for today. It is never before the operation was sent.
create or replace function tekil.outcome_day(subject text, id uuid, owner uuid, by_operators boolean) returns date
    language plpgsql stable
as $$
declare
    line tekil.settlement_line_all;
    sent_at timestamptz;
begin
    if subject = 'Withdrawal' then
        select * into line from tekil.settlement_line_all l where l.withdrawal_id = id order by l.line_id limit 1;
    else
        select * into line from tekil.settlement_line_all l
         where l.payment_id = owner and case subject when 'Refund' then l.refund_id = id else l.kind = 'sale' end
         order by l.line_id limit 1;
    end if;
    if line.line_id is null and not by_operators then
        return null;
    end if;

    sent_at := case subject
        when 'Withdrawal' then (select greatest(w.created_at, w.sendable_at) from tekil.withdrawal w
                                 where w.withdrawal_id = id)
        when 'Refund' then (select r.created_at from tekil.refund r where r.refund_id = id)
        else greatest((select p.created_at from tekil.payment p where p.operation_id = id),
                      (select max(s.created_at) from tekil.payment_step s where s.payment_id = id)) end;
    return greatest(tekil.business_day(sent_at), tekil.day_of_line(line.line_id));
end
$$;
