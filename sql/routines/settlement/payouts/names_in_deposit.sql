-- needs: settlement/payouts/reference_words
-- Whether a deposit's text has all words of one of these references.
create or replace function tekil.names_in_deposit(line_id bigint, names text[]) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
declare
    name text;
    words text[];
begin
    foreach name in array names loop
        words := tekil.reference_words(name);
        if cardinality(words) > 0
           and cardinality(words) = (select count(*) from unnest(words) w (word)
                                      where (select d.line_id from tekil.deposit_word d
                                              where d.word = md5(w.word)::uuid and d.line_id = names_in_deposit.line_id) is not null) then
            return true;
        end if;
    end loop;
    return false;
end
$$;
revoke all on function tekil.names_in_deposit(bigint, text[]) from public;
