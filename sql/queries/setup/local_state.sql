-- Whether the database has no operator yet, whether a provider uses the simulated bank, and whether the last relay
-- published to RabbitMQ.
select not exists (select from tekil.operator), exists (select from tekil.provider v where v.simulated),
       (select i.broker = 'amqp' from tekil.engine_instance i where 'relay' = any (i.roles)
         order by i.started_at desc limit 1) is true
