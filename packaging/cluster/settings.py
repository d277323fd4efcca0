"""The values of the variables in the configuration files: programs, free loopback ports and new passwords."""
import os
import random
import secrets
import shutil
import socket
from collections.abc import Iterator
from pathlib import Path

from processes import Failure

HERE = Path(__file__).resolve().parent
HOST = "127.0.0.1"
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


def choose_values(programs: dict[str, str]) -> dict[str, str]:
    values = {"network": f"{HOST}/32", "postgres_programs": os.path.dirname(programs["initdb"])}
    ports = free_ports()
    single = ("api", "haproxy_status", "bank", "rabbitmq", "rabbitmq_management", "epmd", "erlang")
    addresses = [(name, "") for name in single]
    addresses += [(name, str(n)) for name in ("postgres", "patroni", "etcd", "etcd_peer") for n in NODES]
    addresses += [(name, str(n)) for name in ("engine", "engine_admin") for n in ENGINES]
    for (name, number), port in zip(addresses, ports):
        values |= {f"{name}{number}": f"{HOST}:{port}", f"{name}_host{number}": HOST, f"{name}_port{number}": str(port)}
    for login in ("postgres", "replicator", "patroni", "owner", "engine", "rabbitmq", "subscriber"):
        values[f"{login}_password"] = secrets.token_hex(16)
    return values


def of_member(values: dict[str, str], number: int) -> dict[str, str]:
    """One machine's view: for the second node, ${postgres} is ${postgres2}."""
    own = {name[:-1]: value for name, value in values.items() if name.endswith(str(number))}
    return values | own | {"name": f"node{number}"}
