-- Whether two names may be one bank account; null if either is missing. Formats write an account as an IBAN, as a bank code and a number,
-- or as the number alone, so names of different lengths are compared by their last digits.
create or replace function tekil.same_account(one text, other text) returns boolean
    language sql immutable
begin atomic
    select case when same_account.one = '' or same_account.other = '' then null
                when length(same_account.one) = length(same_account.other) then same_account.one = same_account.other
                else right(d.one, d.size) = right(d.other, d.size) and d.size > 0 end
      from (select x.one, x.other, least(6, length(x.one), length(x.other)) as size
              from (select regexp_replace(same_account.one, '[^0-9]', '', 'g') as one,
                           regexp_replace(same_account.other, '[^0-9]', '', 'g') as other) x) d;
end;
revoke all on function tekil.same_account(text, text) from public;
