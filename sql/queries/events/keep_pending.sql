-- Records that the provider reported operations as pending. See tekil.keep_reports.
-- parameters: id[] code[] reference[] response[]
select tekil.keep_reports(:id, :code, :reference, :response)
  from (select count(tekil.keep_report(tekil.judge_report(i.id, 'unknown', 'pending', i.reference), 'update')) as kept
          from unnest(:id::uuid[], :reference::text[]) i (id, reference)) k where k.kept > 0 -- first, against the state before it
