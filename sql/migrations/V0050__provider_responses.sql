-- Unknown payments and refunds whose stored responses an engine has yet to classify again.
create table tekil.reevaluation (
    operation_id uuid primary key, -- a payment's or a refund's
    due_at       timestamptz not null default clock_timestamp()
);
create index reevaluation_due on tekil.reevaluation (due_at);
grant select, insert, update, delete on tekil.reevaluation to tekil_engine;

insert into tekil.reevaluation (operation_id)
select r.operation_id from tekil.idempotency_record r
 where r.status = 'Unknown' and exists (select from tekil.provider_attempt a where a.operation_id = r.operation_id and a.state = 'answered')
 union
select r.refund_id from tekil.refund r
 where r.status = 'Unknown' and exists (select from tekil.refund_attempt a where a.refund_id = r.refund_id and a.state = 'answered');

-- A provider's other ids for the charge that Tekil knows by `reference`: Stripe's charge id, iyzico's transaction ids.
create table tekil.charge_alias (
    provider_id  bigint not null,
    alias        text not null,
    reference    text not null,
    operation_id uuid not null references tekil.payment,
    is_late      boolean not null,
    primary key (provider_id, alias)
);
comment on column tekil.charge_alias.is_late is 'Settlement lines that were imported before it was known have yet to be matched by it.';
create index charge_alias_payment on tekil.charge_alias (operation_id);
create index charge_alias_reference on tekil.charge_alias (provider_id, reference);
create index charge_alias_late on tekil.charge_alias (provider_id) where is_late;
grant select, insert on tekil.charge_alias to tekil_engine;

-- Earlier releases stored Stripe's responses without the charge id, so an inquiry fetches it, five a second. Payments
-- older than the usual dispute periods are left out, unless they have an open case.
alter table tekil.late_inquiry add column for_aliases boolean not null default false;
insert into tekil.late_inquiry (operation_id, provider_id, due_at, for_aliases)
select p.operation_id, p.provider_id, now() + interval '0.2 seconds' * row_number() over (order by p.created_at desc), true
  from tekil.payment p join tekil.provider v on v.provider_id = p.provider_id and v.kind = 'stripe'
 where p.status in ('Completed', 'Failed') and p.provider_reference like 'pi\_%'
   and (p.status = 'Completed' and p.created_at > now() - interval '180 days'
        or exists (select from tekil.reconciliation_case c
                    where c.operation_id = p.operation_id and (c.state = 'open' or c.kind = 'late_capture')))
on conflict (operation_id) do update set for_aliases = true;
