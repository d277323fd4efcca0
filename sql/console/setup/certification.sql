-- A provider's last certification; no row if there was none.
select c.result, c.ended_us, c.passed::text, c.failed::text, c.not_checked::text, c.failed_checks
  from console.provider_certification c where c.provider = :name
