-- What a bank account is called in every format: in capitals, without the blanks and strokes that some write into it.
create or replace function tekil.account_name(told text) returns text
    language sql immutable
begin atomic
    select upper(regexp_replace(coalesce(told, ''), '[^A-Za-z0-9]', '', 'g') collate "C");
end;
revoke all on function tekil.account_name(text) from public;
grant execute on function tekil.account_name(text) to tekil_engine;
