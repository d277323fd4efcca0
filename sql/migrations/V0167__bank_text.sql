-- Matches payouts whose deposits have no reference, by the text that marks a provider's deposits.
alter table tekil.provider add column bank_text text;
comment on column tekil.provider.bank_text is 'The words that mark its deposits on bank statements.';

create table tekil.marked_deposit (
    line_id   bigint not null references tekil.deposit_all on delete cascade,
    bank_text text not null,
    primary key (line_id, bank_text)
);
comment on table tekil.marked_deposit is 'The providers'' bank texts that a deposit had when it was imported.';

insert into tekil.settlement_rule (rule, meaning)
values ('R14', 'the deposit has the provider''s bank text, and the payout''s amount and day');
