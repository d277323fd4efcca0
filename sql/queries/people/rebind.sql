-- Binds operators to the logins of the same name. See tekil.rebind_operators.
select login from tekil.rebind_operators() login order by login collate "C"
