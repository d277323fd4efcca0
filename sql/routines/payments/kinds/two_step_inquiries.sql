-- When to ask a provider about an open page or hold, and when to end one that is overdue.

-- Takes the staged payments that are due for a status inquiry, except at the providers in `closed`, and schedules their next one.
-- The allowance is half of a configured rate, or else the provider kind's default. A routine inquiry counts twice, so prompted ones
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
    most_at_once constant int := 200; -- each takes a place among the engine's payments in flight
    provider record;
    since timestamptz;
    allowed int;
    prompted uuid[];
    routine uuid[];
begin
    for provider in
        select v.provider_id, v.inquiry_grace, v.can_inquiry,
               60.0 / coalesce(least(v.rate_per_minute / 2.0, v.rate_per_second * 30.0), k.inquiries_per_minute)
                   * interval '1 second' as pause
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
        allowed := least(allowed, most_at_once);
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
grant execute on function tekil.take_inquiries to tekil_engine;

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
grant execute on function tekil.next_inquiry to tekil_engine;

-- Puts a staged payment first in line for a status inquiry, because something may have happened at its provider.
create or replace function tekil.prompt_inquiry(id uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.staged_payment s
       set inquiry_at = least(s.inquiry_at, clock_timestamp()), is_prompted = true,
           inquiries = case s.reached when 'AwaitingCustomer' then s.inquiries else 0 end
      from tekil.provider v
     where s.payment_id = id and s.reached <> 'Completed' and v.provider_id = s.provider_id and v.can_inquiry and v.kind <> 'internal';
end
$$;
grant execute on function tekil.prompt_inquiry to tekil_engine;

-- Cancels authorizations at the provider once their time is over; the clock alone releases nothing. After three refusals the
-- payment is Unknown, so that operators see it, and so is a page whose provider does not say how it ended. Returns how many it took.
-- A checkout that has no page after the longest wait fails here, if the engine that its client asked has not failed it.
create or replace function tekil.end_overdue_stages(most int, instance uuid) returns int
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    overdue constant uuid[] := array(
        select s.payment_id from tekil.staged_payment s where s.overdue_at <= moment order by s.overdue_at limit most);
    due record;
    taken int;
begin
    select count(*) into taken
      from (select array_agg(d.id) as ids, array_agg(a.attempt) as open_attempts, array_agg(0::bigint) as epochs,
                   array_agg('left'::text) as outcomes, array_agg('no_page'::text) as codes, array_agg(false) as asked
              from unnest(overdue) d (id)
             cross join lateral (select max(x.attempt) as attempt from tekil.provider_attempt x
                                  where x.operation_id = d.id and x.state = 'open') a
             where tekil.lacks_page(d.id) having count(*) > 0) c,
           tekil.finish_operations(operation_ids => c.ids, lease_epochs => c.epochs, attempts => c.open_attempts,
               outcomes => c.outcomes, references_ => null, codes => c.codes, http_statuses => null, answers => null,
               instance => instance, asked => c.asked);
    for due in
        select p.operation_id, p.stage
          from unnest(overdue) d (payment_id)
         cross join lateral (select * from tekil.payment x where x.operation_id = d.payment_id for no key update skip locked) p
    loop
        update tekil.staged_payment s set overdue_at = null where s.payment_id = due.operation_id and s.overdue_at <= moment;
        continue when not found or due.stage not in ('Authorized', 'AwaitingCustomer'); -- an open step that fails sets it again
        taken := taken + 1;
        if due.stage = 'Authorized'
           and (select count(*) from tekil.payment_step o where o.payment_id = due.operation_id and o.requested_by = 'expiry') < 3 then
            perform tekil.start_step(gen_random_uuid(), due.operation_id, 'cancellation', null, 'expiry', null, instance);
        else
            perform tekil.prompt_inquiry(due.operation_id);
            perform tekil.end_operations('{}', null, instance, moment, moves => array[tekil.move_of(due.operation_id, 'overdue',
                doubt => case due.stage when 'Authorized' then 'hold_overdue' else 'page_overdue' end)]);
        end if;
    end loop;
    return taken;
end
$$;
grant execute on function tekil.end_overdue_stages to tekil_engine;
