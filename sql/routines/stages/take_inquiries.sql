-- needs: stages/next_inquiry
-- Takes the staged payments that are due for a status inquiry, except at the providers in `closed`, and schedules their next one.
-- The allowance is the provider kind's limit, or half of a configured rate. A routine inquiry counts twice, so prompted ones
-- always have room. is_overdue: the page expired so long ago that a payment begun on it has ended too.
create or replace function tekil.take_inquiries(closed bigint[])
    returns table (operation_id uuid, merchant_id bigint, idempotency_key text, provider_id bigint, amount_minor bigint, currency text,
                   provider_reference text, kind text, invoice_id text, is_manual boolean, is_overdue boolean)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    provider record;
    since timestamptz;
    allowed int;
    prompted uuid[];
    routine uuid[];
begin
    for provider in
        select v.provider_id, v.inquiry_grace, v.can_inquiry,
               60.0 / least(k.inquiries_per_minute, v.rate_per_minute / 2.0, v.rate_per_second * 30.0) * interval '1 second' as pause
          from tekil.provider v join tekil.provider_kind k on k.kind = v.kind
         where v.provider_id <> all (closed)
           and exists (select from unnest('{true,false}'::boolean[]) q (is_prompted)
                        where (select min(s.inquiry_at) from tekil.staged_payment s
                                where s.provider_id = v.provider_id and s.is_prompted = q.is_prompted) <= moment)
         order by v.provider_id
    loop
        insert into tekil.inquiry_allowance values (provider.provider_id, '-infinity') on conflict do nothing;
        select greatest(a.spent_until, moment - greatest(interval '1 second', 2 * provider.pause)) into since
          from tekil.inquiry_allowance a where a.provider_id = provider.provider_id for no key update skip locked;
        continue when not found;
        allowed := greatest(floor(extract(epoch from moment - since) / extract(epoch from provider.pause)), 0);
        prompted := array(select s.payment_id from tekil.staged_payment s
                           where s.provider_id = provider.provider_id and s.is_prompted and s.inquiry_at <= moment
                           order by s.inquiry_at limit allowed for no key update skip locked);
        routine := array(select s.payment_id from tekil.staged_payment s
                          where s.provider_id = provider.provider_id and not s.is_prompted and s.inquiry_at <= moment
                          order by s.inquiry_at limit (allowed - cardinality(prompted)) / 2 for no key update skip locked);
        continue when prompted || routine = '{}';
        update tekil.inquiry_allowance a set spent_until = since + (cardinality(prompted) + 2 * cardinality(routine)) * provider.pause
         where a.provider_id = provider.provider_id;
        return query
        with taken as (
            update tekil.staged_payment s
               set is_prompted = false, inquiries = s.inquiries + (s.reached <> 'AwaitingCustomer' or s.page_expires_at < moment)::int,
                   inquiry_at = tekil.next_inquiry(s, moment),
                   overdue_at = case when s.reached = 'AwaitingCustomer' and s.doubt is null and s.inquiries >= 5
                                          and s.page_expires_at + interval '1 hour' + 10 * provider.inquiry_grace < moment
                                     then moment else s.overdue_at end
             where s.payment_id = any (prompted || routine)
            returning s.*)
        select o.operation_id, o.merchant_id, o.merchant_key, o.provider_id, o.amount_minor, o.currency, o.provider_reference, o.kind,
               (select p.invoice_id from tekil.payment p where p.operation_id = t.payment_id), t.is_manual,
               (t.page_expires_at + 10 * provider.inquiry_grace < moment) is true
          from taken t cross join lateral (select * from tekil.payment_step x where x.operation_id = t.payment_id offset 0) o
         where o.completed_at is not null and provider.can_inquiry; -- without inquiries, a page still becomes overdue
    end loop;
end
$$;
revoke all on function tekil.take_inquiries from public;
grant execute on function tekil.take_inquiries to tekil_engine;
