-- A provider's health, and its usual response time in milliseconds.
select h.health, h.usual_ms::bigint from console.provider_health h where h.provider = :name
