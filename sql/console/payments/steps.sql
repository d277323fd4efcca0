-- The steps of an authorization or a checkout, each with the payment's page and hold. No row for a plain charge.
select s.status, s.is_manual, s.is_checkout, s.saves_method, s.has_saved_method, s.is_page_cancelable,
       (s.warn_at <= statement_timestamp()) is true, s.redirect_url, s.page_expires_us, s.authorized_until_us,
       o.kind, o.status, o.amount_minor, coalesce(o.decline_code, o.failure_code)
  from console.staged_payment s join console.payment_step o on o.payment_id = s.operation_id
 where s.operation_id = :operation_id::uuid order by o.created_us
