-- A pgbench script: 200 payments in two transactions, on the tables of batched_schema.sql.
\set base random(1, 1000000000000)
SELECT batched.accept(200, :base);
SELECT batched.finish();
