-- needs: recovery/skip_lost_numbers
-- The database may have forgotten requests that merchants will retry. Pauses withdrawals and their refunds until the awaited
-- engines have confirmed that nothing was lost, or an administrator resumes them. A second pause always needs the administrator.
create or replace function tekil.pause_outgoing(awaited uuid[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.outgoing_pause (awaited_engines, last_account, last_merchant)
    values (awaited, pg_sequence_last_value('tekil.account_account_id_seq'), pg_sequence_last_value('tekil.merchant_merchant_id_seq'))
    on conflict (only_row) do update set awaited_engines = null;
    select tekil.skip_lost_numbers();
$$;
revoke all on function tekil.pause_outgoing(uuid[]) from public;
