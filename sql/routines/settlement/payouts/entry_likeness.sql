-- needs: settlement/payouts/texts_differ settlement/payouts/bank_entry settlement/payouts/same_account
-- Whether two bank entries of one amount are the same: -1 if they are not, 0 if nothing shows it, and above zero the strength of the
-- evidence. Formats differ in their references, times and texts, so a difference in those counts in full only within one profile.
create or replace function tekil.entry_likeness(one tekil.bank_entry, other tekil.bank_entry) returns int
    language plpgsql immutable
    set search_path = pg_catalog
as $$
declare
    same_profile constant boolean := one.profile = other.profile;
    same_provider constant boolean := one.provider_id = other.provider_id;
    same_reference constant boolean := one.reference = other.reference;
    shares_words constant boolean := one.words && other.words;
    same_balance constant boolean := one.balance_minor = other.balance_minor or (one.opening_minor = other.opening_minor) is true;
    same_account boolean;
    other_text boolean;
begin
    -- One statement lists no entry twice.
    if (one.file_id, one.member_no) = (other.file_id, other.member_no) or same_provider and one.line_key = other.line_key
       or other.line_id = any (one.distinct_from) or one.line_id = any (other.distinct_from)
       or one.booked_on <> other.booked_on and (same_profile or one.came_on <> other.came_on)
       or same_profile and (not same_reference or one.booked_time <> other.booked_time or tekil.texts_differ(one.text_marks, other.text_marks)) then
        return -1;
    end if;
    same_account := tekil.same_account(one.account, other.account);
    if not same_account and shares_words and one.may_be_payer <> other.may_be_payer then
        same_account := null;
    end if;
    other_text := not (one.words <@ other.words or other.words <@ one.words) and (same_profile or not shares_words);
    return case
        -- Some banks write the day or a batch where others have a reference.
        when same_reference and one.has_long_reference
             and not (same_profile and (same_account is false or other_text or one.reference ~ '^20[0-9]{6}$'))
            then 4 + shares_words::int + (same_balance is true)::int
        when not same_account or not same_balance then -1
        when same_balance and (same_account or same_provider or shares_words)
            then 3 + (one.balance_minor = other.balance_minor)::int + shares_words::int
        when not same_reference or other_text
             or same_profile and (one.value_date <> other.value_date or one.merchant_ref <> other.merchant_ref
                                  or one.provider_ref <> other.provider_ref or one.original_ref <> other.original_ref
                                  or one.end_to_end <> other.end_to_end) then -1
        when one.name = other.name or shares_words and (same_account or same_provider) then 2
        when same_provider and (same_account or same_profile) then 1
        else 0 end;
end
$$;
revoke all on function tekil.entry_likeness(tekil.bank_entry, tekil.bank_entry) from public;
