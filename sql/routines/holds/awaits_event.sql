-- Whether a refund or a withdrawal must wait before its first send, because Tekil had acknowledged a provider's event
-- before it and has not applied that event yet. The event may be the chargeback or the refund that takes the same money.
-- A refund waits for the events of its payment, and a withdrawal for those of its merchant and its account. A dispute
-- that names only its charge may be anybody's.
-- Later events do not count, so a busy shop's withdrawal still gets its turn. Neither does one that has failed for
-- about an hour, which has a case.
create or replace function tekil.awaits_event(id uuid) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    dispute_status constant text := '"status"\s*:\s*"dispute';
    refund tekil.refund;
    withdrawal tekil.withdrawal;
begin
    select * into refund from tekil.refund f where f.refund_id = id;
    if found then
        return exists (
            select from tekil.provider_event e
             where e.ended_at is null and e.received_at <= refund.created_at and e.tries <= 7
               and (e.subject_id = refund.operation_id
                    or e.subject_id is null and e.provider_id = refund.provider_id and e.body ~ dispute_status));
    end if;
    select * into withdrawal from tekil.withdrawal w where w.withdrawal_id = id;
    return exists (
        select from tekil.provider_event e
         where e.state = 'waiting' and e.received_at <= withdrawal.sendable_at and e.tries <= 7
           and coalesce(
                   (select p.merchant_id = withdrawal.merchant_id or p.collection_account_id = withdrawal.account_id
                      from tekil.payment p where p.operation_id = e.subject_id),
                   (select w.merchant_id = withdrawal.merchant_id from tekil.withdrawal w where w.withdrawal_id = e.subject_id),
                   e.body ~ dispute_status));
end
$$;
revoke all on function tekil.awaits_event from public;
grant execute on function tekil.awaits_event to tekil_engine;
