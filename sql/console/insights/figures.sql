-- The figures of several periods, which are counted from 0 here. See console.insights.
select f.slot - 1, f.subject, f.currency, f.exponent, f.volume_minor, f.refunded_minor, f.payments, f.completed, f.failed, f.unknown,
       f.refunded, f.disputed, f.checkouts_ended, f.checkouts_completed, f.responses, f.slow_responses, f.response_ms
  from console.insights(:froms::bigint[], :untils::bigint[], coalesce(:breakdown::text, ''),
           coalesce(:merchant::text, ''), coalesce(:provider::text, ''), coalesce(:currency::text, '')) f
 order by f.slot, f.subject, f.currency
