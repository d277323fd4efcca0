-- needs: metrics/add_histograms
-- The sum of many histograms.
create or replace aggregate tekil.merge_histograms(bigint[]) (sfunc = tekil.add_histograms, stype = bigint[]);
revoke all on function tekil.merge_histograms(bigint[]) from public;
