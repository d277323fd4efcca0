-- Operators capture and cancel payments with approval, and are warned before an authorization expires.

insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('capture_payment', 'payment', true, false, true, 'capture all or part of an Authorized payment, and release the rest'),
    ('cancel_payment', 'payment', true, false, true, 'cancel an authorization or an open checkout');

-- Both start with the rights and the current limits of a refund.
with added (kind) as (values ('capture_payment'), ('cancel_payment')),
rights as (
    insert into tekil.action_right (kind, role, may_request, may_decide)
    select n.kind, r.role, r.may_request, r.may_decide from added n join tekil.action_right r on r.kind = 'reverse_payment')
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, n.kind, l.role, l.currency), l.measure, n.kind, l.role, l.currency, l.value
  from added n join tekil.action_limit l on l.kind = 'reverse_payment';

insert into tekil.action_reason (kind, code, meaning) values
    ('capture_payment', 'order_fulfilled', 'the order was shipped or the service given'),
    ('capture_payment', 'merchant_request', 'the merchant asks for it'),
    ('capture_payment', 'other', 'something else; the text says what'),
    ('cancel_payment', 'order_canceled', 'the order was canceled'),
    ('cancel_payment', 'merchant_request', 'the merchant asks for it'),
    ('cancel_payment', 'customer_request', 'the customer asks for it'),
    ('cancel_payment', 'fraud', 'it was not the customer'),
    ('cancel_payment', 'other', 'something else; the text says what');

insert into tekil.alarm_kind values ('authorization_expiring', 'an authorization expires soon, and will then be canceled');
