"""One HTTP request on a new connection, and waiting for a condition."""
import contextlib
import json
import time
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

WAIT_SECONDS = 180


def request(method, url, body=None, headers=None):
    """Returns the status and the body. The status is 0 if there was no response."""
    parts = urlsplit(url)
    with contextlib.closing(HTTPConnection(parts.netloc, timeout=60)) as connection:
        try:
            connection.request(method, parts.path, None if body is None else json.dumps(body),
                               {"Content-Type": "application/json", **(headers or {})})
            response = connection.getresponse()
            return response.status, response.read()
        except (OSError, HTTPException):
            return 0, b""


def wait_for(goal, condition):
    """Returns the condition's first true value."""
    deadline = time.monotonic() + WAIT_SECONDS
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {WAIT_SECONDS} s for {goal}")
        time.sleep(0.25)
    return value
