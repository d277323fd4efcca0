-- Writes a note for the next shift.
select console.note(:client_action_id::uuid, 'handover', 'shift', :note)::text
