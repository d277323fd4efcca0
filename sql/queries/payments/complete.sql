-- Finishes the ordinary charges of a batch. See tekil.complete_charges.
-- parameters: id[] reference[] http_status[] response[] instance announce
select operation_id, response_body from tekil.complete_charges(:id::uuid[], :reference::text[], :http_status::int[], :response::text[],
    :instance::uuid, :announce::boolean)
