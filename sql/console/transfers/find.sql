-- What a search finds. The list is read only for these, because planning it takes longer than the search.
select f.movement_id::text, f.found_by from console.find_movements(:word, :prefix, nullif(:metadata_name, ''), :metadata) f
