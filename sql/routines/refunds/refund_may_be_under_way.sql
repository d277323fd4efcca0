-- Whether a refund's request may still reach the provider. For "refunded", only an open attempt matters.
create or replace function tekil.refund_may_be_under_way(id uuid, not_refunded boolean) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.refund_attempt a
                    where a.refund_id = id and (a.state = 'open' or not_refunded and a.send_before > clock_timestamp()))
$$;
revoke all on function tekil.refund_may_be_under_way(uuid, boolean) from public;
grant execute on function tekil.refund_may_be_under_way(uuid, boolean) to tekil_engine;
