-- needs: customers/customer_edge
-- Where the recent part of a customer's history begins, which the customer page reads whole: 500 payments or wallet entries back.
create or replace function tekil.customer_recent(c tekil.customer) returns timestamptz
    language sql stable
    return tekil.customer_edge(c, 'infinity', true, 500);
revoke all on function tekil.customer_recent(tekil.customer) from public;
