-- needs: stages/stage_move
-- Stores what providers have confirmed about staged payments, and schedules their deadlines and inquiries. If a charge may still
-- appear after an unpaid end, the provider is asked a few more times.
create or replace function tekil.confirm_stages(moves tekil.stage_move[], moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with changed as (
        update tekil.staged_payment s
           set reached = coalesce(m.reaches, s.reached), doubt = case when not k.is_decided then coalesce(m.doubt, s.doubt) end,
               redirect_url = case when m.reaches is null then s.redirect_url else m.redirect_url end,
               page_expires_at = case m.reaches when 'AwaitingCustomer' then m.until else s.page_expires_at end,
               authorized_until = case m.reaches when 'Authorized' then m.until else s.authorized_until end,
               overdue_at = case when k.is_decided then m.until when m.reaches is null then s.overdue_at end,
               warn_at = case when k.is_decided or m.doubt like '%overdue' then m.warn_at else s.warn_at end,
               saved_method = case when m.reaches in ('Failed', 'Canceled') then null else coalesce(m.saved_method, s.saved_method) end,
               is_prompted = s.is_prompted and not k.is_decided,
               inquiries = case when m.reaches in ('Completed', 'Failed', 'Canceled') then 1 else s.inquiries end,
               inquiry_at = case when m.reaches is null then s.inquiry_at
                   when m.reaches = 'AwaitingCustomer' then least(s.inquiry_at, moment + interval '5 seconds')
                   when m.reaches in ('Failed', 'Canceled') and (s.page_expires_at is not null or m.failure_code in ('not_charged', 'not_sent'))
                    and (select v.can_inquiry and v.kind <> 'internal' from tekil.provider v where v.provider_id = s.provider_id)
                   then moment + interval '10 seconds' end
          from unnest(moves) m cross join lateral (select (m.reaches <> 'AwaitingCustomer') is true as is_decided) k
         where s.payment_id = m.payment_id and num_nonnulls(m.reaches, m.doubt, m.saved_method) > 0
        returning s.provider_id, m.*)
    insert into tekil.prepared_charge (provider_id, reference, operation_id)
    select c.provider_id, c.reference, c.payment_id from changed c where c.reaches = 'AwaitingCustomer' and c.reference is not null
    on conflict do nothing;
end
$$;
revoke all on function tekil.confirm_stages from public;
grant execute on function tekil.confirm_stages to tekil_engine;
