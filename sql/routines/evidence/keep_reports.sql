-- Records the responses in which a provider acknowledged an operation without an outcome that could be posted.
-- A report keeps its first time and its latest reason. A pattern reads the reason, because PostgreSQL rejects some valid JSON.
create or replace function tekil.keep_reports(ids uuid[], codes text[], references_ text[], responses text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.provider_report as r (operation_id, code, reference, pending_reason)
    select distinct on (i.id, i.code) i.id, i.code, i.reference, substring(i.response from '"pendingReason"\s*:\s*"([A-Za-z0-9_.-]{1,64})"')
      from unnest(ids, codes, references_, responses) with ordinality i (id, code, reference, response, arrival)
     where i.code in ('pending', 'amount_mismatch', 'posting_failed') order by i.id, i.code, i.arrival desc
    on conflict (operation_id, code) do update set pending_reason = excluded.pending_reason
     where excluded.pending_reason <> coalesce(r.pending_reason, '');
end
$$;
revoke all on function tekil.keep_reports(uuid[], text[], text[], text[]) from public;
grant execute on function tekil.keep_reports(uuid[], text[], text[], text[]) to tekil_engine;
