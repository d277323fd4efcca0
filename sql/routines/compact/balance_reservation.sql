-- Every reservation: the stored ones, and those of compact payments. The filter stands outside, as in tekil.provider_attempt.
create or replace view tekil.balance_reservation as
select r.operation_id, r.account_id, r.amount_minor, r.currency, r.status, r.created_at, r.expires_at, r.ended_at, r.holder, r.is_indexed,
       r.is_derived
  from (select s.operation_id, s.account_id, s.amount_minor, s.currency, s.status, s.created_at, s.expires_at, s.ended_at, s.holder,
               s.is_indexed, false as is_derived, true as is_there
          from tekil.stored_reservation s
        union all
        select p.operation_id, p.account_id, p.amount_minor, p.currency, case when p.completed_at is null then 'Active' else 'Finalized' end,
               p.accepted_at, p.accepted_at + interval '24 hours', p.completed_at, 'payment'::text, false, true,
               p.is_compact and p.source = 'account'
          from tekil.payment p) r
 where r.is_there;
grant select on tekil.balance_reservation to tekil_engine;
