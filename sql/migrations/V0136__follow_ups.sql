-- Inbox items that no other row implies: a refund that failed, and a payment that support has sent to operations.
create table tekil.follow_up (
    follow_up_id bigint generated always as identity primary key,
    kind text not null check (kind in ('failed_refund', 'referral')),
    payment_id uuid not null,
    refund_id uuid,
    opened_at timestamptz not null,
    closed_at timestamptz,
    check ((kind = 'failed_refund') = (refund_id is not null))
);
create index follow_up_open on tekil.follow_up (payment_id) where closed_at is null;
create unique index follow_up_refund on tekil.follow_up (refund_id);
create unique index follow_up_referral on tekil.follow_up (payment_id) where kind = 'referral' and closed_at is null;
comment on column tekil.follow_up.closed_at is 'When the refund was repeated, or an operator dismissed the item.';

alter table tekil.desk_take
    drop constraint desk_take_kind_check,
    add constraint desk_take_kind_check check (kind in (
        'payment', 'refund', 'withdrawal', 'dispute', 'case', 'request', 'payout', 'file', 'suggestion', 'message',
        'failed_refund', 'referral')) not valid;
