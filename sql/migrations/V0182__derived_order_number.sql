-- Lets a request of protocol version 2 be derived from its payment (tekil.payment_text).

alter table tekil.payment add column order_number text;
comment on column tekil.payment.order_number is
    'Set if the derived request is of protocol version 2. Other operations have their number in a stored request.';
