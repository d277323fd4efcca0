-- Carries items of a day's checklist; without a list, all that are not carried yet.
select console.carry_day_items(:client_action_id::uuid, :day, :items::text[], :note)::text
