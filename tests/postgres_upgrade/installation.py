"""Tekil on one PostgreSQL server, with a simulated bank, driven through its commands and its HTTP API."""
import contextlib
import http.client
import json
import os
import subprocess
import uuid
from pathlib import Path
from urllib.parse import urlsplit

PROGRAMS = os.environ.get("TEKIL_BIN") or Path(__file__).resolve().parents[2] / "build/release/bin"
ADMIN = ("dba", "password-of-dba")
OWNER = ("tekil_owner", "password-of-owner")
ENGINE = ("tekil_engine", "password-of-engine")


@contextlib.contextmanager
def serving(program, *arguments):
    """Runs a server, and yields the URL that it prints when it is ready."""
    with subprocess.Popen([f"{PROGRAMS}/{program}", *arguments], stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL) as process:
        try:
            ready = process.stdout.readline()
            assert ready, f"{program} ended with {process.wait()}"
            yield json.loads(ready)["http"]
        finally:
            process.terminate()


def call(url, method, path, body=None, headers=None):
    with contextlib.closing(http.client.HTTPConnection(urlsplit(url).netloc, timeout=60)) as connection:
        connection.request(method, path, body, headers or {})
        response = connection.getresponse()
        return response.status, response.read()


class Installation:
    def __init__(self, server, bank):
        self.server, self.bank = server, bank
        self.passwords = {}
        self.api_key = None

    def attempt(self, *arguments, login=OWNER, database="tekil"):
        dsn = self.server.dsn(*login, database=database)
        return subprocess.run([f"{PROGRAMS}/tekild", "--json", "--dsn", dsn, *arguments], capture_output=True,
                              text=True, timeout=300)

    def tekild(self, *arguments, **connection):
        done = self.attempt(*arguments, **connection)
        assert done.returncode == 0, f"tekild {' '.join(arguments)}: {done.stdout}{done.stderr}"
        return json.loads(done.stdout.splitlines()[-1])

    def init(self, login=ADMIN):
        options = []
        for name, (_, password) in (("owner", OWNER), ("engine", ENGINE)):
            file = Path(self.server.folder, f"{name}.password")
            file.write_text(password + "\n")
            file.chmod(0o600)
            options += [f"--{name}-password-file", str(file)]
        self.tekild("server", "init", *options, login=login, database="postgres")

    def set_up(self):
        """Everything is done by an administrator who has only CREATEROLE and CREATEDB."""
        self.server.sql(f"create role {ADMIN[0]} login createrole createdb password '{ADMIN[1]}'", database="postgres")
        self.init()
        account = str(self.tekild("admin", "account", "open", "--currency", "TRY")["accountId"])
        self.tekild("admin", "account", "credit", "--account", account, "--amount", "1000", "--id", str(uuid.uuid4()))
        self.tekild("admin", "provider", "add", "--name", "bank", "--url", self.bank, "--capability", "inquiry")
        self.api_key = self.tekild("admin", "merchant", "add", "--name", "shop", "--default-account", account,
                                   "--provider", "bank")["apiKey"]

    def add_operator(self, login, role):
        self.passwords[login] = self.tekild("admin", "operator", "add", "--login", login, "--role", role)["password"]

    def sign_in(self, login):
        """The first call of a console's session. Returns its outcome code."""
        return self.server.sql("select console.open_session() ->> 'code'", login, self.passwords[login])

    def groups_of(self, login):
        return self.server.sql(f"""select rolname from pg_roles
                                    where rolname ~ '^tekil_' and pg_has_role('{login}', oid, 'member')
                                    order by 1""").split()

    def engine(self):
        return serving("tekild", "run", "--dsn", self.server.dsn(*ENGINE), "--listen", "127.0.0.1:0",
                       "--admin-listen", "127.0.0.1:0")

    def pay(self, engine, invoice):
        return call(engine, "POST", "/payments", json.dumps({"invoiceId": invoice, "amount": "10", "currency": "try"}),
                    {"Authorization": f"Bearer {self.api_key}", "Content-Type": "application/json",
                     "Idempotency-Key": f"key-{invoice}", "Prefer": "wait=30"})

    def charges(self):
        return json.loads(call(self.bank, "GET", "/ledger/counts")[1])["booked"]
