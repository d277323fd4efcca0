-- Settlement errors as a code with arguments, which the console translates. Earlier rows have only their English text.

alter table tekil.settlement_file add column reason jsonb;
alter table tekil.settlement_reject add column reason jsonb;
alter table tekil.settlement_job add column reason jsonb;
alter table tekil.settlement_profile add column reason jsonb;
comment on column tekil.settlement_file.reason is 'The column why of a quarantined file, as {code, args}.';
comment on column tekil.settlement_reject.reason is 'The column why, as {code, args}.';
comment on column tekil.settlement_job.reason is 'The column problem, as {code, args}. Null if it has no code.';
comment on column tekil.settlement_profile.reason is 'The column problem, as {code, args}.';

grant update (reason) on tekil.settlement_profile to tekil_engine;
