-- Records the responses in which a provider acknowledged an operation without an outcome that could be posted.
create or replace function tekil.keep_reports(ids uuid[], codes text[], references_ text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.provider_report (operation_id, code, reference)
    select i.id, i.code, i.reference from unnest(ids, codes, references_) i (id, code, reference)
     where i.code in ('pending', 'amount_mismatch', 'posting_failed') order by i.id
    on conflict do nothing;
end
$$;
revoke all on function tekil.keep_reports(uuid[], text[], text[]) from public;
grant execute on function tekil.keep_reports(uuid[], text[], text[]) to tekil_engine;
