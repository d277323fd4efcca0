-- Applies or skips one payment of a bulk request. See tekil.apply_next_item.
select tekil.apply_next_item()
