-- Filter fragments that many lists have. A statement takes them with the line "--@ shared ALIAS", and its own fragments
-- take precedence. {{name}} stands for ALIAS.name, unless that line renames it: "--@ shared d reference=d.invoice_id".
--@ where kind
   and {{kind}} = :kind
--@ where assignee
   and case :assignee::text when 'me' then {{assignee}} = session_user when 'nobody' then {{assignee}} is null
                            else {{assignee}} = :assignee end
--@ where invoice
   and {{reference}} = :invoice
--@ where invoice_prefix
   and {{reference}} like :invoice_prefix
--@ where key
   and {{idempotency_key}} = :key
--@ where key_prefix
   and {{idempotency_key}} like :key_prefix
--@ where merchant
   and {{merchant}} = :merchant
--@ where provider
   and {{provider}} = :provider
--@ where currency
   and {{currency}} = :currency
--@ where amount_over
   and {{amount_minor}} > :amount_over::numeric * 10::numeric ^ {{exponent}}
--@ where amount_from
   and {{amount_minor}} >= :amount_from::numeric * 10::numeric ^ {{exponent}}
--@ where amount_under
   and {{amount_minor}} < :amount_under::numeric * 10::numeric ^ {{exponent}}
--@ where amount_to
   and {{amount_minor}} <= :amount_to::numeric * 10::numeric ^ {{exponent}}
--@ where amount
   and {{amount_minor}} = :amount::numeric * 10::numeric ^ {{exponent}}
--@ where created
   and {{opened_at}} >= timestamptz 'epoch' + interval '1 microsecond' * :created_from::bigint
   and {{opened_at}} < timestamptz 'epoch' + interval '1 microsecond' * :created_before::bigint
