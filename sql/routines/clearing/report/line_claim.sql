-- What each line claims of its operation's record. Its own postings, such as a conversion, change that.
create or replace view tekil.line_claim as
select c.line_id, c.currency, c.claimed_minor as amount_minor from tekil.clearing_line c where c.claimed_minor <> 0
union all
select p.line_id, p.currency, p.amount_minor from tekil.settlement_posting p where p.part in ('other_traffic', 'conversion', 'account_line');
