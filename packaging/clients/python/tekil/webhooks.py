"""Verification of webhooks in the Standard Webhooks format."""
import base64
import hmac
import json
import re
import time
from collections.abc import Iterable
from typing import Protocol, cast

from .bodies import Event

TOLERANCE_SECONDS = 300


class Headers(Protocol):
    def items(self) -> Iterable[tuple[str, str]]: ...


class InvalidWebhook(Exception):
    """The request is not from Tekil, or is too old. Respond with 400."""


def verify_webhook(secret: str, headers: Headers, raw_body: bytes) -> Event:
    """Returns the event with its "id". Delivery is at least once, so skip an id that you have handled."""
    if not isinstance(raw_body, (bytes, bytearray, memoryview)):
        raise TypeError(f"Pass the raw body as bytes, not {type(raw_body).__name__}: the signature covers those bytes")
    if not re.fullmatch(r"whsec_[A-Za-z0-9+/]{4,}={0,2}", secret):
        raise ValueError("a webhook secret is whsec_ followed by Base64")
    values = {name.lower(): str(value) for name, value in headers.items()}
    event_id, timestamp, signatures = (values.get(f"webhook-{name}", "") for name in ("id", "timestamp", "signature"))
    if not re.fullmatch(r"[0-9]{1,12}", timestamp) or abs(time.time() - int(timestamp)) > TOLERANCE_SECONDS:
        raise InvalidWebhook("the timestamp is missing, or more than five minutes off")
    signed = f"{event_id}.{timestamp}.".encode(errors="replace") + raw_body
    expected = b"v1," + base64.b64encode(hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), signed, "sha256"))
    if not any(hmac.compare_digest(expected, signature) for signature in signatures.encode(errors="replace").split()):
        raise InvalidWebhook("no signature matches. Pass the raw body, and check the secret")
    return cast(Event, {**json.loads(bytes(raw_body)), "id": event_id})
