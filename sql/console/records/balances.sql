-- The money on an operation's account before, during and after its reservation.
select b.moment, b.available_minor, b.reserved_minor from console.balances_around(:operation_id::uuid) b order by b.place
