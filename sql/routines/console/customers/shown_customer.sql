-- needs: console/people/reads_customers
-- A customer id as the caller may see it.
create function console.shown_customer(customer text) returns text
    language sql stable
    return case when console.reads_customers() then customer else '•••' || right(customer, 2) end;
revoke all on function console.shown_customer(text) from public;
