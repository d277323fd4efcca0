-- A void reverses each kind of posting apart, so that a voided fee lowers the fees of reports and journals.
create table tekil.void_reversal (
    transaction_id uuid primary key,
    kind           text not null
);
comment on table tekil.void_reversal is 'The kind of posting that a void transaction reverses. Earlier voids have no row.';
create trigger append_only before update or delete or truncate on tekil.void_reversal
    for each statement execute function tekil.refuse_change();
