-- Ends a file's matching. See tekil.match_settlement.
select what, name, times from tekil.match_settlement($1, $2::text::tstzmultirange)
