"""Only type-checked: mistakes that the Python client's types must refuse. mypy --strict fails on a needless ignore."""
from decimal import Decimal

import tekil


def results(client: tekil.Tekil) -> tekil.Pending | tekil.Rejected | tekil.Conflict | None:
    result = client.refund("key", "id", {"amount": "1.00"})
    print(result.ok)  # type: ignore[union-attr]
    if not isinstance(result, tekil.Succeeded):
        print(result.data)  # type: ignore[union-attr]
    return None if isinstance(result, (tekil.Succeeded, tekil.Failed)) else result


def requests(client: tekil.Tekil) -> None:
    client.open_wallet(request={"currency": "TRY"})  # type: ignore[call-arg]
    client.pay("key", {"invoiceId": 1, "amount": 0.1, "currency": "TRY"})  # type: ignore[typeddict-item]
    client.refund("key", "id", {})  # type: ignore[typeddict-item]
    client.refund("key", "id", {"amount": Decimal("1.00")})


def precision(client: tekil.Tekil) -> str | None:
    match client.pay("key", {"invoiceId": "1", "amount": Decimal("1.00"), "currency": "TRY"}):
        case tekil.Succeeded(payment):
            print(payment["operationID"])  # type: ignore[typeddict-item]
            print(payment["refundId"])  # type: ignore[typeddict-item]
            print(payment["status"] == "completed")  # type: ignore[comparison-overlap]
            return payment["providerReference"]
        case tekil.Conflict(existing):
            print(existing["operationID"])  # type: ignore[typeddict-item]
    for refund in client.list("/refunds"):
        print(refund["invoiceId"])  # type: ignore[typeddict-item]
    print(tekil.verify_webhook("", {}, b"")["type"] == "payment.succeeded")  # type: ignore[comparison-overlap]
    return None


async def asynchronous(client: tekil.AsyncTekil) -> str | None:
    async for payment in client.list("/payments"):
        print(payment["refundId"])  # type: ignore[typeddict-item]
    result = await client.refund_all("key", "id")
    return result.data["refundId"] if isinstance(result, tekil.Succeeded) else None
