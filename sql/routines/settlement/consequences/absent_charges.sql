-- needs: settlement/files/settlement_cover settlement/consequences/absence_window
-- Up to `most` Completed payments, created at one of these times, that the provider should have reported by the end of this file and that
-- no line names. A captured authorization counts from its capture.
create or replace function tekil.absent_charges(file_id bigint, created_in tstzmultirange, most bigint)
    returns table (operation_id uuid, created_at timestamptz)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = absent_charges.file_id);
    cover constant tstzmultirange := tekil.settlement_cover(file.provider_id, file.file_id);
    grace constant interval := (select v.settlement_grace from tekil.provider v where v.provider_id = file.provider_id);
begin
    return query
    select p.operation_id, p.created_at
      from unnest(created_in * tstzmultirange(tekil.absence_window(file.file_id))) t (times)
     cross join lateral (
           select x.operation_id, x.created_at, x.completed_at from tekil.payment x
            where x.created_at between lower(t.times) and upper(t.times) and x.provider_id = file.provider_id and x.status = 'Completed'
              and (x.stage is null or not exists (select from tekil.payment_step s where s.payment_id = x.operation_id
                                                     and s.kind = 'capture' and s.status = 'Completed'))
           union all
           select s.payment_id, s.created_at, s.completed_at from tekil.payment_step s
            where s.created_at between lower(t.times) and upper(t.times) and s.provider_id = file.provider_id
              and s.kind = 'capture' and s.status = 'Completed'
           offset 0) p
     where p.created_at <@ t.times and tstzrange(p.created_at - grace, p.completed_at + grace, '[]') <@ cover
       and p.completed_at + grace > file.covers_from
       -- A count, because as a join the planner may go through all lines for each payment.
       and (select count(*) from tekil.settlement_line l
             where l.payment_id = p.operation_id and l.kind = 'sale'
               and (l.file_id = file.file_id
                    or (select h.consequences from tekil.settlement_file h where h.file_id = l.file_id) <> 'held')) = 0
     limit most;
end
$$;
revoke all on function tekil.absent_charges from public;
grant execute on function tekil.absent_charges to tekil_engine;
