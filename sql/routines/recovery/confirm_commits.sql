-- needs: audit/write_audit
-- An engine ran through a failover and found all its commits. The pause ends when every engine has said so. One engine is
-- enough if this server was the old primary's only standby, and synchronous. Of several, nothing shows which one it was.
create or replace function tekil.confirm_commits(instance uuid, was_synchronous boolean) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    pause tekil.outgoing_pause;
begin
    update tekil.outgoing_pause p set awaited_engines = array_remove(p.awaited_engines, instance)
     where instance = any (p.awaited_engines) returning p.* into pause;
    if found and (cardinality(pause.awaited_engines) = 0 or was_synchronous and pg_last_wal_receive_lsn() is not null) then
        delete from tekil.outgoing_pause;
        -- Numbers stay short, unless a long one is in use already. The margin is for operators' last changes, which no engine saw.
        perform setval('tekil.account_account_id_seq', pause.last_account + 100)
          where (select max(a.account_id) from tekil.account a) <= pause.last_account;
        perform setval('tekil.merchant_merchant_id_seq', pause.last_merchant + 10)
          where (select max(m.merchant_id) from tekil.merchant m) <= pause.last_merchant;
        perform tekil.write_audit('engine', null, 'engine ' || instance, 'server.failover_confirmed', 'server', null,
            jsonb_build_object('synchronous', was_synchronous));
    end if;
end
$$;
revoke all on function tekil.confirm_commits(uuid, boolean) from public;
grant execute on function tekil.confirm_commits(uuid, boolean) to tekil_engine;
