-- An Unknown hold can be resolved as Authorized. The new kind starts with the rights and the current limits of resolve_charged.
insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('resolve_authorized', 'payment', true, true, true, 'mark an Unknown hold as authorized');
insert into tekil.action_right (kind, role, may_request, may_decide)
select 'resolve_authorized', r.role, r.may_request, r.may_decide from tekil.action_right r where r.kind = 'resolve_charged';
insert into tekil.action_reason (kind, code, meaning)
select 'resolve_authorized', r.code, r.meaning from tekil.action_reason r
 where r.kind = 'resolve_charged' and r.code in ('provider_answer', 'other');
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, 'resolve_authorized', l.role, l.currency), l.measure, 'resolve_authorized', l.role, l.currency, l.value
  from tekil.action_limit l where l.kind = 'resolve_charged';

-- A bulk item is now a payment, refund or withdrawal with an outcome of its own. Earlier items have nulls in both new columns.
alter table tekil.action_item
    add column kind text,
    add column payment_id uuid,
    add constraint action_item_kind_fkey foreign key (kind) references tekil.action_kind not valid,
    drop constraint action_item_operation_id_fkey,
    add constraint action_item_operation_id_fkey foreign key (payment_id) references tekil.payment not valid,
    drop constraint action_item_conflict_check,
    add constraint action_item_conflict_check
        check (conflict in ('provider_has_it', 'provider_lacks_it', 'other_amount', 'hold_is_no_charge', 'unfitting')) not valid;
comment on column tekil.action_item.kind is 'The action that resolves it. Null: the item_kind of the request''s kind.';
comment on column tekil.action_item.payment_id is 'The payment, or the payment of the refund.';
