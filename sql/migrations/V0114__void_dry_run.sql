-- A void's preview is a dry run, which has no request yet.
alter table tekil.voided_posting alter constraint voided_posting_request_id_fkey deferrable;
alter table tekil.case_booking alter constraint case_booking_request_id_fkey deferrable;
