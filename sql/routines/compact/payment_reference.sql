-- The provider references that payments had at a change of state, for look-ups by reference.
create or replace view tekil.payment_reference as
select s.operation_id, s.provider_reference from tekil.payment_state_change s
union all
select c.operation_id, c.provider_reference from tekil.compact_reference c;
grant select on tekil.payment_reference to tekil_engine;
