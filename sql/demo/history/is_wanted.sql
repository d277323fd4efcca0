-- Whether the workspace may get a history: it has no payment, no checked balance and no running engine.
select not exists (select from tekil.idempotency_record) and not exists (select from tekil.payment)
       and not exists (select from tekil.account_checkpoint)
       and not exists (select from tekil.engine_instance e
                        where e.ended_at is null and e.heartbeat_at > clock_timestamp() - interval '5 seconds')
