-- What a step of an import came to, for whoever counts: "line" inserted 9990, "match" R3 9980, "consequence" charged 4.
do $$
begin
    if to_regtype('tekil.settlement_count') is null then
        create type tekil.settlement_count as (what text, name text, times bigint);
    end if;
end
$$;
