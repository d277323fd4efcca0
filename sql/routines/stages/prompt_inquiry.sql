-- Puts a staged payment first in line for a status inquiry, because something may have happened at its provider.
create or replace function tekil.prompt_inquiry(id uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.staged_payment s
       set inquiry_at = least(s.inquiry_at, clock_timestamp()), is_prompted = true,
           inquiries = case s.reached when 'AwaitingCustomer' then s.inquiries else 0 end
      from tekil.provider v
     where s.payment_id = id and s.reached <> 'Completed' and v.provider_id = s.provider_id and v.can_inquiry and v.kind <> 'internal';
end
$$;
revoke all on function tekil.prompt_inquiry from public;
grant execute on function tekil.prompt_inquiry to tekil_engine;
