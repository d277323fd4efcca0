-- A pgbench script: the Node service's three transactions for one payment, without HTTP or a bank.
\set merchant random(1, 100)
\set account random(100, 9999)
\set invoice random(1, 1000000000000)
SELECT gen_random_uuid() AS operation, gen_random_uuid() AS key,
       gen_random_uuid() AS reservation, gen_random_uuid() AS message \gset

INSERT INTO idempotency_record (merchant_id, idempotency_key, request_hash, status, operation_id, locked_until)
VALUES (:merchant, :key, 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', 'Processing', :operation,
        now() + interval '30 s')
ON CONFLICT DO NOTHING RETURNING operation_id;

BEGIN;
INSERT INTO payment VALUES (:operation, :merchant, :invoice, 10, 'TRY', 'Pending');
UPDATE account SET balance = balance - 10, reserved = reserved + 10, updated_at = now()
WHERE account_id = :account AND balance >= 10 RETURNING balance;
INSERT INTO balance_reservation VALUES (:reservation, :operation, :account, 10, 'Active', now() + interval '5 min');
INSERT INTO outbox (message_id, operation_id, type, payload)
VALUES (:message, :operation, 'PaymentRequested', '{"amount":"10.00","currency":"TRY","invoiceId":1}');
COMMIT;

BEGIN;
UPDATE balance_reservation SET status = 'Finalized' WHERE operation_id = :operation AND status = 'Active';
UPDATE account SET reserved = reserved - 10 WHERE account_id = :account;
INSERT INTO ledger_entry (operation_id, account_id, amount) VALUES (:operation, :account, -10), (:operation, 1, 10);
UPDATE payment SET status = 'Completed' WHERE operation_id = :operation;
UPDATE outbox SET sent_at = now() WHERE message_id = :message;
UPDATE idempotency_record
SET status = 'Completed', response_status = 201, response_body = '{"status":"Completed"}', locked_until = NULL
WHERE merchant_id = :merchant AND idempotency_key = :key;
COMMIT;
