"""Single HTTP requests, and the pauses between them. Redirects are not followed: they would get the API key."""
import json
import random
import re
import threading
import time
from contextvars import ContextVar
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException, HTTPMessage
from urllib.parse import urlsplit

from .bodies import Json
from .connections import Connections

# AsyncTekil sets the event when a call is canceled, which ends the call's retries.
CANCELED: ContextVar[threading.Event] = ContextVar("canceled")


@dataclass(frozen=True)
class Response:
    status: int
    headers: HTTPMessage
    body: Json

    @property
    def problem(self) -> str:
        """The name of Tekil's error, such as "key-expired". Empty for any other response, such as a proxy's."""
        name = re.fullmatch(r"/problems/(.+)", str(self.body.get("type")))
        return name[1] if name and self.body.get("status") == self.status and "retry" in self.body else ""

    @property
    def is_refusal(self) -> bool:
        return bool(self.problem) and self.status < 500 and self.status not in (408, 429)


class TekilError(Exception):
    """A read failed. `response` is None if none arrived."""

    def __init__(self, cause: Response | str) -> None:
        self.response = None if isinstance(cause, str) else cause
        if isinstance(cause, Response):
            detail = f"{cause.problem}: {cause.body.get('detail')}" if cause.problem else "unexpected response"
            cause = f"{cause.status} {detail} (Request-Id: {cause.headers.get('Request-Id', 'none')})"
        super().__init__(cause)


class Backoff:
    def __init__(self, wait_seconds: float) -> None:
        self._deadline = time.monotonic() + wait_seconds
        self._pause_seconds = 0.1

    def remaining_seconds(self) -> float:
        return max(0, self._deadline - time.monotonic())

    def pause(self, response: Response | None) -> bool:
        """Sleeps until the next attempt, or returns False if there is no time for one."""
        asked = response.headers.get("Retry-After", "") if response else ""
        seconds = max(float(asked) if asked.isdecimal() else 0, self._pause_seconds * random.uniform(0.5, 1))
        if seconds >= self.remaining_seconds() or CANCELED.get(threading.Event()).wait(seconds):
            return False
        self._pause_seconds = min(2 * self._pause_seconds, 5)
        return True


class Transport:
    def __init__(self, url: str, api_key: str, timeout_seconds: float) -> None:
        if not re.fullmatch(r"https?://[^\s/?#@]+(/[^\s?#]*)?", url):
            raise ValueError("the URL must look like https://pay.example")
        if not re.fullmatch(r"[!-~]+", api_key):
            raise ValueError("the API key is empty or has an invalid character")
        self._url = urlsplit(url.rstrip("/"))
        self._connections = Connections(self._url.netloc, is_tls=self._url.scheme == "https")
        self._api_key = api_key
        self._timeout_seconds = timeout_seconds

    def close(self) -> None:
        self._connections.close()

    def get(self, path: str, member: str = "") -> Json:
        """A response without `member` counts as an error, because it is not Tekil's."""
        response = self._send("GET", path, None, {}, self._timeout_seconds)
        if response.status != 200 or not response.body or (member and response.body.get(member) is None):
            raise TekilError(response)
        return response.body

    def post(self, path: str, quoted_key: str, body: bytes, wait_seconds: int) -> Response:
        headers = {"Content-Type": "application/json", "Idempotency-Key": quoted_key, "Prefer": f"wait={wait_seconds}"}
        return self._send("POST", path, body, headers, wait_seconds + self._timeout_seconds)

    def _send(self, method: str, path: str, body: bytes | None, headers: dict[str, str], seconds: float) -> Response:
        if not path.startswith("/"):
            raise TekilError(f"{path!r} is not a path")
        try:
            if kept := self._connections.take_kept(seconds):
                try:
                    return self._exchange(kept, method, path, body, headers)
                except (OSError, HTTPException) as error:
                    # A write may have arrived before the connection broke, so Write must count it as unanswered.
                    if method != "GET" or isinstance(error, TimeoutError):
                        raise
            return self._exchange(self._connections.new(seconds), method, path, body, headers)
        except (OSError, HTTPException, ValueError) as error:
            raise TekilError(f"no response: {error!r}") from error

    def _exchange(self, connection: HTTPConnection, method: str, path: str, body: bytes | None,
                  headers: dict[str, str]) -> Response:
        try:
            connection.request(method, self._url.path + path, body,
                               {"Authorization": f"Bearer {self._api_key}", **headers})
            response = connection.getresponse()
            content = response.read()
        except BaseException:
            connection.close()
            raise
        self._connections.keep(connection)
        try:
            parsed = json.loads(content)
        except ValueError:
            parsed = None
        return Response(response.status, response.headers, parsed if isinstance(parsed, dict) else {})
