-- How many withdrawals are Unknown.
select count(*) from console.unknown_withdrawal
