"""One cell of the running example, and the faults that the tests cause in it."""
import base64
import contextlib
import json
import os
import signal
import subprocess
from pathlib import Path

from web import request, wait_for


def basic(login, password):
    return {"Authorization": "Basic " + base64.b64encode(f"{login}:{password}".encode()).decode()}


def children_of(pid):
    return [int(child) for child in subprocess.run(["pgrep", "-P", str(pid)], capture_output=True).stdout.split()]


def kill(*pids):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


class Cell:
    def __init__(self, name, example_facts):
        self.name = name
        self.facts = example_facts | example_facts["cells"][name]
        self.folder = Path(self.facts["folder"])

    def nodes(self, role):
        """The nodes that Patroni reports as primary, synchronous or replica."""
        return [name for name, node in self.facts["nodes"].items()
                if request("GET", f"{node['patroni']}/{role}")[0] == 200]

    def primary(self):
        return wait_for("a primary", lambda: self.nodes("primary"))[0]

    def is_whole(self):
        return (len(self.nodes("replica")) == 2 and len(self.nodes("synchronous")) == 1
                and all(request("GET", f"{engine}/readyz")[0] == 200 for engine in self.facts["engines"].values()))

    def sql(self, text):
        """Runs on the primary, as the superuser."""
        address = self.facts["nodes"][self.primary()]["postgres"]
        dsn = f"postgresql://postgres@{address}/tekil?passfile={self.folder}/pgpass"
        return subprocess.run([f"{self.facts['postgresPrograms']}/psql", "-XAtq", "-d", dsn, "-c", text],
                              stdout=subprocess.PIPE, text=True, check=True, timeout=60).stdout.splitlines()

    def admin(self, *arguments):
        subprocess.run([self.facts["tekild"], "admin", *arguments, "--dsn", self.facts["ownerDsn"]],
                       stdout=subprocess.DEVNULL, check=True, timeout=180)

    def slow_down_bank(self):
        """The delay keeps several payments between the bank's booking and Tekil's, at every moment."""
        script = {"idempotent": False, "inquiry": True, "rules": [{"do": "delay", "ms": 300}]}
        assert request("POST", f"{self.facts['bank']}/script", script)[0] == 200

    def pid_of(self, name):
        return int((self.folder / f"{name}.pid").read_text())

    def postgres_pids(self, node):
        postmaster = int((self.folder / node / "data/postmaster.pid").read_text().split()[0])
        return postmaster, *children_of(postmaster)

    def kill_machine(self, node):
        """SIGKILL for the node's Patroni, its etcd member and every PostgreSQL process."""
        kill(self.pid_of(node), self.pid_of(node.replace("node", "etcd")), *self.postgres_pids(node))

    @contextlib.contextmanager
    def stalled_recovery(self, node):
        """A start of the node's PostgreSQL waits to read a pipe, which looks like a long crash recovery."""
        label = self.folder / node / "data/backup_label"
        os.mkfifo(label, 0o644)
        try:
            yield
        finally:
            pipe = os.open(label, os.O_RDWR)
            label.unlink()
            os.close(pipe)

    def crash_postgres(self, node):
        """SIGKILL for the node's PostgreSQL alone. Patroni keeps the leader lock until it gives up on a restart."""
        with self.stalled_recovery(node):
            kill(*self.postgres_pids(node))
            wait_for("a failover", lambda: set(self.nodes("primary")) - {node})

    def kill_engine(self, engine):
        os.kill(self.pid_of(engine), signal.SIGKILL)

    def switch_over(self):
        leader = self.primary()
        candidate = wait_for("a synchronous standby", lambda: self.nodes("synchronous"))[0]
        subprocess.run(["patronictl", "-c", self.folder / leader / "patroni.yml", "switchover", "--force",
                        "--candidate", candidate], stdout=subprocess.DEVNULL, check=True, timeout=180)

    def restart_ended(self):
        os.kill(self.facts["pid"], signal.SIGUSR1)
        wait_for("every node and engine", self.is_whole)

    def take_messages(self):
        queue = f"{self.facts['rabbitmq']}/api/queues/{self.facts['vhost']}/subscriber.events"
        status, body = request("POST", f"{queue}/get",
                               {"count": 1000, "ackmode": "ack_requeue_false", "encoding": "auto"},
                               basic("subscriber", self.facts["subscriberPassword"]))
        assert status == 200, (status, body)
        return [json.loads(message["payload"]) for message in json.loads(body)]
