-- needs: settlement/files/settlement_count settlement/files/withdraw_settlement payments/utc_text
-- What becomes of held files that tell what this file tells, too: before one that waits for nobody they give way. Two that
-- wait never share anything, or what one of them says would go with the other: then a row names the earlier one, and the
-- import is to be refused.
create or replace function tekil.give_way(file_id bigint, held bigint[]) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    if cardinality(held) = 0 then
        return;
    end if;
    if (select f.consequences from tekil.settlement_file f where f.file_id = give_way.file_id) = 'held' then
        return query select 'held', h.name || ', ' || tekil.utc_text(h.imported_at), 1::bigint
                       from tekil.settlement_file h where h.file_id = any (held) order by h.file_id limit 1;
    else
        perform tekil.withdraw_settlement(held, 'a file that waits for nobody tells the same');
        update tekil.settlement_turn t set has_withdrawn = true
         where t.provider_id = (select f.provider_id from tekil.settlement_file f where f.file_id = give_way.file_id);
    end if;
end
$$;
revoke all on function tekil.give_way(bigint, bigint[]) from public;
grant execute on function tekil.give_way(bigint, bigint[]) to tekil_engine;
