"""One cell: a Patroni cluster with its etcd, Tekil's database with a demo merchant, two engines and a bank."""
import base64
import json
import os
import secrets
import shutil
import subprocess
import uuid
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from probes import responds
from processes import Failure, Service
from settings import ENGINES, NODES, of_member
from templates import make_folder

# PostgreSQL refuses to run as root.
DATABASE_USER = "postgres" if os.geteuid() == 0 else None
OPERATORS = {"operations1": "operations", "finance1": "finance"}


class Cell:
    def __init__(self, folder: Path, programs: dict[str, str], values: dict[str, str]) -> None:
        self.folder, self.programs, self.values = folder, programs, values
        self.name = values["cell"]
        self.api_keys: list[str] = []  # The demo merchant's, oldest first.
        folder.mkdir(exist_ok=True)
        if DATABASE_USER:
            folder.chmod(0o711)

    def dsn(self, login: str, database: str = "tekil", nodes: Iterable[int] = NODES) -> str:
        hosts = ",".join(self.values[f"postgres{n}"] for n in nodes)
        return f"postgresql://{login}@{hosts}/{database}?passfile={self.folder}/pgpass"

    def nodes(self, role: str) -> list[int]:
        return [n for n in NODES if responds(self.values[f"patroni{n}"], f"/{role}")]

    def member_folder(self, kind: str, number: int, template: str, user: str | None = None) -> Path:
        return make_folder(self.folder / f"{kind}{number}", of_member(self.values, number), template, user=user)

    def tekild(self, *arguments: str) -> str:
        done = subprocess.run([self.programs["tekild"], "--json", *arguments], capture_output=True, text=True,
                              env={"PATH": os.environ["PATH"]})
        if done.returncode != 0:
            raise Failure(f"tekild {' '.join(arguments[:3])} failed in cell {self.name}: {done.stdout}{done.stderr}")
        return done.stdout

    def as_owner(self, *arguments: str) -> str:
        return self.tekild(*arguments, "--dsn", self.dsn("tekil_owner", nodes=self.nodes("primary")))

    def admin(self, *arguments: str) -> Any:
        return json.loads(self.as_owner("admin", *arguments))

    def prepare_bank(self) -> Service:
        folder = make_folder(self.folder / "bank", self.values)
        # This bank ignores idempotency keys, so a second send would show as a second charge.
        (folder / "script.json").write_text('{"idempotent": false, "inquiry": true}\n')
        return Service(folder, [self.programs["tekil-bank"], "--listen", self.values["bank"],
                                "--script", "script.json", "--books", "books"])

    def prepare_etcd(self) -> list[Service]:
        return [Service(self.member_folder("etcd", n, "etcd.yml"), [self.programs["etcd"], "--config-file", "etcd.yml"])
                for n in NODES]

    def has_etcd(self) -> bool:
        return all(responds(self.values[f"etcd{n}"], "/health") for n in NODES)

    def prepare_nodes(self) -> list[Service]:
        return [Service(self.member_folder("node", n, "patroni.yml", DATABASE_USER),
                        [self.programs["patroni"], "patroni.yml"], DATABASE_USER) for n in NODES]

    def has_nodes(self) -> bool:
        return [len(self.nodes(role)) for role in ("primary", "replica", "synchronous")] == [1, 2, 1]

    def create_database(self) -> None:
        logins = {"postgres": "postgres", "tekil_owner": "owner", "tekil_engine": "engine"}
        (self.folder / "pgpass").write_text(
            "".join(f"*:*:*:{login}:{self.values[f'{name}_password']}\n" for login, name in logins.items()))
        options = []
        for name in ("owner", "engine"):
            (self.folder / f"{name}.password").write_text(self.values[f"{name}_password"] + "\n")
            options += [f"--{name}-password-file", f"{self.folder}/{name}.password"]
        self.tekild("server", "init", "--dsn", self.dsn("postgres", "postgres", self.nodes("primary")), *options)

    def name_database(self) -> None:
        self.as_owner("server", "cell", self.name)

    def add_demo_merchant(self) -> None:
        """The operators' passwords go into the password file."""
        account = str(self.admin("account", "open", "--currency", "TRY", "--owner", "Demo payer")["accountId"])
        self.admin("account", "credit", "--account", account, "--amount", "1000000.00", "--id", str(uuid.uuid4()))
        self.admin("provider", "add", "--name", "bank", "--url", f"http://{self.values['bank']}",
                   "--capability", "inquiry", "--inquiry-grace", "2s", "--not-found-final")
        for login, role in OPERATORS.items():
            password = self.admin("operator", "add", "--login", login, "--role", role)["password"]
            with open(self.folder / "pgpass", "a") as file:
                file.write(f"*:*:*:{login}:{password}\n")
        merchant = self.admin("merchant", "add", "--name", "shop", "--default-account", account, "--provider", "bank")
        self.api_keys.append(merchant["apiKey"])

    def add_api_key(self) -> None:
        self.api_keys.append(self.admin("merchant", "rotate-key", "--name", "shop", "--overlap", "720h")["apiKey"])

    def has_replayed_setup(self) -> bool:
        """libpq gives up at a standby that lacks the database or the login, instead of trying the next host."""
        def merchant_on(node: int) -> bytes:
            psql = [f"{self.values['postgres_programs']}/psql", "-XAtw", "-d", self.dsn("tekil_owner", nodes=[node]),
                    "-c", "select name from tekil.merchant"]
            return subprocess.run(psql, capture_output=True, env={"LANG": "C.UTF-8"}).stdout.strip()

        return all(merchant_on(n) == b"shop" for n in NODES)

    def prepare_engines(self) -> list[Service]:
        self.tekild("audit", "key", "--make", f"{self.folder}/audit.key")
        secrets_key = base64.b64encode(secrets.token_bytes(32)) + b"\n"
        engines = []
        for n in ENGINES:
            folder = self.member_folder("engine", n, "tekild.toml")
            shutil.copy(self.folder / "audit.key", folder)
            (folder / "secrets.key").write_bytes(secrets_key)
            (folder / "pgpass").write_text(f"*:*:tekil:tekil_engine:{self.values['engine_password']}\n")
            engines.append(Service(folder, [self.programs["tekild"], "run", "--config", "tekild.toml"]))
        return engines

    def has_engines(self) -> bool:
        return all(responds(self.values[f"engine_admin{n}"], "/readyz") for n in ENGINES)
