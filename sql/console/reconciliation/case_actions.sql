-- What can be done about a case, the next step first.
select console.case_actions(:case_id::bigint)::text
