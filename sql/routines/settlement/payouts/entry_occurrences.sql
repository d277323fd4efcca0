-- needs: settlement/payouts/text_marks settlement/payouts/texts_differ
-- Renumbers a batch's bank entries whose key is stored with another text, because a key covers only the references in a text.
-- Each entry takes the occurrence of a stored line that its text fits, or else a new one.
create or replace function tekil.entry_occurrences(file bigint, provider bigint, line_keys uuid[], occurrences int[], texts text[]) returns int[]
    language plpgsql stable security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    profile constant text := (select f.profile from tekil.settlement_file f where f.file_id = file);
    key uuid;
    nth int;
    marks smallint[];
    taken int[];
    chosen int;
begin
    for key in
        select distinct g.line_key from unnest(line_keys, occurrences, texts) g (line_key, occurrence, entry_text)
         cross join lateral (select x.line_id from tekil.settlement_line x
                              where x.provider_id = provider and x.line_key = g.line_key and x.occurrence = g.occurrence offset 0) l
         cross join lateral (select x.text_marks from tekil.deposit x
                              where x.line_id = l.line_id and x.text_marks is not null and split_part(x.source, ' ', 2) = profile offset 0) d
         where tekil.texts_differ(d.text_marks, tekil.text_marks(g.entry_text))
    loop
        taken := '{}';
        foreach nth in array array_positions(line_keys, key) loop
            marks := tekil.text_marks(texts[nth]);
            select coalesce((array_agg(l.occurrence order by d.text_marks is distinct from marks, l.occurrence)
                                 filter (where l.occurrence <> all (taken) and not tekil.texts_differ(d.text_marks, marks)))[1],
                            greatest(max(l.occurrence), (select max(t) from unnest(taken) t)) + 1)
              into chosen from tekil.settlement_line l left join tekil.deposit d using (line_id)
             where l.provider_id = provider and l.line_key = key;
            occurrences[nth] := chosen;
            taken := taken || chosen;
        end loop;
    end loop;
    return occurrences;
end
$$;
revoke all on function tekil.entry_occurrences from public;
grant execute on function tekil.entry_occurrences to tekil_engine;
