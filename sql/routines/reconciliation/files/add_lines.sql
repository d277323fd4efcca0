-- Stores a settlement file's lines in batches.

-- Stores one batch of a file's lines, each with the payment or refund that its references name by key, matches them, and
-- notes what is open. A line that is known, by its key and occurrence, is not stored again; where it says something else
-- than it did, that is noted and nothing is overwritten. Returns what it came to, in numbers; of known lines, which files told
-- them first; a row "confirm" with the id of each line for tekil.confirm_lines; and a row "held" where the import is to be refused
-- (tekil.give_way).
-- `extras` has a line's former identity (key, occurrence, hash) and a bank entry's marks. `unread_column` holds for all lines.
create or replace function tekil.add_settlement_lines(file_id bigint, provider_id bigint, line_keys uuid[], occurrences int[],
    line_hashes uuid[], records bigint[], physical_lines bigint[], kinds text[], provider_types text[], booked boolean[],
    amounts bigint[], currencies text[], settled bigint[], settled_currencies text[], computed boolean[], fees bigint[],
    fee_currencies text[], nets bigint[], net_currencies text[], operation_ids uuid[], operation_refs text[], merchant_refs text[], provider_refs text[],
    original_refs text[], other_refs text[], instalment_numbers int[], instalment_counts int[], events_us bigint[],
    booking_dates text[], value_dates text[], texts text[], net_remainders int[], payout_dates date[],
    extras jsonb[] default null, unread_column text default null) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    file constant bigint := add_settlement_lines.file_id;
    provider constant bigint := add_settlement_lines.provider_id;
    is_transactions constant boolean := (select f.kind = 'transactions' from tekil.settlement_file f where f.file_id = file);
    added bigint[];
    met bigint[] := '{}'; -- lines that were stored before
    doubted bigint[]; -- of those, the ones that are no evidence yet
    loose bigint[]; -- those that settle nothing yet
    singles bigint[]; -- of those, the ones that may settle something alone
    -- Held files that this one may meet; mostly none.
    waiting constant bigint[] := array(
        select h.file_id from tekil.settlement_file h
         where h.provider_id = provider and h.file_id <> file and h.consequences = 'held' and h.state = 'imported');
begin
    if exists (select from unnest(extras) e where e ? 'key') then
        select array_agg(coalesce(l.line_key, g.line_key) order by g.place), array_agg(coalesce(l.occurrence, g.occurrence) order by g.place),
               array_agg(case when l.line_hash = (g.extra ->> 'hash')::uuid then l.line_hash else g.line_hash end order by g.place)
          into line_keys, occurrences, line_hashes
          from unnest(line_keys, occurrences, line_hashes, extras) with ordinality as g (line_key, occurrence, line_hash, extra, place)
          left join lateral (select x.line_key, x.occurrence, x.line_hash from tekil.settlement_line x
                              where x.provider_id = provider and x.line_key = (g.extra ->> 'key')::uuid
                                and x.occurrence = (g.extra ->> 'occurrence')::int offset 0) l on true;
    end if;
    if 'entry' = any (kinds) then
        occurrences := tekil.entry_occurrences(file, provider, line_keys, occurrences, texts);
    end if;
    if cardinality(waiting) > 0 then
        return query select * from tekil.give_way(file, array(
            select distinct l.file_id
              from unnest(line_keys, occurrences) as g (line_key, occurrence)
              cross join lateral (select x.file_id from tekil.settlement_line x where x.provider_id = provider
                                     and x.line_key = g.line_key and x.occurrence = g.occurrence offset 0) l
             where l.file_id = any (waiting)));
        if found then
            return;
        end if;
    end if;
    select * into operation_ids, operation_refs
      from tekil.resolve_order_numbers(provider, operation_ids, operation_refs, merchant_refs, provider_refs, original_refs);
    -- A line that names a charge by an alias is stored under the charge's reference, by which everything else knows it.
    if exists (select from tekil.charge_alias a where a.provider_id = provider) then
        select array_agg(coalesce(c.reference, g.provider_ref) order by g.place), array_agg(coalesce(o.reference, g.original_ref) order by g.place),
               array_agg(case when c.reference is null or g.provider_ref is null then g.other_refs
                              else (coalesce(g.other_refs, '{}')::jsonb || jsonb_build_object('alias', g.provider_ref))::text end order by g.place)
          into provider_refs, original_refs, other_refs
          from unnest(add_settlement_lines.provider_refs, add_settlement_lines.original_refs, add_settlement_lines.other_refs, operation_ids)
               with ordinality as g (provider_ref, original_ref, other_refs, operation_id, place)
          left join lateral tekil.aliased_charge(provider, g.provider_ref, g.other_refs::jsonb ->> 'modification', g.operation_id) c on true
          left join lateral tekil.aliased_charge(provider, g.original_ref, null, g.operation_id) o on true;
    end if;
    with given as materialized (
        select g.*, own.operation_id as own_id, back.refund_id, coalesce(own.operation_id, back.operation_id, told.operation_id) as payment_id,
               case when own.operation_id is not null or back.operation_id is not null then 'operation'
                    when told.operation_id is not null then 'merchant' end as named_by,
               g.kind = 'sale' and g.is_booked and own.status = 'Completed' and (own.currency, own.money) = (g.currency, g.amount)
                   and coalesce(g.provider_ref = own.provider_reference, true) as is_settled,
               g.kind = 'sale' and own.money <> g.amount and not g.is_computed and coalesce(g.instalments, 0) <= 1 as is_part
          from unnest(line_keys, occurrences, line_hashes, records, physical_lines, kinds, provider_types, booked, amounts,
                   currencies, settled, settled_currencies, computed, fees, fee_currencies, nets, net_currencies, operation_ids, operation_refs,
                   merchant_refs, provider_refs, original_refs, other_refs, instalment_numbers, instalment_counts, events_us,
                   booking_dates, value_dates, net_remainders) with ordinality
               as g (line_key, occurrence, line_hash, record_no, physical_line, kind, provider_type, is_booked, amount, currency,
                     settled, settled_currency, is_computed, fee, fee_currency, net, net_currency, operation_id, operation_ref, merchant_ref, provider_ref,
                     original_ref, other_refs, instalment, instalments, event_us, booking_date, value_date, net_remainder, place)
          left join lateral (select p.operation_id, p.status, p.currency, coalesce(p.captured_minor, p.amount_minor) as money,
                                    p.provider_reference
                               from tekil.payment p
                              where p.operation_id = g.operation_id and p.provider_id = provider offset 0) own on true
          left join lateral (select r.refund_id, r.operation_id from tekil.refund r
                              where own.operation_id is null and r.refund_id = g.operation_id and r.provider_id = provider
                             union all
                             select null, s.payment_id from tekil.payment_step s -- a charge under its capture's id
                              where own.operation_id is null and s.operation_id = g.operation_id and s.provider_id = provider
                             offset 0) back on true
          left join lateral (select m.operation_id
                               from (select case when g.kind = 'sale' or g.provider_ref in (
                                                          select b.ref from unnest(kinds, provider_refs) as b (kind, ref) where b.kind = 'sale')
                                                 then g.provider_ref else g.original_ref end as charge_ref offset 0) c
                               cross join lateral tekil.payment_of_reference(provider, g.merchant_ref, c.charge_ref,
                                              case when g.kind <> 'sale' then g.provider_ref end, g.amount, g.currency) as m (operation_id)
                              where own.operation_id is null and back.operation_id is null and g.merchant_ref is not null
                                -- A charge under an operation's id that is not this provider's is no other payment of the order.
                                -- Without an operation reference, the id is only an order number that looks like one.
                                and (g.operation_id is null or g.operation_ref is null or g.kind <> 'sale')
                                and g.kind in ('sale', 'capture_reversal', 'refund', 'refund_reversal', 'chargeback',
                                               'chargeback_reversal', 'void') offset 0) told on true),
    stored as (
        insert into tekil.settlement_line (provider_id, line_key, occurrence, line_hash, file_id, record_no, physical_line, kind,
            provider_type, is_booked, amount_minor, currency, settled_minor, settled_currency, is_computed, fee_minor, fee_currency,
            net_minor, net_currency, operation_ref, merchant_ref, provider_ref, original_ref, other_refs, instalment, instalments,
            event_at, booking_date, value_date, payment_id, refund_id, named_by, net_remainder, unread_column)
        select provider, g.line_key, g.occurrence, g.line_hash, file, g.record_no, g.physical_line, g.kind, g.provider_type,
               g.is_booked, g.amount, g.currency, g.settled, g.settled_currency, g.is_computed, g.fee, g.fee_currency, g.net, g.net_currency,
               case when g.own_id is null and g.refund_id is null then g.operation_ref end,
               g.merchant_ref, g.provider_ref, g.original_ref, g.other_refs::jsonb, g.instalment, g.instalments,
               timestamptz 'epoch' + g.event_us * interval '1 microsecond', g.booking_date::date, g.value_date::date,
               g.payment_id, g.refund_id, g.named_by, g.net_remainder,
               case when g.kind in ('sale', 'refund', 'void', 'withdrawal', 'withdrawal_return') then add_settlement_lines.unread_column end
          from given g order by g.place
        on conflict (provider_id, line_key, occurrence) do nothing
        returning line_id, line_key, occurrence),
    -- A void of the file that stored a line first must not lose this file's.
    repeated as (
        insert into tekil.settlement_repeat (line_id, file_id, record_no, physical_line, replacement)
        select l.line_id, file, g.record_no, g.physical_line, case when l.line_hash <> g.line_hash then jsonb_strip_nulls(
                   to_jsonb(g) - '{other_refs,operation_ref}'::text[] || jsonb_build_object('provider_id', provider, 'file_id', file,
                   'amount_minor', g.amount, 'settled_minor', g.settled, 'fee_minor', g.fee, 'net_minor', g.net, 'other_refs', g.other_refs::jsonb,
                   'operation_ref', case when g.own_id is null and g.refund_id is null then g.operation_ref end,
                   'event_at', timestamptz 'epoch' + g.event_us * interval '1 microsecond',
                   'unread_column', case when g.kind in ('sale', 'refund', 'void', 'withdrawal', 'withdrawal_return') then add_settlement_lines.unread_column end)) end
          from given g
         cross join lateral (select x.line_id, x.file_id, x.line_hash from tekil.settlement_line x
                              where x.provider_id = provider and x.line_key = g.line_key and x.occurrence = g.occurrence offset 0) l
         where (select count(*) from stored) < cardinality(line_keys) and l.file_id <> file
        on conflict do nothing),
    -- Nearly every line is the whole of a Completed payment: it is matched while that is at hand, as tekil.match_lines would.
    matched as (
        insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at, imported_with)
        select s.line_id, g.own_id, g.own_id, 0, 'R3', g.amount, clock_timestamp(), file
          from stored s join given g on g.line_key = s.line_key and g.occurrence = s.occurrence
         where g.is_settled
           and (select bool_and(m.part = 0) from tekil.settlement_match m where m.leg_id = g.own_id) is not false
         order by s.line_id
        on conflict do nothing
        returning line_id)
    select array(select s.line_id from stored s order by s.line_id),
           coalesce(array_agg(s.line_id order by s.line_id), '{}'),
           array_agg(s.line_id order by s.line_id) filter (
               where g.payment_id is not null and (g.kind = 'sale' or g.refund_id is not null) and g.is_part is not true)
      into added, loose, singles
      from stored s join given g on g.line_key = s.line_key and g.occurrence = s.occurrence
     where s.line_id not in (select m.line_id from matched m);
    return next row ('line', 'inserted', cardinality(added))::tekil.settlement_count;
    return query select 'match', 'R3', (cardinality(added) - cardinality(loose))::bigint where cardinality(added) > cardinality(loose);

    if cardinality(waiting) > 0 then
        return query select * from tekil.give_way(file, tekil.held_beside(added));
        if found then
            return;
        end if;
    end if;
    if singles is not null then
        return query select * from tekil.match_lines(singles, true);
        singles := array(select l from unnest(singles) with ordinality x (l, place)
                          where (select m.line_id from tekil.settlement_match m where m.line_id = l) is null order by place);
        if cardinality(singles) > 0 then
            return query select * from tekil.match_lines(singles, false);
        end if;
    end if;
    if cardinality(loose) > 0 then
        perform tekil.note_open_lines(loose);
    end if;
    if cardinality(added) < cardinality(line_keys) then
        select coalesce(array_agg(l.line_id), '{}'), array_agg(l.line_id) filter (where l.unread_column is not null and l.line_hash = g.line_hash)
          into met, doubted
          from unnest(line_keys, occurrences, line_hashes) as g (line_key, occurrence, line_hash)
         cross join lateral (select * from tekil.settlement_line x where x.provider_id = provider and x.line_key = g.line_key
                                and x.occurrence = g.occurrence offset 0) l
         where l.line_id < coalesce(added[1], l.line_id + 1);
        if doubted is not null and add_settlement_lines.unread_column is null then
            return query select 'confirm', '', d.line_id from unnest(doubted) d (line_id);
        end if;
    end if;
    if 'entry' = any (kinds) then
        perform tekil.note_deposits(added, met, records, texts, extras);
    end if;
    insert into tekil.payout_trace (file_id, reference, trace)
    select distinct file, r.reference, g.refs ->> 'trace'
      from (select x.kind, x.provider_ref, x.refs::jsonb as refs from unnest(kinds, provider_refs, other_refs) as x (kind, provider_ref, refs)
             where x.refs like '%"trace":%' offset 0) g
     cross join lateral (select coalesce(g.refs ->> 'payout', case g.kind when 'payout' then coalesce(g.provider_ref, g.refs ->> 'modification') end)
                                as reference) r
     where r.reference is not null and g.refs ? 'trace'
    on conflict do nothing;
    if is_transactions then
        insert into tekil.payout_line (file_id, line_id, provider_id, reference, pays_on)
        select file, l.line_id, provider, g.other_refs::jsonb ->> 'payout', g.pays_on
          from unnest(line_keys, occurrences, booked, other_refs, payout_dates,
                      case when cardinality(added) = cardinality(line_keys) then added end)
               as g (line_key, occurrence, is_booked, other_refs, pays_on, added_id)
         cross join lateral (select coalesce(g.added_id, (
             select x.line_id from tekil.settlement_line x
              where x.provider_id = provider and x.line_key = g.line_key and x.occurrence = g.occurrence))) l (line_id)
         where g.is_booked and g.pays_on is not null
        on conflict do nothing;
    end if;
    if cardinality(added) < cardinality(line_keys) then
        -- A new statement: what another import stored while this one waited for it is seen.
        return query
        with known as materialized (
            select l.line_id, l.payment_id, l.file_id, l.line_hash, g.line_hash as hash, g.physical_line, g.kind, g.amount, g.currency,
                   -- Reports with other columns describe a transaction differently. That is no correction while its id and money agree.
                   l.other_refs ->> 'modification' = g.other_refs::jsonb ->> 'modification'
                       and ((l.kind, coalesce(l.settled_minor, l.amount_minor), coalesce(l.settled_currency, l.currency))
                            = (g.kind, coalesce(g.settled, g.amount), coalesce(g.settled_currency, g.currency))
                            or l.provider_type in ('payout_reversal', 'payout_failure', 'payout_cancel') and abs(l.amount_minor) = abs(g.amount))
                       and (l.settled_minor is null or g.settled is null or (l.amount_minor, l.currency) = (g.amount, g.currency))
                       and (l.fee_minor <> g.fee or l.net_minor <> g.net or l.merchant_ref <> g.merchant_ref) is not true
                       and (is_transactions or (select h.kind = 'transactions' from tekil.settlement_file h where h.file_id = l.file_id))
                       as is_same_transaction
              from unnest(line_keys, occurrences, line_hashes, physical_lines, kinds, amounts, currencies, settled, settled_currencies,
                          fees, nets, merchant_refs, other_refs)
                   as g (line_key, occurrence, line_hash, physical_line, kind, amount, currency, settled, settled_currency,
                         fee, net, merchant_ref, other_refs)
              cross join lateral (select * from tekil.settlement_line x where x.provider_id = provider and x.line_key = g.line_key
                                     and x.occurrence = g.occurrence offset 0) l
             -- An earlier member of an archive has the same file id.
             where l.line_id < coalesce(added[1], l.line_id + 1)),
        corrected as (
            insert into tekil.settlement_consequence (file_id, line_id, payment_id, is_corrected, facts, state, next_at)
            select file, k.line_id, k.payment_id, true, jsonb_strip_nulls(jsonb_build_object('physicalLine', k.physical_line,
                       'hash', k.hash, 'kind', k.kind, 'amountMinor', k.amount, 'currency', k.currency)),
                   case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
              from known k join tekil.settlement_file f on f.file_id = file
             where k.line_hash <> k.hash and k.is_same_transaction is not true)
        select 'known', f.name || ', ' || tekil.utc_text(f.imported_at), k.times
          from (select k.file_id, count(*) as times from known k group by k.file_id) k
          join tekil.settlement_file f on f.file_id = k.file_id;
    end if;
end
$$;
grant execute on function tekil.add_settlement_lines to tekil_engine;

-- What a step of an import came to, for whoever counts: "line" inserted 9990, "match" R3 9980, "consequence" charged 4.
create type tekil.settlement_count as (
    what text, name text, times bigint);

-- Runs ANALYZE on the tables that a large import fills, because it outruns autovacuum: with the statistics of an empty table, the planner
-- reads a whole index for each line. It runs as the owner, since only an owner may.
create or replace function tekil.learn_sizes() returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set default_statistics_target = 20 -- a small sample keeps its transaction short
    set lock_timeout = '2s'
as $$
begin
    analyze tekil.settlement_line_all, tekil.settlement_consequence_all, tekil.settlement_match_all, tekil.deposit_all, tekil.deposit_word_all;
exception
    when lock_not_available then
        null;
end
$$;
grant execute on function tekil.learn_sizes() to tekil_engine;

-- These lines of a file, or all of its lines if the ids are null. It has no settings of its own, so that a statement can inline it.
create or replace function tekil.file_lines(file_id bigint, line_ids bigint[]) returns setof tekil.settlement_line
    language sql stable
begin atomic
    select l.* from tekil.settlement_line l where file_lines.line_ids is null and l.file_id = file_lines.file_id
    union all
    select l.* from unnest(file_lines.line_ids) i (line_id)
     cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l;
end;
grant execute on function tekil.file_lines to tekil_engine;
