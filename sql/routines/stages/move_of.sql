-- needs: stages/stage_move
-- A tekil.stage_move with its most common members.
create or replace function tekil.move_of(payment_id uuid, cause text, reaches text default null, reference text default null,
    charged_minor bigint default null, failure_code text default null, doubt text default null) returns tekil.stage_move
    language sql immutable
return row (payment_id, cause, reaches, reference, charged_minor, null, failure_code, null, null, null, null, doubt, false)::tekil.stage_move;
revoke all on function tekil.move_of from public;
grant execute on function tekil.move_of to tekil_engine;
