-- What an identifier leads to, the best match first.
select s.found::text, s.found_by from console.search(:word, :prefix, :ending, nullif(:metadata_name, ''), :metadata) s
