"""Only type-checked: mistakes that the Python client's types must refuse. mypy --strict fails on a needless ignore."""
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
