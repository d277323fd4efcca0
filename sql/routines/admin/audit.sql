-- The audit log is a hash chain, which engines number and seal.

-- Numbers and chains at most so many rows of the audit log that wait for a seal, for the seal that the same transaction
-- writes; one row about them. None where nothing waits, or where another sealer is at it: nobody waits for it.
create or replace function tekil.number_audit(most int)
    returns table (first_number bigint, last_number bigint, previous_hash text, head text, sealed_at text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    entry tekil.audit_log;
    taken bigint[];
    numbers bigint[] = '{}';
    hashes bytea[] = '{}';
    latest bigint;
    before bytea;
    hash bytea;
begin
    perform from tekil.audit_turn for no key update skip locked;
    if not found then
        return;
    end if;
    with given as (
        delete from tekil.audit_unsealed u
         where u.entry_id in (select w.entry_id from tekil.audit_unsealed w order by w.entry_id limit most)
        returning u.entry_id)
    select array_agg(g.entry_id order by g.entry_id) into taken from given g;
    if taken is null then
        return;
    end if;
    select c.number, c.hash into latest, before from tekil.audit_chain c order by c.number desc limit 1;
    latest := coalesce(latest, 0);
    before := coalesce(before, decode(repeat('00', 32), 'hex'));
    hash := before;
    for entry in
        select l.* from unnest(taken) as t (entry_id) join tekil.audit_log l on l.entry_id = t.entry_id order by l.entry_id
    loop
        latest := latest + 1;
        hash := sha256(hash || tekil.audit_bytes(latest, entry));
        numbers := numbers || latest;
        hashes := hashes || hash;
    end loop;
    insert into tekil.audit_chain (number, entry_id, hash)
    select * from unnest(numbers, taken, hashes);
    return query select numbers[1], latest, encode(before, 'hex'), encode(hash, 'hex'),
                        tekil.utc_text(clock_timestamp());
end
$$;
grant execute on function tekil.number_audit(int) to tekil_engine;

-- Every row of the audit log is numbered, as it was when it was chained, or waits for its seal; numbers have no gap; seals
-- cover all of them. A row names what does not hold. Signatures and a cut end are core/admin/audit's: the key is not in here.
create or replace function tekil.verify_audit() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    with chain as materialized (
        select c.number, c.entry_id, c.hash, lag(c.number, 1, 0::bigint) over numbers as before,
               lag(c.hash, 1, decode(repeat('00', 32), 'hex')) over numbers as previous
          from tekil.audit_chain c window numbers as (order by c.number)),
    seal as materialized (
        select s.*, lag(s.last_number, 1, 0::bigint) over (order by s.last_number) as before from tekil.audit_seal s)
    select 'entry ' || c.number, 'is gone' from chain c
     where not exists (select from tekil.audit_log l where l.entry_id = c.entry_id)
    union all
    select 'entry ' || c.number, 'is not what was chained' from chain c join tekil.audit_log l on l.entry_id = c.entry_id
     where c.hash <> sha256(c.previous || tekil.audit_bytes(c.number, l))
    union all
    select 'entry ' || c.number, 'comes after entry ' || c.before from chain c where c.number <> c.before + 1
    union all
    select 'entry ' || c.number, 'has a number and no seal' from chain c
     where c.number > coalesce((select max(s.last_number) from tekil.audit_seal s), 0)
    union all
    select 'row ' || l.entry_id, 'has no number and waits for none' from tekil.audit_log l
     where not exists (select from tekil.audit_chain c where c.entry_id = l.entry_id)
       and not exists (select from tekil.audit_unsealed u where u.entry_id = l.entry_id)
    union all
    select 'row ' || u.entry_id, 'waits for a number and has one' from tekil.audit_unsealed u
     where exists (select from tekil.audit_chain c where c.entry_id = u.entry_id)
    union all
    select 'row ' || u.entry_id, 'waits for a number and is gone' from tekil.audit_unsealed u
     where not exists (select from tekil.audit_log l where l.entry_id = u.entry_id)
    union all
    select 'seal ' || s.last_number, 'begins at entry ' || s.first_number || ', the seal before it ends at ' || s.before
      from seal s where s.first_number <> s.before + 1
    union all
    select 'seal ' || s.last_number, 'has another end than entry ' || s.last_number
      from seal s left join tekil.audit_chain c on c.number = s.last_number where c.hash is distinct from s.head
    union all
    select 'seal ' || s.last_number, 'has another beginning than entry ' || s.first_number - 1
      from seal s left join chain c on c.number = s.first_number where c.previous is distinct from s.previous_hash
    union all
    select 'sealing', 'has no row in tekil.audit_turn: nothing is sealed any more'
     where not exists (select from tekil.audit_turn)
$$;
grant execute on function tekil.verify_audit() to tekil_engine;

-- What is hashed of a row of the audit log under its number: the encoding's version, then every column. core/base/audit_entry.cpp
-- has the same, and a test holds the two equal. Another encoding is another version, for rows with numbers to come.
create or replace function tekil.audit_bytes(number bigint, entry tekil.audit_log) returns bytea
    language sql stable parallel safe
    return tekil.audit_field('tekil-audit-1') || tekil.audit_field(number::text)
        || tekil.audit_field((entry).entry_id::text) || tekil.audit_field(tekil.utc_text((entry).at))
        || tekil.audit_field((entry).actor_kind) || tekil.audit_field((entry).actor_oid::text)
        || tekil.audit_field((entry).actor) || tekil.audit_field((entry).act) || tekil.audit_field((entry).subject)
        || tekil.audit_field((entry).client_action_id::text) || tekil.audit_field((entry).facts::text);
grant execute on function tekil.audit_bytes(bigint, tekil.audit_log) to tekil_engine;

-- One field of what is hashed: its length in bytes, four bytes long, and its text in UTF-8; ff ff ff ff where there is none.
create or replace function tekil.audit_field(value text) returns bytea
    language sql immutable parallel safe
    return coalesce(int4send(octet_length(convert_to(value, 'UTF8'))) || convert_to(value, 'UTF8'), '\xffffffff'::bytea);
grant execute on function tekil.audit_field(text) to tekil_engine;
