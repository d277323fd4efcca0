-- Whether a line tells this refund: one that names it, or one of its payment and money that names none yet. What a held file tells
-- counts for that file only.
create or replace function tekil.is_refund_told(refund tekil.refund, with_file bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
    select exists (
        select from tekil.settlement_line l
         where l.payment_id = (refund).operation_id and l.kind in ('refund', 'void')
           and (l.refund_id = (refund).refund_id
                or l.refund_id is null and l.kind = 'refund' and l.currency = (refund).currency and abs(l.amount_minor) = (refund).amount_minor)
           and (l.file_id = with_file
                or (select f.consequences from tekil.settlement_file f where f.file_id = l.file_id) <> 'held'))
$$;
revoke all on function tekil.is_refund_told(tekil.refund, bigint) from public;
grant execute on function tekil.is_refund_told(tekil.refund, bigint) to tekil_engine;
