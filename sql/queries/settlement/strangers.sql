-- How many charges no reference ties to a payment, of a file in which none does. Zero at a provider with other traffic.
select count(*) from tekil.settlement_consequence c join tekil.settlement_line l on l.line_id = c.line_id
 where c.file_id = $1 and not c.is_corrected and l.payment_id is null and l.kind = 'sale'
   and not tekil.is_certification(l.provider_id, l.operation_ref, l.merchant_ref, l.provider_ref, l.original_ref)
   and not (select v.expects_other_traffic from tekil.settlement_file f join tekil.provider v using (provider_id) where f.file_id = $1)
   and not exists (select from tekil.settlement_line n where n.file_id = $1 and n.payment_id is not null)
