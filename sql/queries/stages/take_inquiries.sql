-- See tekil.take_inquiries.
select * from tekil.take_inquiries($1::bigint[])
