-- The money charged today, the busiest currency first.
select t.currency, t.exponent, t.payments, t.amount_minor from console.charged_today() t order by t.payments desc, t.currency
