-- A payout to a merchant lowers its balance once the provider reports it. Queues those that this file may have added or changed.
create or replace function tekil.queue_merchant_payouts(provider bigint, file bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.clearing_payout (payout_id)
    select p.payout_id
      from tekil.payout p join tekil.provider v using (provider_id) join tekil.settlement_file f using (file_id)
      left join tekil.clearing_payout c using (payout_id)
     where p.provider_id = provider and coalesce(c.merchant_id, v.payout_merchant_id) is not null and f.consequences <> 'held'
       and (p.file_id = file or p.next_at is not null and (c.merchant_id is null or p.pays_on > current_date - 30)
            or exists (select from tekil.payout_change h where h.payout_id = p.payout_id and h.file_id = file))
     order by p.payout_id
    on conflict (payout_id) do update set is_due = true
$$;
revoke all on function tekil.queue_merchant_payouts from public;
