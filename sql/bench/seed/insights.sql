-- Counts the seeded payments for Insights, as an engine's job would. The first steps only establish its horizon.
do $$
begin
    while tekil.roll_up_insights(50000) or (select s.counted_from is null from tekil.insight_progress s) loop
        commit;
    end loop;
end
$$
