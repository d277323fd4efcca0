-- A change of a staged payment, for tekil.move_stages; a null member changes nothing. `reaches` is what the provider has confirmed, and
-- `until` the end of that page or hold. is_explained is unused.
do $$
begin
    if to_regtype('tekil.stage_move') is null then
        create type tekil.stage_move as (payment_id uuid, cause text, reaches text, reference text, charged_minor bigint,
            decline_code text, failure_code text, until timestamptz, warn_at timestamptz, redirect_url text, saved_method text, doubt text,
            is_explained boolean);
    end if;
end
$$;
