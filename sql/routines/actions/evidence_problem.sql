-- needs: people/text_problem
-- What is wrong with an act's evidence: evidence_missing, evidence_invalid, no_such_file, or null. It is an object of kind,
-- text and files (SHA-256 of what was attached); a change of a person has its members change and role beside them, a match by hand
-- the payment, or the deposit.
create or replace function tekil.evidence_problem(kind text, evidence jsonb) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    told jsonb := coalesce(evidence, '{}');
    files jsonb;
    needs_file boolean;
begin
    if kind in ('resolve_many_charged', 'resolve_many_not_charged') and jsonb_typeof(told) = 'object' then
        told := told - 'references' - 'include' - 'exclude' - 'byOperation'; -- tekil.preview_bulk checks them
    end if;
    if jsonb_typeof(told) <> 'object' or length(told::text) > 8000 then
        return 'evidence_invalid';
    end if;
    if kind = 'change_operator' then
        told := told - 'change' - 'role';
    elsif kind in ('change_merchant', 'change_provider', 'change_webhook', 'change_channel', 'change_account', 'fund_account') then
        -- tekil.preview_setup checks the other members.
        told := (select coalesce(jsonb_object_agg(m.key, m.value), '{}') from jsonb_each(told) m where m.key in ('kind', 'text', 'files'));
    elsif kind = 'force_match' then
        told := told - 'payment' - 'deposit';
    elsif kind = 'move_suspense' then
        told := told - 'accountId';
    elsif kind = 'journal_entry' then
        told := told - 'entry';
    elsif kind = 'record_dispute' then
        told := told - 'dispute';
    end if;
    if told = '{}' then
        return case when (select k.needs_evidence from tekil.action_kind k where k.kind = evidence_problem.kind)
                    then 'evidence_missing' end;
    end if;
    files := coalesce(told -> 'files', '[]');
    select e.needs_file into needs_file from tekil.evidence_kind e where e.kind = told ->> 'kind';
    if not found or told - 'kind' - 'text' - 'files' <> '{}' or jsonb_typeof(files) <> 'array'
       or jsonb_typeof(told -> 'kind') <> 'string' or coalesce(jsonb_typeof(told -> 'text'), 'string') <> 'string'
       or tekil.text_problem(told ->> 'text', 2000, false) is not null then
        return 'evidence_invalid';
    end if;
    if jsonb_array_length(files) > 20 or jsonb_array_length(files) = 0 and (needs_file or told ->> 'text' is null) then
        return 'evidence_missing';
    end if;
    return (select 'no_such_file' from jsonb_array_elements(files) f
             where jsonb_typeof(f) <> 'string'
                or not exists (select from tekil.evidence_file e where e.sha256 = f #>> '{}') limit 1);
end
$$;
revoke all on function tekil.evidence_problem(text, jsonb) from public;
