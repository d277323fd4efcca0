-- needs: reports/report_row
-- Keeps a judged report as evidence, unless it equals the previous one of its owner, as the results of polling do.
-- Sources: response | update (an event or a status inquiry) | file.
create or replace function tekil.keep_report(judged tekil.report_row, source text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.judged_report (owner_id, object_id, kind, state, report, verdict, source, reference, amount_minor, at)
    select judged.owner_id, judged.object_id, judged.kind, judged.state, judged.report, judged.verdict, source, judged.reference,
           judged.amount_minor, clock_timestamp()
     where judged.verdict is not null and (
           select (k.object_id, k.state, k.report, k.source, k.reference, k.amount_minor)
                  is not distinct from (judged.object_id, judged.state, judged.report, keep_report.source, judged.reference, judged.amount_minor)
             from tekil.judged_report k where k.owner_id = judged.owner_id order by k.at desc limit 1) is not true;
end
$$;
revoke all on function tekil.keep_report from public;
grant execute on function tekil.keep_report to tekil_engine;
