-- What the attempts under way had sent to the provider, for its books.
select a.operation_id, a.request_body from tekil.attempt_request a where a.state = 'open' order by a.operation_id
