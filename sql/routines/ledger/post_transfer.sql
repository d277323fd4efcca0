-- needs: ledger/transfer_told posting/post
-- Posts one transfer, once for each id: done | repeated | other (the id was used for something else) | insufficient.
create or replace function tekil.post_transfer(transaction_id uuid, kind text, source bigint, target bigint,
    amount_minor bigint, posted_by text, payment uuid default null) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    currency constant text := (select a.currency from tekil.account a where a.account_id = source);
    effects constant tekil.effect_row[] := array[row (transaction_id, 'entry', 1, source, -amount_minor, currency, null),
                                                 row (transaction_id, 'entry', 2, target, amount_minor, currency, null)];
    apart constant bigint[] := tekil.lock_for_posting(effects); -- a concurrent repeat waits here, or for the shards
begin
    perform from tekil.account_shard s where s.account_id = any (apart) and cardinality(apart) = 2
      order by s.account_id, s.shard for no key update;
    return coalesce(tekil.transfer_told(transaction_id, kind, source, target, amount_minor),
        case tekil.post(array[row (transaction_id, kind, payment, null, posted_by)::tekil.transaction_row], effects, clock_timestamp(), true)
            when '{}' then 'done' else 'insufficient' end);
end
$$;
revoke all on function tekil.post_transfer from public;
