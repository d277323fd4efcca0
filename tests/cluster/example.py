"""The running cluster example."""
import contextlib
import json
import signal
import subprocess
from pathlib import Path

from cell import Cell

SCRIPTS = Path(__file__).resolve().parents[2] / "packaging/cluster"


class Example:
    def __init__(self, *options):
        self.command = [SCRIPTS / "run", "--json", "--keep", *options]

    def __enter__(self):
        self.process = subprocess.Popen(self.command, stdout=subprocess.PIPE, start_new_session=True)
        try:
            self.facts = json.loads(self.process.stdout.readline() or "null")
            assert self.facts, "the example did not start"
        except BaseException:
            self.__exit__()
            raise
        self.folder = Path(self.facts["folder"])
        self.cells = {name: Cell(name, self.facts) for name in self.facts["cells"]}
        self.default_cell = self.cells[self.facts["defaultCell"]]
        return self

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGINT)
        self.process.wait()

    def remaining_processes(self):
        """Those that work in the example's folder."""
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                command = (process / "cmdline").read_bytes()
                if bytes(self.folder) in command or (process / "cwd").readlink().is_relative_to(self.folder):
                    found.append(command)
        return found
