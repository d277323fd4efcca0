"""The values of the variables in the configuration files: programs, free loopback ports and new passwords."""
import itertools
import os
import random
import secrets
import shutil
import socket
from collections.abc import Iterable, Iterator
from pathlib import Path

from processes import Failure

HERE = Path(__file__).resolve().parent
HOST = "127.0.0.1"
CELLS = ("a", "b")  # The first is the default cell.
NODES = (1, 2, 3)
ENGINES = (1, 2)
PACKAGES = "postgresql python3-etcd patroni etcd-server haproxy rabbitmq-server"


def find_programs() -> dict[str, str]:
    path = os.environ["PATH"]
    built = f"{HERE.parents[1]}/build/release/bin:{HERE.parents[1]}/build/server/bin"
    tekil = os.environ.get("TEKIL_BIN") or f"{built}:{path}"
    postgres = ":".join(sorted(map(str, Path("/usr/lib/postgresql").glob("[1-9][0-9]/bin")), reverse=True))
    places = {"tekild": tekil, "tekil-bank": tekil, "etcd": path, "patroni": path, "epmd": path,
              "haproxy": f"{path}:/usr/sbin", "initdb": os.environ.get("TEKIL_PG_BIN") or postgres,
              # The rabbitmq-server on PATH is a wrapper for the system's own service.
              "rabbitmq-server": "/usr/lib/rabbitmq/bin"}
    programs = {}
    for name, place in places.items():
        found = shutil.which(name, path=place)
        if not found and name.startswith("tekil"):
            raise Failure(f"{name} was not found: build or install Tekil, or set TEKIL_BIN to its folder")
        if not found:
            raise Failure(f"{name} was not found: run packaging/setup --cluster, or install {PACKAGES}")
        programs[name] = os.path.abspath(found)
    programs["tekil"] = os.path.abspath(found) if (found := shutil.which("tekil", path=tekil)) else "tekil"
    return programs


def free_ports() -> Iterator[int]:
    """Below the kernel's range for outgoing connections, so that none takes the port of a restarting process."""
    for port in range(random.randrange(20000, 30000), 32768):
        with socket.socket() as probe:
            try:
                probe.bind((HOST, port))
            except OSError:
                continue
        yield port


def addresses(ports: Iterator[int], names: Iterable[str], numbers: Iterable[int | str] = ("",)) -> dict[str, str]:
    values: dict[str, str] = {}
    for (name, number), port in zip(itertools.product(names, numbers), ports):
        values |= {f"{name}{number}": f"{HOST}:{port}", f"{name}_host{number}": HOST, f"{name}_port{number}": str(port)}
    return values


def passwords(*logins: str) -> dict[str, str]:
    return {f"{login}_password": secrets.token_hex(16) for login in logins}


def shared_values(programs: dict[str, str], ports: Iterator[int]) -> dict[str, str]:
    return ({"network": f"{HOST}/32", "postgres_programs": os.path.dirname(programs["initdb"]),
             "default_cell": CELLS[0]}
            | addresses(ports, ("api", "haproxy_status", "rabbitmq", "rabbitmq_management", "epmd", "erlang"))
            | passwords("subscriber"))


def cell_values(cell: str, ports: Iterator[int]) -> dict[str, str]:
    return ({"cell": cell, "vhost": "tekil" if cell == CELLS[0] else f"tekil-{cell}"}
            | addresses(ports, ("bank",))
            | addresses(ports, ("postgres", "patroni", "etcd", "etcd_peer"), NODES)
            | addresses(ports, ("engine", "engine_admin"), ENGINES)
            | passwords("postgres", "replicator", "patroni", "owner", "engine", "rabbitmq"))


def of_member(values: dict[str, str], number: int) -> dict[str, str]:
    """One machine's view: for the second node, ${postgres} is ${postgres2}."""
    own = {name[:-1]: value for name, value in values.items() if name.endswith(str(number))}
    return values | own | {"name": f"node{number}"}
