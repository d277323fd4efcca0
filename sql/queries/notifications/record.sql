-- Records the result of a message. See tekil.record_notification.
select tekil.record_notification($1::bigint, $2::bigint, $3::bigint, $4::boolean, $5::text,
                                 make_interval(secs => least($6::bigint, 86400)), clock_timestamp())
