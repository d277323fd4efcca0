-- Whether a settlement file or a bank statement has ever been imported.
select exists (select from console.settlement_file)
