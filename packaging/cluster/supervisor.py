"""Watches the running example, and restarts its processes on request."""
import os
import signal
import sys
from pathlib import Path

from processes import Service, Services, stop


def say(text: str) -> None:
    try:
        print(f"cluster: {text}", file=sys.stderr, flush=True)
    except OSError:
        pass  # The terminal was closed, and the processes must still be stopped.


def restart_request(folder: Path) -> Path:
    """A link to the program that the folder's process should run next. The supervisor deletes it when it is done."""
    return folder.with_suffix(".restart")


class Supervisor:
    """Reports a process that ends, but restarts it only on request, so that a failure can be watched."""

    def __init__(self, services: Services) -> None:
        self.services = services
        self.should_restart = False
        signal.signal(signal.SIGUSR1, self.request_restart)

    def request_restart(self, *_: object) -> None:
        self.should_restart = True

    def start(self, service: Service) -> None:
        name = self.services.name_of(service)
        say(f"restarting {name} with {service.command[0]}")
        try:
            service.start()
        except OSError as error:
            say(f"cannot start {name}: {error}")

    def poll(self) -> None:
        should_restart = self.should_restart
        if should_restart:
            self.should_restart = False
        for service in self.services:
            if (request := restart_request(service.folder)).is_symlink():
                stop([service])
                service.command[0] = str(request.readlink())
                self.start(service)
                request.unlink(missing_ok=True)
            if service.process and not service.is_running():
                say(f"{self.services.name_of(service)} has ended; kill -USR1 {os.getpid()} restarts it")
                service.process = None
            if should_restart and not service.process:
                self.start(service)
