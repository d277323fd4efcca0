-- Version 2 of the provider protocol, and the references that gateways return (sql/routines/payments/references.sql).

alter table tekil.provider add column protocol smallint not null default 1;
alter table tekil.provider add constraint provider_protocol check (protocol in (1, 2)) not valid;
comment on column tekil.provider.protocol is 'The version of the requests that a generic provider gets.';

create table tekil.bank_reference (
    reference             text collate "C" not null,
    operation_id          uuid not null,
    object_id             uuid not null,
    is_authorization_code boolean not null,
    primary key (reference, operation_id)
);
create index bank_reference_object on tekil.bank_reference (object_id);
comment on table tekil.bank_reference is
    'An authorization code or a further reference that a gateway returned. It may recur in other operations.';
comment on column tekil.bank_reference.object_id is 'The payment, refund or withdrawal that the operation belongs to.';
grant select, insert on tekil.bank_reference to tekil_engine;
