-- needs: console/version
-- The page and the hold of each payment that asked for a checkout or a manual capture. A saved card's token is never shown.
create view console.staged_payment as
select s.payment_id as operation_id, p.stage as status, s.is_manual, s.return_url is not null as is_checkout, s.saves_method,
       s.saved_method is not null as has_saved_method, k.cancels_pages or s.last_decline_code is not null as is_page_cancelable,
       s.redirect_url, s.warn_at,
       (extract(epoch from s.page_expires_at) * 1000000)::bigint as page_expires_us,
       (extract(epoch from s.authorized_until) * 1000000)::bigint as authorized_until_us, s.last_decline_code, s.instalments
  from tekil.staged_payment s
  left join tekil.payment p on p.operation_id = s.payment_id
  left join tekil.provider v on v.provider_id = s.provider_id
  left join tekil.provider_kind k on k.kind = v.kind;
grant select on console.staged_payment to tekil_support, tekil_auditor, tekil_admin;
