-- The customers that an id leads to, for the find field.
select c.anchor, c.merchant, c.customer_id, c.is_named from console.find_customers(:text) c
