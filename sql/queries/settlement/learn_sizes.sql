-- Analyzes the tables that a large import fills. See tekil.learn_sizes.
select tekil.learn_sizes()
