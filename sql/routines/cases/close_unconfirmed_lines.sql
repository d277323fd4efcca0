-- needs: settlement/matching/reverse_matches
-- Closes the unconfirmed_line cases of these payments once no listed operation is open. The line of one that has failed was a
-- decline, and settles nothing. It runs as the owner: an engine closes no cases by itself.
create or replace function tekil.close_unconfirmed_lines(payment_ids uuid[], instance uuid) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    select tekil.reverse_matches(array(
        select l.line_id from tekil.settlement_line l
          join tekil.payment p on p.operation_id = l.payment_id left join tekil.refund r on r.refund_id = l.refund_id
         where l.payment_id = any (payment_ids) and coalesce(r.status, p.status) = 'Failed'),
        'engine ' || instance, 'its payment or refund has failed');
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.kind = 'unconfirmed_line' and c.state = 'open' and c.subject = any (payment_ids)
       and not exists (select from tekil.settlement_line l
                         join tekil.payment p on p.operation_id = l.payment_id left join tekil.refund r on r.refund_id = l.refund_id
                        where l.payment_id = c.subject and l.unread_column is not null
                          and coalesce(r.status, p.status) not in ('Completed', 'Failed'));
$$;
revoke all on function tekil.close_unconfirmed_lines(uuid[], uuid) from public;
grant execute on function tekil.close_unconfirmed_lines(uuid[], uuid) to tekil_engine;
