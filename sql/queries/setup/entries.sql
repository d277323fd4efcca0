-- The merchants, providers, webhooks, operators or limits, each as a JSON object.
select e.settings::text from tekil.setup_entry e where e.noun = $1 order by e.id collate "C"
