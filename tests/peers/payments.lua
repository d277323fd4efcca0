-- The wrk script: each request pays a new invoice under a new idempotency key, from the next payer's account.
-- Arguments: API key, last invoice number used, first account, number of accounts.
local invoice, first_account, accounts
local body = '{"invoiceId":%d,"amount":10.00,"currency":"TRY","accountId":%d}'

function init(args)
  wrk.method = "POST"
  wrk.headers["Content-Type"] = "application/json"
  wrk.headers["Authorization"] = "Bearer " .. args[1]
  invoice, first_account, accounts = tonumber(args[2]), tonumber(args[3]), tonumber(args[4])
end

function request()
  invoice = invoice + 1
  wrk.headers["Idempotency-Key"] = string.format("order-%d", invoice)
  return wrk.format(nil, "/payments", nil, string.format(body, invoice, first_account + invoice % accounts))
end

-- The last line of wrk's output. Latencies are in microseconds.
function done(summary, latency)
  print(string.format('{"responses":%d,"refused":%d,"p50":%d,"p99":%d}',
    summary.requests, summary.errors.status, latency:percentile(50), latency:percentile(99)))
end
