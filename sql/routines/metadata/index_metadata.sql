-- Keeps tekil.metadata_pair equal to the metadata column of a table. The argument is the kind of its rows.
create or replace function tekil.index_metadata() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    row_id uuid;
begin
    case tg_argv[0]
        when 'payment' then row_id := new.operation_id;
        when 'refund' then row_id := new.refund_id;
        when 'transfer' then row_id := new.transfer_id;
        when 'withdrawal' then row_id := new.withdrawal_id;
    end case;
    if tg_op = 'UPDATE' then
        delete from tekil.metadata_pair m using json_each_text(old.metadata::json) e
         where (m.value, m.name, m.merchant_id, m.kind, m.created_at, m.id) = (e.value, e.key, old.merchant_id, tg_argv[0], old.created_at, row_id);
    end if;
    insert into tekil.metadata_pair (value, name, merchant_id, kind, created_at, id)
    select e.value, e.key, new.merchant_id, tg_argv[0], new.created_at, row_id from json_each_text(new.metadata::json) e;
    return null;
end
$$;
revoke all on function tekil.index_metadata from public;
