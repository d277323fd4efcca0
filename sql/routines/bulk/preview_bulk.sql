-- needs: bulk/preview_new_bulk evidence/outcome_subject
-- The effect of a bulk resolution. A new one names its operations in evidence.references: 1 to 1,000 strings of up to 300 characters.
-- evidence.include lists the ids to resolve despite a conflict, and evidence.exclude those to leave out.
-- For evidence.byOperation, see tekil.preview_new_bulk.
-- A stored one keeps its effect while any of its items is Unknown, because each item is checked again when it is applied.
create or replace function tekil.preview_bulk(wanted text, object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    stored tekil.action_request;
    names constant jsonb := evidence -> 'references';
    chosen constant jsonb := coalesce(evidence -> 'include', '[]');
    dropped constant jsonb := coalesce(evidence -> 'exclude', '[]');
begin
    select * into stored from tekil.action_request r
     where r.object_id = preview_bulk.object_id and r.kind = wanted and r.kind in ('resolve_many_charged', 'resolve_many_not_charged')
     order by r.created_at desc limit 1;
    if found then
        select stored.object_id, stored.object_version, stored.amount_minor, stored.currency, stored.effect, '[]'
          into look.object_id, look.object_version, look.amount_minor, look.currency, look.effect, look.warnings;
        perform from tekil.action_item i
          where i.request_id = stored.request_id
            and (select s.status from tekil.outcome_subject s where s.id = i.operation_id) = 'Unknown' limit 1;
        look.code := case when not found then 'object_state' end;
        return look;
    end if;
    look.code := case when jsonb_typeof(names) is distinct from 'array' or names = '[]' then 'evidence_missing'
                      when jsonb_array_length(names) > 1000 or jsonb_typeof(chosen) <> 'array' or length(chosen::text) > 50000
                           or jsonb_typeof(dropped) <> 'array' or length(dropped::text) > 50000
                           or exists (select from jsonb_array_elements(names) n
                                       where jsonb_typeof(n) <> 'string' or length(n #>> '{}') not between 1 and 300) then 'evidence_invalid' end;
    if look.code is not null then
        look.facts := '{"maxReferences":1000,"maxLength":300}';
        return look;
    end if;
    return tekil.preview_new_bulk(wanted = 'resolve_many_charged', array(select jsonb_array_elements_text(names)), chosen, dropped,
        evidence @> '{"byOperation":true}');
end
$$;
revoke all on function tekil.preview_bulk from public;
