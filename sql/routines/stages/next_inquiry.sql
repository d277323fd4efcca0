-- When to ask about a staged payment again. An open page is asked about less often as it ages, and again right after its expiry.
-- So is a pending payment, and a canceled page that its provider cannot close.
-- Anything else gets up to four inquiries after a prompt, or one every ten minutes while it is in doubt.
create or replace function tekil.next_inquiry(staged tekil.staged_payment, moment timestamptz) returns timestamptz
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    longest constant interval := '10 minutes';
    shortest constant interval := '5 seconds';
    by_age constant interval := greatest((moment - staged.created_at) / 4, shortest);
begin
    return case
        when staged.reached = 'Processing' then moment + shortest
        when staged.doubt = 'pending' then moment + least(by_age, interval '1 hour')
        when staged.doubt is not null then moment + longest
        when staged.reached = 'AwaitingCustomer' and moment < staged.page_expires_at
            then least(moment + least(by_age, longest), staged.page_expires_at + '1 second')
        when staged.reached = 'AwaitingCustomer' then moment + least(greatest((moment - staged.page_expires_at) / 2, shortest), longest)
        when staged.reached = 'Canceled' and staged.authorized_until is null and moment < staged.page_expires_at + interval '1 hour'
         and not (select k.cancels_pages from tekil.provider v join tekil.provider_kind k using (kind) where v.provider_id = staged.provider_id)
            then moment + least(by_age, longest)
        when staged.inquiries < 3 then moment + interval '10 seconds' * 20 ^ staged.inquiries end;
end
$$;
revoke all on function tekil.next_inquiry from public;
grant execute on function tekil.next_inquiry to tekil_engine;
