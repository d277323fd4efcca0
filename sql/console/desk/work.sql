-- One action on one inbox item or many: take, hand_over, note, ask_now.
select console.work_on_payments(:client_action_id::uuid, :act, :ids::text[], :words)::text
