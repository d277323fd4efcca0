"""The connections that a client keeps between requests. Each serves one request at a time."""
import os
import selectors
import ssl
import time
import weakref
from collections import deque
from http.client import HTTPConnection, HTTPSConnection
from typing import NamedTuple

# Well below the engine's 60 seconds, so that the engine does not close a connection just as a write starts.
LONGEST_IDLE_SECONDS = 20
MOST_IDLE_CONNECTIONS = 32


class Idle(NamedTuple):
    connection: HTTPConnection
    since: float
    process_id: int

    def is_usable(self) -> bool:
        """A forked process must not share its parent's socket. An idle socket that is readable has been closed."""
        if self.process_id != os.getpid() or time.monotonic() - self.since > LONGEST_IDLE_SECONDS:
            return False
        with getattr(selectors, "PollSelector", selectors.SelectSelector)() as selector:
            selector.register(self.connection.sock, selectors.EVENT_READ)
            return not selector.select(0)


def pop(idle: deque[Idle]) -> Idle | None:
    try:
        return idle.pop()
    except IndexError:
        return None


def close_all(idle: deque[Idle]) -> None:
    while kept := pop(idle):
        kept.connection.close()


class Connections:
    def __init__(self, address: str, is_tls: bool) -> None:
        self._address = address
        self._tls = ssl.create_default_context() if is_tls else None
        self._idle: deque[Idle] = deque()  # its append and pop are thread-safe
        weakref.finalize(self, close_all, self._idle)

    def new(self, timeout_seconds: float) -> HTTPConnection:
        if self._tls:
            return HTTPSConnection(self._address, timeout=timeout_seconds, context=self._tls)
        return HTTPConnection(self._address, timeout=timeout_seconds)

    def take_kept(self, timeout_seconds: float) -> HTTPConnection | None:
        while kept := pop(self._idle):
            if kept.is_usable():
                kept.connection.sock.settimeout(timeout_seconds)
                return kept.connection
            kept.connection.close()
        return None

    def keep(self, connection: HTTPConnection) -> None:
        """Only after a complete response: otherwise the next request could read this one's."""
        if connection.sock and len(self._idle) < MOST_IDLE_CONNECTIONS:
            self._idle.append(Idle(connection, time.monotonic(), os.getpid()))
        else:
            connection.close()

    def close(self) -> None:
        close_all(self._idle)
