-- A fingerprint of a bank entry's text: 12 bits for the first three letters of each word, and for each number of up to four digits.
-- It survives truncation and transliteration, and is too coarse to reveal a name.
create or replace function tekil.text_marks(entry_text text) returns smallint[]
    language plpgsql immutable
    set search_path = pg_catalog
as $$
declare
    plain constant text := upper(translate(entry_text, 'çğıöşüäéÇĞİÖŞÜÄÉ./-:,;', 'cgiosuaeCGIOSUAE      ') collate "C");
begin
    return array(select ('x' || left(md5(left(ltrim(w.word, '0'), case when w.word collate "C" < 'A' then 4 else 3 end)), 3))::bit(12)::int
                   from unnest(string_to_array(replace(replace(replace(plain, 'AE', 'A'), 'OE', 'O'), 'UE', 'U'), ' ')) w (word)
                  where w.word ~ '^([A-Z]{3}|[0-9]{1,4}$)');
end
$$;
revoke all on function tekil.text_marks from public;
