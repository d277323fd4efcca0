-- needs: console/version
-- The kinds of provider that setup offers, with what each implies.
create view console.provider_kind as
select k.kind, k.title, k.funds, k.capability, k.default_url, k.timeout_ms, k.needs_secret from tekil.provider_kind k;
grant select on console.provider_kind to tekil_support, tekil_auditor, tekil_admin;
