-- Records that the provider reported operations as pending. See tekil.keep_reports.
-- parameters: id[] code[] reference[] response[]
select tekil.keep_reports(:id, :code, :reference, :response)
