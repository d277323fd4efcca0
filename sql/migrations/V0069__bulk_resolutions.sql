-- One request can resolve many Unknown payments. Such a kind has no limits of its own: those of its item_kind apply to its totals.
alter table tekil.action_kind
    add column item_kind text references tekil.action_kind,
    drop constraint action_kind_object,
    add constraint action_kind_object check (object in ('payment', 'refund', 'limit', 'operator', 'file', 'case', 'merchant', 'provider',
        'webhook', 'account', 'day', 'withdrawal', 'payments'));
insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning, item_kind) values
    ('resolve_many_charged', 'payments', true, true, true, 'mark many Unknown payments as charged', 'resolve_charged'),
    ('resolve_many_not_charged', 'payments', true, true, true, 'mark many Unknown payments as not charged', 'resolve_not_charged');
insert into tekil.action_right (kind, role, may_request, may_decide)
select k.kind, r.role, r.may_request, r.may_decide from tekil.action_kind k join tekil.action_right r on r.kind = k.item_kind;
insert into tekil.action_reason
select (jsonb_populate_record(r, jsonb_build_object('kind', k.kind))).*
  from tekil.action_kind k join tekil.action_reason r on r.kind = k.item_kind;

-- The payments of such a request, as they were when it was made. `conflict` says how the provider's evidence contradicts the
-- request, and `code` why the payment was skipped.
create table tekil.action_item (
    request_id uuid not null references tekil.action_request,
    operation_id uuid not null references tekil.payment,
    item_hash text not null,
    amount_minor bigint not null check (amount_minor > 0),
    conflict text check (conflict in ('provider_has_it', 'other_amount', 'hold_is_no_charge')),
    provider_evidence jsonb,
    state text not null default 'waiting' check (state in ('waiting', 'applied', 'skipped')),
    code text references tekil.action_code,
    detail text,
    due_at timestamptz not null default '-infinity',
    primary key (request_id, operation_id),
    check ((state = 'skipped') = (code is not null))
);
grant select on tekil.action_item to tekil_engine;
create index action_item_payment on tekil.action_item (operation_id);
create index action_item_waiting on tekil.action_item (request_id, due_at) where state = 'waiting';
create index action_request_bulk on tekil.action_request (object_id) where kind in ('resolve_many_charged', 'resolve_many_not_charged');
