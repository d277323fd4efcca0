-- A charge's other ids at its provider: its aliases, and the id under which it was prepared.

-- The charge that a settlement line names by an alias: in its provider reference, or else in its transaction id.
-- iyzico numbers payments and transactions separately, so one number can be both. It is no alias if it is a known
-- reference, if the line has a transaction id beside it, or if the line names another operation.
-- It has no settings of its own, so that a statement over a batch can inline it.
create or replace function tekil.aliased_charge(provider bigint, provider_ref text, transaction_ref text, named_operation uuid)
    returns table (reference text)
    language sql stable
begin atomic
    select a.reference from tekil.charge_alias a
     where a.provider_id = provider and a.alias = coalesce(provider_ref, transaction_ref)
       and (a.alias !~ '^[0-9]+$'
            or (provider_ref <> transaction_ref) is not true
               and not exists (select from tekil.charge_alias o where o.provider_id = provider and o.reference = provider_ref)
               and a.operation_id = coalesce((select r.operation_id from tekil.refund r where r.refund_id = named_operation),
                                             named_operation, a.operation_id))
    offset 0;
end;
grant execute on function tekil.aliased_charge(bigint, text, text, uuid) to tekil_engine;

-- Applies up to `most` aliases to the settlement lines that were imported before they were known. A line that named no
-- payment is matched and judged again, and its case ends. One whose case operators have ended stays as they left it.
-- It runs as the owner, because an engine cannot close a case or change a line's references.
create or replace function tekil.match_late_aliases(most int) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    late record;
    named bigint[];
begin
    for late in
        select a.*, p.currency, p.stage is not null as is_staged from tekil.charge_alias a join tekil.payment p on p.operation_id = a.operation_id
         where a.is_late limit most for no key update of a skip locked
    loop
        update tekil.charge_alias a set is_late = false where a.provider_id = late.provider_id and a.alias = late.alias;
        named := array(
            select l.line_id from tekil.settlement_line l
              join tekil.settlement_consequence c on c.file_id = l.file_id and c.line_id = l.line_id and not c.is_corrected
             where l.provider_id = late.provider_id and l.currency = late.currency and l.provider_ref in (late.alias, late.reference)
               and l.payment_id is null and l.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
               and (l.provider_ref = late.reference and late.is_staged
                    or exists (select from tekil.aliased_charge(l.provider_id, l.provider_ref, l.other_refs ->> 'modification', null)))
               and (c.state = 'pending' or exists (select from tekil.reconciliation_case k where k.line_id = l.line_id and k.state = 'open')
                    or c.outcome = 'other_traffic' or exists (select from tekil.settlement_posting s where s.line_id = l.line_id and s.part = 'other_traffic'))
             order by c.consequence_id for update of c);
        update tekil.settlement_line l set payment_id = late.operation_id, named_by = 'provider' where l.line_id = any (named);
        update tekil.settlement_line l
           set provider_ref = late.reference, other_refs = coalesce(l.other_refs, '{}') || jsonb_build_object('alias', late.alias)
         where l.payment_id = late.operation_id and l.provider_ref = late.alias;
        -- A case may have counted the charge once under each id.
        perform tekil.review_cases(array(select k.case_id from tekil.reconciliation_case k
                                          where k.operation_id = late.operation_id and k.kind in ('late_capture', 'duplicate_charge')));
        continue when cardinality(named) = 0;

        update tekil.reconciliation_case k set state = 'resolved', resolved_at = clock_timestamp()
         where k.line_id = any (named) and k.state = 'open' and k.operation_id is null
           and k.kind in ('unexpected_charge', 'unexpected_refund', 'chargeback');
        perform tekil.pair_refunds(named);
        perform tekil.match_lines(named, true);
        perform tekil.match_lines(named, false);
        update tekil.settlement_consequence c
           set payment_id = late.operation_id, state = 'pending', outcome = null, ended_at = null, next_at = clock_timestamp()
          from tekil.settlement_line l
         where l.line_id = any (named) and c.file_id = l.file_id and c.line_id = l.line_id and not c.is_corrected;
        -- Their fees are posted now.
        update tekil.settlement_file f set cleared_line = least(f.cleared_line, l.first_line - 1)
          from (select x.file_id, min(x.line_id) as first_line from tekil.settlement_line x where x.line_id = any (named) group by x.file_id) l
         where f.file_id = l.file_id;
        perform tekil.close_explained_cases(late.provider_id);
    end loop;
end
$$;
grant execute on function tekil.match_late_aliases(int) to tekil_engine;

-- The id under which a payment's charge was prepared, if it was. That is the payment's reference, unless a response has
-- replaced it. Only then are all of the provider's prepared charges read, because they have no index by payment.
create or replace function tekil.prepared_reference(payment uuid) returns text
    language sql stable
begin atomic
    select coalesce((select c.reference from tekil.prepared_charge c
                      where c.provider_id = p.provider_id and c.reference = p.provider_reference),
                    (select max(c.reference) from tekil.prepared_charge c
                      where c.provider_id = p.provider_id and c.operation_id = p.operation_id))
      from tekil.payment p where p.operation_id = payment and p.provider_reference is not null;
end;
grant execute on function tekil.prepared_reference(uuid) to tekil_engine;
