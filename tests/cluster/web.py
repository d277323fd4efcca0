"""One HTTP request on a new connection, and waiting for a condition."""
import contextlib
import json
import time
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

WAIT_SECONDS = 180


def exchange(method, url, body, headers):
    """Returns the status, the body and the headers. The status is 0 if there was no response."""
    parts = urlsplit(url)
    with contextlib.closing(HTTPConnection(parts.netloc, timeout=60)) as connection:
        try:
            connection.request(method, parts.path, body, headers)
            response = connection.getresponse()
            return response.status, response.read(), response.headers
        except (OSError, HTTPException):
            return 0, b"", {}


def request(method, url, body=None, headers=None):
    """Sends JSON, and returns the status and the body."""
    return exchange(method, url, None if body is None else json.dumps(body),
                    {"Content-Type": "application/json", **(headers or {})})[:2]


def submit_form(url, form):
    """Posts as a browser does, and returns the status and the redirect's target."""
    status, _, headers = exchange("POST", url, form, {"Content-Type": "application/x-www-form-urlencoded"})
    return status, headers.get("Location")


def wait_for(goal, condition):
    """Returns the condition's first true value."""
    deadline = time.monotonic() + WAIT_SECONDS
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {WAIT_SECONDS} s for {goal}")
        time.sleep(0.25)
    return value
