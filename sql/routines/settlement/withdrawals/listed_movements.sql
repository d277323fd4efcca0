-- needs: settlement/withdrawals/withdrawal_line
-- The payments and returns that applied files, and `with_file`, list for a withdrawal in its currency. A movement that several files list
-- counts once, and has the time of its latest import. This function is inlined.
create or replace function tekil.listed_movements(id uuid, in_currency text, with_file bigint)
    returns table (is_return boolean, reference text, amount_minor bigint, at timestamptz)
    language sql stable
begin atomic
    select m.is_return, m.provider_ref, m.amount_minor, max(m.imported_at)
      from (select l.is_return, l.amount_minor, l.provider_ref, f.imported_at,
                   row_number() over (partition by l.file_id, l.is_return, l.amount_minor, l.provider_ref) as occurrence
              from tekil.withdrawal_line l
             cross join lateral (select x.consequences, x.imported_at from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
             where l.withdrawal_id = id and l.currency = in_currency and (l.file_id = with_file or f.consequences <> 'held')) m
     group by m.is_return, m.provider_ref, m.amount_minor, m.occurrence;
end;
revoke all on function tekil.listed_movements from public;
