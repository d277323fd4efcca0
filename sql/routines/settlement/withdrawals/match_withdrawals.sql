-- needs: ledger/system_account withdrawals/withdrawn_minor settlement/withdrawals/name_withdrawals settlement/payouts/names_in_deposit
-- Matches a file's lines to withdrawals. The first bank entry with a withdrawal's amount that names its id or the provider's
-- reference matches it, and so does the credit of a returned one; a further one stays open.
-- A withdrawal that the provider reports as a payout gets its bank entry as that payout.
create or replace function tekil.match_withdrawals(file tekil.settlement_file) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if file.kind <> 'statement' then
        -- Only a provider with a clearing account has its lines cleared.
        perform tekil.system_account('clearing', c.currency, file.provider_id)
           from (select distinct l.currency from tekil.settlement_line l
                  where l.provider_id = file.provider_id and l.withdrawal_id is null and l.kind in ('withdrawal', 'withdrawal_return')
                    and l.amount_minor <> 0) c
          where not exists (select from tekil.account a where a.kind = 'system' and a.provider_id = file.provider_id);
        perform tekil.name_withdrawals((
            select array_agg(l.line_id) from tekil.settlement_line l
             where l.file_id = file.file_id
               and (l.kind in ('withdrawal', 'withdrawal_return', 'payout') or l.provider_type = 'payout_reversal')));
    elsif exists (select from tekil.withdrawal) then
        update tekil.deposit d set withdrawal_id = m.withdrawal_id
          from (select (array_agg(e.line_id order by e.amount_minor, e.line_id))[1] as line_id, w.withdrawal_id
                  from tekil.deposit e
                  join tekil.withdrawal w on (w.amount_minor, w.currency) = (abs(e.amount_minor), e.currency)
                 where e.file_id = file.file_id
                   -- A Failed one counts once operators have booked it as paid.
                   and (w.status in ('Completed', 'Unknown') or w.status = 'Failed' and tekil.withdrawn_minor(w.withdrawal_id) > 0)
                   -- Another statement's copy of its entry matches too.
                   and not exists (select from tekil.deposit o where o.withdrawal_id = w.withdrawal_id and o.name <> e.name
                                      and (w.returned_at is null and e.amount_minor > 0 or o.amount_minor = e.amount_minor))
                   and w.created_at >= (select min(x.came_on) - 90 from tekil.deposit x where x.file_id = file.file_id)
                   and w.provider_id in (select v.provider_id from tekil.provider v where v.kind = 'generic')
                   and case when exists (select from tekil.settlement_line l where l.withdrawal_id = w.withdrawal_id and l.kind = 'payout')
                            then false
                            else tekil.names_in_deposit(e.line_id, array[w.withdrawal_id::text, w.provider_reference]) end
                 group by w.withdrawal_id, w.returned_at is not null and e.amount_minor > 0) m
         where d.line_id = m.line_id;
    end if;
end
$$;
revoke all on function tekil.match_withdrawals from public;
grant execute on function tekil.match_withdrawals to tekil_engine;
