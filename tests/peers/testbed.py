"""A temporary PostgreSQL cluster and the programs that run against it."""
import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PROGRAMS = Path(os.environ.get("TEKIL_BIN") or ROOT / "build/release/bin").resolve()
SETTINGS = ("listen_addresses=", "shared_buffers=1GB", "max_wal_size=4GB", "checkpoint_timeout=15min")
PROFILE_SETTINGS = ("shared_preload_libraries=pg_stat_statements", "pg_stat_statements.track=all")


class Failure(Exception):
    """The run cannot continue, or its figures would be invalid."""


def postgres_programs() -> Path:
    """TEKIL_PG_BIN, or the newest server that Debian's packages installed."""
    if chosen := os.environ.get("TEKIL_PG_BIN"):
        return Path(chosen).resolve()
    found = [initdb.parent for initdb in Path("/usr/lib/postgresql").glob("[1-9][0-9]/bin/initdb")]
    if not found:
        raise Failure("PostgreSQL is not installed; run packaging/setup, or set TEKIL_PG_BIN")
    return max(found)


@dataclass(frozen=True)
class Testbed:
    directory: Path
    postgres: Path

    def environment(self, extra: dict[str, str] | None) -> dict[str, str]:
        # The caller's settings could point a client at another database, or change the engine's options.
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("PG", "TEKIL"))}
        return inherited | {"PGHOST": str(self.directory), "PGPORT": "5432", "PGUSER": "postgres"} | (extra or {})

    def run(self, *command: str | Path, stdin: str = "", user: str | None = None,
            env: dict[str, str] | None = None) -> str:
        done = subprocess.run(command, input=stdin, capture_output=True, text=True, cwd=self.directory, user=user,
                              env=self.environment(env))
        if done.returncode:
            raise Failure(f"{command[0]} exited with {done.returncode}:\n{done.stdout[-1000:]}{done.stderr[-1000:]}")
        return done.stdout.strip()

    def sql(self, database: str, text: str, **variables: int) -> str:
        options = [f"--set={name}={value}" for name, value in variables.items()]
        return self.run(self.postgres / "psql", "-XAtq", "--set=ON_ERROR_STOP=1", *options, database, stdin=text)

    def sql_file(self, database: str, name: str, **variables: int) -> str:
        return self.sql(database, (HERE / "sql" / name).read_text(), **variables)

    @contextmanager
    def serve(self, *command: str | Path, env: dict[str, str] | None = None) -> Iterator[str]:
        """Runs a server whose first output is a JSON line with its URL in `http`, and yields that URL."""
        log_path = self.directory / f"{Path(command[0]).name}.log"
        with log_path.open("w") as log, subprocess.Popen(command, stdout=subprocess.PIPE, stderr=log, text=True,
                                                         cwd=self.directory, env=self.environment(env)) as server:
            try:
                assert server.stdout
                ready = server.stdout.readline()
                if not ready:
                    raise Failure(f"{command[0]} did not start:\n{log_path.read_text()[-1000:]}")
                yield json.loads(ready)["http"]
            finally:
                server.terminate()


@contextmanager
def open_testbed(parent: Path, profile: bool = False) -> Iterator[Testbed]:
    """Starts a new cluster under `parent`. Only its socket accepts connections, in a private directory."""
    postgres = postgres_programs()
    for program in ("wrk", "node", f"{PROGRAMS}/tekild", f"{PROGRAMS}/tekil-bank", f"{postgres}/initdb"):
        if not shutil.which(program):
            raise Failure(f"{program} is missing; see tests/peers/README.md")
    owner = "postgres" if os.geteuid() == 0 else None  # PostgreSQL refuses to run as root
    with tempfile.TemporaryDirectory(prefix="tekil-peers-", dir=parent.resolve()) as directory:
        if owner:
            shutil.chown(directory, owner)
        testbed = Testbed(Path(directory), postgres)
        testbed.run(postgres / "initdb", "-D", "data", "-U", "postgres", "-A", "trust", "--locale=C.UTF-8", user=owner)
        settings = [f"unix_socket_directories='{directory}'", *SETTINGS, *(PROFILE_SETTINGS if profile else ())]
        options = " ".join(f"-c {setting}" for setting in settings)
        try:
            testbed.run(postgres / "pg_ctl", "-D", "data", "-l", "log", "-o", options, "-w", "start", user=owner)
            yield testbed
        finally:
            if (testbed.directory / "data/postmaster.pid").exists():
                testbed.run(postgres / "pg_ctl", "-D", "data", "-m", "immediate", "stop", user=owner)
