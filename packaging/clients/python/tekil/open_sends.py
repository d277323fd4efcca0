"""A client's memory, across its calls, of the sends that may have used a key."""
import threading

MOST_KEYS = 100_000


class OpenSends:
    """Holds each key's sends that are under way, or whose response did not show that they left the key unused."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._sends: dict[str, set[object]] = {}

    def __contains__(self, key: str) -> bool:
        return key in self._sends

    def add(self, key: str) -> object:
        send = object()
        with self._lock:
            self._sends.setdefault(key, set()).add(send)
            if len(self._sends) > MOST_KEYS:
                del self._sends[next(iter(self._sends))]
        return send

    def remove(self, key: str, send: object) -> None:
        with self._lock:
            sends = self._sends.get(key, set())
            sends.discard(send)
            if not sends:
                self._sends.pop(key, None)

    def forget(self, key: str) -> None:
        """Once the key's operation is known, the engine's lookup finds it."""
        with self._lock:
            self._sends.pop(key, None)
