"""Only type-checked: a program for the client of release 0.4, which every later client must accept."""
import tekil
from tekil.bodies import (CaptureRequest, FullRefundRequest, Json, PaymentRequest, RefundRequest, TransferRequest,
                          WalletRequest, WithdrawalRequest)

NAMES = CaptureRequest, FullRefundRequest, RefundRequest, TransferRequest, WalletRequest, WithdrawalRequest


def record(result: tekil.Succeeded) -> str:
    return str(result.data["operationId"])


def pay(client: tekil.Tekil, stored: Json) -> tekil.Result:
    request: PaymentRequest = {"invoiceId": 7, "amount": "1.00", "currency": "TRY"}
    result: tekil.PaymentResult = client.pay("key", request)
    match result:
        case tekil.Succeeded(): record(result)
        case tekil.Conflict(existing): print(existing["refundedAmount"], tekil.status_of(existing))
        case tekil.Rejected(problem): print(problem["detail"], problem["requestId"])
    for event in client.events():
        if event["type"].startswith("payment."):
            print(event["id"], event["cursor"], event["data"]["invoiceId"], tekil.status_of(stored))
    if found := client.find("key"):
        print(found["data"]["status"], client.get("/accounts/1")["available"])
    return client.cancel("key", "id")
