-- The evidence for a request.

-- Everything that bears on the outcome of a payment, refund or withdrawal. See tekil.outcome_evidence.
create function console.outcome_evidence(operation_id uuid) returns jsonb
    language sql stable strict security definer
    set search_path = pg_catalog
as $$
    select tekil.outcome_evidence(operation_id)
$$;
grant execute on function console.outcome_evidence(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- Stores a PDF, PNG or CSV file of at most 10 MiB as evidence. Its SHA-256 is in the result's facts.
create function console.attach_evidence(client_action_id uuid, name text, content bytea) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'evidence.attach', jsonb_build_array(name, encode(sha256(content), 'hex')));
begin
    if answer is null then
        answer := tekil.attach_evidence(tekil.caller(), name, content);
        perform tekil.end_act(client_action_id, 'evidence.attach', name, answer,
            jsonb_build_object('sha256', answer -> 'facts' -> 'sha256'));
    end if;
    return answer;
end
$$;
grant execute on function console.attach_evidence(uuid, text, bytea) to tekil_operations, tekil_admin;

-- An evidence file, by its SHA-256. There is no row if it does not exist, or if the caller may not see it.
create function console.evidence(sha256 text)
    returns table (name text, media_type text, content bytea, attached_by text, at_us bigint)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select f.name, f.media_type, f.content, o.login, (extract(epoch from f.at) * 1000000)::bigint
      from tekil.evidence_file f join tekil.operator o on o.operator_id = f.attached_by
     where f.sha256 = evidence.sha256 and not coalesce((tekil.caller()).disabled, true)
       and (console.reads_customers() or f.attached_by = (tekil.caller()).operator_id)
$$;
grant execute on function console.evidence(text) to tekil_operations, tekil_auditor, tekil_admin;

-- The evidence files, without their content, which console.evidence returns. Their names are masked for support.
create view console.evidence_file as
select f.sha256, case when console.reads_customers() then f.name end as name, f.media_type, length(f.content) as bytes,
       o.login as attached_by, (extract(epoch from f.at) * 1000000)::bigint as at_us
  from tekil.evidence_file f join tekil.operator o on o.operator_id = f.attached_by;
grant select on console.evidence_file to tekil_support, tekil_auditor, tekil_admin;

-- The kinds of evidence.
create view console.evidence_kind as
select e.kind, e.needs_file, e.meaning from tekil.evidence_kind e;
grant select on console.evidence_kind to tekil_support, tekil_auditor, tekil_admin;

-- The action kinds that can resolve this Unknown payment, refund or withdrawal; empty for any other id. A hold can be marked as charged
-- only if there is evidence of a charge, or if the provider's answer leads to no other outcome.
create function console.fitting_outcomes(operation_id uuid) returns text[]
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    subject tekil.outcome_subject;
    kinds text[];
begin
    select * into subject from tekil.outcome_subject s where s.id = operation_id and s.status = 'Unknown';
    kinds := array_remove(array[subject.if_executed, subject.if_not_executed], null);
    if subject.object = 'payment' and 'resolve_charged' <> all (kinds)
       and (cardinality(kinds) < 2 or subject.has_other_amount
            or tekil.outcome_evidence(operation_id) @? '$[*] ? (@.supports == "happened" && (!exists (@.code) || @.code != "pending"))') then
        kinds := kinds || 'resolve_charged'::text;
    end if;
    return kinds;
end
$$;
grant execute on function console.fitting_outcomes(uuid) to tekil_support, tekil_auditor, tekil_admin;
