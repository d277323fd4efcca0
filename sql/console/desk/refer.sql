-- Adds a note to a payment and puts the payment in operations' inbox.
select console.refer(:client_action_id::uuid, :payment_id, :note)::text
