-- Makes lines evidence that an earlier file listed beside an unread column, because this file lists them without one. A held file
-- confirms nothing. It runs as the owner: an engine changes no lines.
create or replace function tekil.confirm_lines(file_id bigint, line_ids bigint[]) returns void
    language sql security definer
    set search_path = pg_catalog
as $$
    with confirmed as (
        update tekil.settlement_line l set unread_column = null
         where l.line_id = any (line_ids)
           and (select f.consequences <> 'held' from tekil.settlement_file f where f.file_id = confirm_lines.file_id)
        returning l.line_id, l.file_id)
    update tekil.settlement_consequence c set next_at = clock_timestamp()
     where c.consequence_id in (select x.consequence_id from tekil.settlement_consequence x join confirmed l using (file_id, line_id)
                                 where x.state = 'pending' for update of x skip locked)
$$;
revoke all on function tekil.confirm_lines(bigint, bigint[]) from public;
grant execute on function tekil.confirm_lines(bigint, bigint[]) to tekil_engine;
