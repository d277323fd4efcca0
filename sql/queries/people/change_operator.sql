-- Changes an operator, by the name of the login: disable, enable or another role. See tekil.change_operator.
select tekil.change_operator((select max(o.operator_id) from tekil.operator o where o.login = $1), $2, $3)
