-- The action, subject and facts of an applied setup change, for its audit row. `made` holds the number of a new object.
create or replace function tekil.setup_audit(kind text, look tekil.action_look, change jsonb, made jsonb, out act text,
    out subject text, out facts jsonb)
    language sql stable
    set search_path = pg_catalog
as $$
    select k.object || '.' || case when k.kind = 'fund_account' then 'credit'
                                   when k.object = 'provider' and change ->> 'change' = 'rotate_secret' then 'events_secret'
                                   else coalesce(change ->> 'change', 'set') end,
           k.object || ' ' || coalesce(made ->> 'accountId', look.effect #>> '{setup,name}', look.effect #>> '{after,login}', look.object_id),
           made || jsonb_build_object('before', look.effect -> 'before', 'after', look.effect -> 'after')
               || case k.kind when 'fund_account' then jsonb_build_object('amountMinor', look.amount_minor, 'currency', look.currency)
                              else '{}' end
      from tekil.action_kind k where k.kind = setup_audit.kind
$$;
revoke all on function tekil.setup_audit(text, tekil.action_look, jsonb, jsonb) from public;
