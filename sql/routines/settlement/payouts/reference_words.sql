-- The words of a text by which it may name something: those of five characters and more with a digit, the longest first, in
-- capitals and without leading zeros, which many banks leave out. Shorter ones are days, years and running numbers. Lines of a bank's text are broken anywhere, so a word that is broken is told whole too.
-- Its plan is kept from call to call, which a function of SQL alone would make anew.
create or replace function tekil.reference_words(told text) returns text[]
    language plpgsql immutable
    set search_path = pg_catalog
as $$
declare
    plain text := upper(told collate "C");
    parts text[];
begin
    if plain ~ '[?\n]' then
        -- A word may be broken over two or three lines or subfields (?20), with other text right before or after it.
        parts := regexp_split_to_array(replace(plain, E'\r', ''), '\n?\?\n?[0-9]\n?[0-9]\n?|\n');
        plain := array_to_string(parts, ' ') || ' ' || array_to_string(parts, '') || ' '
                 || (select string_agg(array_to_string(parts[i:i + n], ''), ' ')
                       from generate_subscripts(parts, 1) i, generate_series(1, 2) n);
    end if;
    return array(select w.word
                   from (select distinct ltrim(x.word, '0') as word
                           from unnest(string_to_array(regexp_replace(plain, '[^A-Z0-9]+', ' ', 'g'), ' ')) x (word)
                          where x.word ~ '[0-9]') w
                  where length(w.word) >= 5 and w.word !~ '^20[0-9]{2}(0[1-9]|1[0-2])([0-2][0-9]|3[01])$'
                  order by length(w.word) desc, w.word collate "C");
end
$$;
revoke all on function tekil.reference_words(text) from public;
grant execute on function tekil.reference_words(text) to tekil_engine;
