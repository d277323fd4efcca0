-- needs: clearing/lines/line_legs clearing/posting/post_settlement clearing/payouts/queue_merchant_payouts
-- Posts the next batch of a locked file's lines. A statement's entries are posted with their payouts and withdrawals.
create or replace function tekil.clear_file(file tekil.settlement_file, most int, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    lines bigint[] := '{}';
    legs tekil.settlement_leg[];
begin
    if file.kind = 'statement' then
        insert into tekil.clearing_change select d.withdrawal_id from tekil.deposit d where d.file_id = file.file_id and d.withdrawal_id is not null;
    elsif tekil.uses_clearing(file.provider_id) or file.kind = 'settlement' or file.sums @? '$.*.fee ? (@.double() != 0)'
          or exists (select from tekil.payout p where p.file_id = file.file_id) then
        lines := array(select l.line_id from tekil.settlement_line l
                        where l.file_id = file.file_id and l.line_id > file.cleared_line order by l.line_id limit most);
        if file.has_account_payments is not true and (select v.kind = 'generic' from tekil.provider v where v.provider_id = file.provider_id) then
            file.has_account_payments := exists (
                select from tekil.settlement_line l
                 where l.line_id = any (lines) and (select p.source from tekil.payment p where p.operation_id = l.payment_id) = 'account');
        end if;
        legs := tekil.line_legs(file, lines, lines[most] is null);
        -- A payout may have arrived before the report of its lines.
        update tekil.clearing_payout c set is_due = true
          from tekil.payout p
         where p.payout_id = c.payout_id and p.provider_id = file.provider_id and not c.is_due
           and (p.file_id = file.file_id or p.names[1] in (select x.reference from tekil.clearing_line x where x.line_id = any (lines)));
        perform tekil.queue_merchant_payouts(file.provider_id, file.file_id) where lines[most] is null;
        perform tekil.post_settlement(file.provider_id, legs, posted_by);
    else
        file.has_account_payments := exists (select from tekil.settlement_line l where l.file_id = file.file_id and l.payment_id is not null);
    end if;
    update tekil.settlement_file f set cleared_line = lines[most], has_account_payments = file.has_account_payments is true
     where f.file_id = file.file_id;
end
$$;
revoke all on function tekil.clear_file from public;
