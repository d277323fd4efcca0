-- needs: ledger/effect_preview
-- The entries of an extra charge's refund, for previews. They follow the first `after_line` lines of an effect.
create or replace function tekil.extra_refund_entries(amount_minor bigint, currency text, after_line int) returns tekil.effect_preview[]
    language sql immutable
    set search_path = pg_catalog
as $$
    select array[row (null, 'entry', after_line + 1, null, -amount_minor, currency, null, '{"purpose":"suspense"}')::tekil.effect_preview,
                 row (null, 'entry', after_line + 2, null, amount_minor, currency, null, '{"purpose":"clearing"}')::tekil.effect_preview]
$$;
revoke all on function tekil.extra_refund_entries(bigint, text, int) from public;
