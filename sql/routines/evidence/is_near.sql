-- Whether a settlement line's time fits an operation's. A customer may pay on a page, and a bank may book a refund or withdrawal, days after
-- the request.
create or replace function tekil.is_near(event_at timestamptz, operation text, sent_at timestamptz) returns boolean
    language sql stable parallel safe
    return event_at between sent_at - interval '1 day' and sent_at + case when operation in ('payment', 'capture') then interval '1 day' else '8 days' end;
revoke all on function tekil.is_near from public;
