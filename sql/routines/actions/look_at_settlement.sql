-- needs: settlement/consequences/judge_lines settlement/consequences/judge_absences
-- What releasing a held settlement file would do: every payment, refund and withdrawal that it would end, their totals, and the cases it
-- would open; of payouts and bank accounts, what would be looked for and where. The amount that limits are held to is the largest total of
-- one currency that is ended.
create or replace function tekil.look_at_settlement(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    file tekil.settlement_file;
    held bigint[];
begin
    select * into file from tekil.settlement_file f where f.file_id::text = look_at_settlement.object_id;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := file.file_id::text;
    look.object_version := file.version;
    look.facts := jsonb_build_object('file', file.name, 'state', file.state, 'consequences', file.consequences);
    look.code := case when file.state <> 'imported' or file.consequences <> 'held' then 'object_state' end;
    if look.code is not null then
        return look;
    end if;
    held := array(select c.consequence_id from tekil.settlement_consequence c
                   where c.file_id = file.file_id and c.state = 'held' order by c.consequence_id);
    with judged as (
        select distinct coalesce(j.refund_id, j.subject) as id, case j.verdict when 'ask' then 'not_charged' else j.verdict end as verdict,
               j.payment_id, j.refund_id, w.withdrawal_id,
               abs(coalesce(r.amount_minor, p.amount_minor, w.amount_minor)) as amount_minor, coalesce(p.currency, w.currency) as currency
          from (select l.* from tekil.judge_lines(held) l union all select a.* from tekil.judge_absences(held) a) j
          left join tekil.payment p on p.operation_id = j.payment_id
          left join tekil.refund r on r.refund_id = j.refund_id
          left join tekil.withdrawal w on w.withdrawal_id = j.subject
         where j.verdict <> 'settled'),
    ends as (select * from judged j where j.verdict in ('charged', 'refunded', 'not_charged', 'withdrawn', 'returned', 'wait')),
    totals as (select e.verdict, e.currency, count(*) as times, sum(e.amount_minor) as total from ends e group by e.verdict, e.currency)
    select jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
               'profile', file.profile, 'profileVersion', file.profile_version,
               'before', jsonb_build_object('consequences', 'held'), 'after', jsonb_build_object('consequences', 'released'),
               'counts', jsonb_build_object('read', file.read_count, 'inserted', file.inserted_count, 'known', file.known_count,
                   'skipped', file.skipped_count, 'rejected', file.rejected_count),
               'totals', (select coalesce(jsonb_agg(jsonb_build_object('verdict', t.verdict, 'currency', t.currency, 'count', t.times,
                              'amountMinor', t.total) order by t.verdict, t.currency), '[]') from totals t),
               'ends', (select coalesce(jsonb_agg(jsonb_strip_nulls(jsonb_build_object('operationId', e.payment_id, 'refundId', e.refund_id,
                            'withdrawalId', e.withdrawal_id, 'verdict', e.verdict, 'amountMinor', e.amount_minor, 'currency', e.currency)) order by e.id, e.verdict), '[]') from ends e),
               'payouts', (select coalesce(jsonb_agg(jsonb_build_object('currency', s.currency, 'count', s.times, 'amountMinor', s.total)
                                                         order by s.currency), '[]')
                             from (select p.currency, count(*) as times, sum(p.amount_minor) as total
                                     from tekil.payout p where p.file_id = file.file_id group by p.currency) s),
               'deposits', (select coalesce(jsonb_agg(jsonb_build_object('currency', s.currency, 'count', s.times, 'amountMinor', s.total)
                                                          order by s.currency), '[]')
                              from (select d.currency, count(*) as times, sum(d.amount_minor) as total
                                      from tekil.deposit d where d.file_id = file.file_id and d.amount_minor > 0 group by d.currency) s),
               'cases', (select coalesce(jsonb_object_agg(k.verdict, k.times), '{}')
                           from (select j.verdict, count(*) as times from judged j
                                  where j.verdict not in ('charged', 'refunded', 'not_charged', 'withdrawn', 'returned', 'wait') group by j.verdict) k)),
           (select sum(t.total) from totals t join tekil.currency u on u.code = t.currency
             group by t.currency, u.exponent order by sum(t.total) / 10::numeric ^ u.exponent desc, t.currency limit 1),
           (select t.currency from totals t join tekil.currency u on u.code = t.currency
             group by t.currency, u.exponent order by sum(t.total) / 10::numeric ^ u.exponent desc, t.currency limit 1)
      into look.effect, look.amount_minor, look.currency;
    look.warnings := case when file.proof = 'unproved' then '["unproved"]' else '[]' end::jsonb;
    return look;
end
$$;
revoke all on function tekil.look_at_settlement(text) from public;
