-- Lets the period report read closed days from stored sums (sql/routines/books/report_sums.sql).

create table tekil.day_figure (
    account_id   bigint not null,
    day          date not null,
    figure       text not null,
    entries      bigint not null,
    amount_minor numeric not null,
    first_at     timestamptz not null,
    last_at      timestamptz not null,
    primary key (account_id, day, figure)
);
comment on table tekil.day_figure is
    'A closed day''s entries of a clearing or collection account, by figure of the period report. Credits are positive.';

create table tekil.day_transit (
    day          date not null,
    payout_id    uuid not null,
    provider_id  bigint not null,
    merchant_id  bigint,
    reference    text,
    sent_on      date not null,
    pays_on      date not null,
    amount_minor bigint not null,
    currency     text not null,
    primary key (day, payout_id)
);
comment on table tekil.day_transit is 'The payouts that were in transit at the end of a closed day.';
create trigger append_only before delete or update or truncate on tekil.day_transit
    for each statement execute function tekil.refuse_change();

create table tekil.figure_progress (
    only_row     boolean primary key default true check (only_row),
    summed_day   date not null default '-infinity',
    account_id   bigint not null default 0,
    summed_until timestamptz
);
comment on column tekil.figure_progress.summed_day is
    'The closed days up to this one are complete in day_figure and day_transit.';
comment on column tekil.figure_progress.account_id is
    'The account of the next day that is being summed, and has been up to summed_until.';
insert into tekil.figure_progress default values;
