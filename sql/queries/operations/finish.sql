-- Records the outcomes of attempts and inquiries. See tekil.finish_operations.
-- parameters: id[] epoch[] attempt[] outcome[] reference[] code[] http_status[] response[] instance is_inquiry[] sent_after_us[]
-- parameters: is_late[] details[]
select operation_id, result, status, response_status, response_body
  from tekil.finish_operations(:id::uuid[], :epoch::bigint[], :attempt::int[], :outcome::text[], :reference::text[], :code::text[],
    :http_status::int[], :response::text[],
           :instance::uuid, :is_inquiry::boolean[], :sent_after_us::bigint[], :is_late::boolean[], :details::text[])
