-- Withdraws held files ($2) that overlap this one ($1). See tekil.give_way.
select what, name, times from tekil.give_way($1, $2::bigint[])
