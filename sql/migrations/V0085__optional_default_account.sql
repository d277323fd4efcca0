-- A merchant needs no default account, and earlier grants of another merchant's account get a review.
alter table tekil.merchant alter column default_account_id drop not null;

create table tekil.doubtful_grant (
    merchant_id bigint not null,
    account_id  bigint not null,
    found_at    timestamptz not null default clock_timestamp(),
    primary key (merchant_id, account_id),
    foreign key (merchant_id, account_id) references tekil.merchant_account on delete cascade
);
comment on table tekil.doubtful_grant is 'Grants of another merchant''s account from before that needed an override, until they are confirmed or revoked.';

insert into tekil.alarm_kind values ('doubtful_grant', 'a merchant can debit another merchant''s account');
