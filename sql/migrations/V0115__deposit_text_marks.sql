-- tekil.text_marks of an entry without a bank reference or a balance.
alter table tekil.deposit_all add column text_marks smallint[];
