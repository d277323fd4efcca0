-- Deposits and debits with all that may distinguish two of the same amount. MT940 has room for 16 characters of a reference.
create or replace view tekil.bank_entry as
    select d.line_id, d.file_id, d.member_no, d.distinct_from, d.name, d.place, d.amount_minor, d.currency, d.came_on, d.booked_time,
           d.balance_minor, d.opening_minor, coalesce(d.stated_account, d.account) as account,
           l.provider_id, l.line_key, l.value_date, coalesce(l.booking_date, l.value_date) as booked_on,
           split_part(d.source, ' ', 2) as profile,
           upper(left(ltrim(substring(l.other_refs ->> 'bank' from '.*[0-9].*'), '0'), 16) collate "C") as reference,
           length(l.other_refs ->> 'bank') >= 6 as has_long_reference,
           l.merchant_ref, l.provider_ref, l.original_ref, l.other_refs ->> 'endToEnd' as end_to_end,
           array(select w.word from tekil.deposit_word w where w.line_id = d.line_id) as words, d.text_marks,
           -- A table's IBAN column may hold the payer's account. The reader adds an unmapped one to the text.
           coalesce(d.stated_account, d.account) ~ '^[A-Z]{2}[0-9]{2}.{11}'
               and (select f.format = 'csv' from tekil.settlement_file f where f.file_id = d.file_id)
               and (d.stated_account is null or exists (select from tekil.deposit_word w
                                                         where w.word = md5(d.stated_account)::uuid and w.line_id = d.line_id)) as may_be_payer
      from tekil.deposit d
     cross join lateral (select * from tekil.settlement_line x where x.line_id = d.line_id offset 0) l;
revoke all on tekil.bank_entry from public;
