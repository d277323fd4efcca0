-- Whether the provider reported the end of a hold while its capture was open. If that capture fails, the payment is Canceled.
create or replace function tekil.hold_has_ended(id uuid) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.judged_report r where r.owner_id = id and r.state = 'Capturing' and r.report in ('declined', 'lapsed', 'other_lapsed'));
end
$$;
revoke all on function tekil.hold_has_ended from public;
grant execute on function tekil.hold_has_ended to tekil_engine;
