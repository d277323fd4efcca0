-- needs: bulk/preview_new_bulk
-- The effect of a bulk resolution. A new one names its payments in evidence.references: 1 to 1,000 strings of up to 300 characters.
-- A stored one keeps its effect while any of its payments is Unknown, because each payment is checked again when it is applied.
create or replace function tekil.preview_bulk(wanted text, object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    stored tekil.action_request;
    names constant jsonb := evidence -> 'references';
begin
    select * into stored from tekil.action_request r
     where r.object_id = preview_bulk.object_id and r.kind = wanted and r.kind in ('resolve_many_charged', 'resolve_many_not_charged') limit 1;
    if found then
        select stored.object_id, stored.object_version, stored.amount_minor, stored.currency, stored.effect, '[]'
          into look.object_id, look.object_version, look.amount_minor, look.currency, look.effect, look.warnings;
        perform from tekil.action_item i
          where i.request_id = stored.request_id
            and (select coalesce(p.stage, p.status) from tekil.payment p where p.operation_id = i.operation_id) = 'Unknown' limit 1;
        look.code := case when not found then 'object_state' end;
        return look;
    end if;
    look.code := case when jsonb_typeof(names) is distinct from 'array' or names = '[]' then 'evidence_missing'
                      when jsonb_array_length(names) > 1000
                           or exists (select from jsonb_array_elements(names) n
                                       where jsonb_typeof(n) <> 'string' or length(n #>> '{}') not between 1 and 300) then 'evidence_invalid' end;
    if look.code is not null then
        look.facts := '{"maxReferences":1000,"maxLength":300}';
        return look;
    end if;
    return tekil.preview_new_bulk(wanted = 'resolve_many_charged', array(select jsonb_array_elements_text(names)));
end
$$;
revoke all on function tekil.preview_bulk from public;
