-- Summarizes the payments for the console's filters, as an engine's job would. It needs the horizon of Insights.
do $$
begin
    while tekil.summarize_payments() loop
        commit;
    end loop;
end
$$
