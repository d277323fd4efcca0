"""Starts, watches and stops the example's processes. Each has a folder with its configuration, log and pid file."""
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path

START_SECONDS = 300
STOP_SECONDS = 30


class Failure(Exception):
    """A problem that the user can act on."""


@dataclass
class Service:
    folder: Path
    command: list[str]
    user: str | None = None
    environment: dict[str, str] = field(default_factory=dict)
    process: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        # The user's own PG* or PATRONI_* variables would override the configuration files.
        environment = {"PATH": os.environ["PATH"], "LANG": "C.UTF-8", "HOME": str(self.folder), **self.environment}
        with open(self.folder.with_suffix(".log"), "ab") as log:
            # In a session of its own, so that Ctrl+C reaches only this script, which stops things in order.
            self.process = subprocess.Popen(
                self.command, cwd=self.folder, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                user=self.user, group=self.user, extra_groups=[] if self.user else None, start_new_session=True)
        self.folder.with_suffix(".pid").write_text(f"{self.process.pid}\n")

    def is_running(self) -> bool:
        return self.process is not None and self.process.poll() is None

    def last_lines(self) -> str:
        return "\n".join(self.folder.with_suffix(".log").read_text(errors="replace").splitlines()[-15:])


def stop(services: list[Service]) -> None:
    running = [service.process for service in services if service.process and service.is_running()]
    for process in running:
        process.terminate()
    for process in running:
        try:
            process.wait(STOP_SECONDS)
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()


class Services:
    """Every process under one folder, in starting order. They stop in reverse, one tier at a time."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.tiers: list[list[Service]] = []

    def __iter__(self) -> Iterator[Service]:
        return (service for tier in self.tiers for service in tier)

    def name_of(self, service: Service) -> str:
        return str(service.folder.relative_to(self.folder))

    def start_tier(self, services: Iterable[Service]) -> None:
        self.tiers.append(list(services))
        for service in self.tiers[-1]:
            service.start()

    def wait_until(self, is_ready: Callable[[], bool], goal: str) -> None:
        deadline = time.monotonic() + START_SECONDS
        while not is_ready():
            for service in self:
                if not service.is_running():
                    raise Failure(f"{self.name_of(service)} ended while starting:\n{service.last_lines()}")
            if time.monotonic() > deadline:
                raise Failure(f"waited {START_SECONDS} s for {goal}; run again with --keep and read the logs")
            time.sleep(0.5)

    def stop(self) -> None:
        for tier in reversed(self.tiers):
            stop(tier)


def stop_orphaned_postgres(data: Path) -> None:
    """PostgreSQL outlives a Patroni that was killed."""
    try:
        pid = int((data / "postmaster.pid").read_text().split("\n")[0])
        deadline = time.monotonic() + STOP_SECONDS
        while bytes(data) in Path(f"/proc/{pid}/cmdline").read_bytes() and time.monotonic() < deadline:
            os.kill(pid, signal.SIGQUIT)
            time.sleep(0.2)
    except (FileNotFoundError, ProcessLookupError, ValueError):
        pass
