-- Records that the provider reported an operation as pending. See tekil.keep_reports.
select tekil.keep_reports(array[$1::uuid], array['pending'], array[$2::text])
