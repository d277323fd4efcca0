-- Whether the provider may have made a refund of this payment that Tekil has no record of.
create or replace function tekil.may_be_refunded(payment uuid) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.action_request q
                    where q.operation_id = payment and q.refund_id is not null and q.facts ? 'restored'
                      and not exists (select from tekil.refund r where r.refund_id = q.refund_id))
        or exists (select from tekil.reconciliation_case c
                    where c.operation_id = payment and c.state = 'open'
                      and (c.kind in ('unexpected_refund', 'refund_in_doubt') or c.kind = 'commits_lost' and c.facts ? 'refundId'))
$$;
revoke all on function tekil.may_be_refunded(uuid) from public;
