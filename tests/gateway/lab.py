"""An engine in a workspace of its own, on 127.0.0.1. TEKIL_BIN names the programs."""
import contextlib
import json
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/client"))
from harness import BIN, Process, Request, Response, Server, send, until  # noqa: E402

__all__ = ["BIN", "ROOT", "Lab", "Response", "Server", "Request", "send", "until"]


class Lab(contextlib.ExitStack):
    def __init__(self):
        super().__init__()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.folder.chmod(0o755)  # as root, PostgreSQL runs under another account
        self.workspace = self.folder / "pos"
        self.log = self.enter_context(open(self.folder / "log", "w"))

    def start_engine(self, *options):
        self.engine = self.enter_context(Process(
            BIN / "tekild", "run", "--workspace", self.workspace, "--listen", "127.0.0.1:0",
            "--admin-listen", "127.0.0.1:0", *options, stderr=self.log))
        self.url = self.engine.read()["http"]
        self.socket = self.tekild("workspace status")["socketDirectory"]

    def stop_engine(self):
        self.engine.terminate()
        self.engine.wait()

    def run(self, words, *more):
        return subprocess.run([BIN / "tekild", *words.split(), *more, "--workspace", self.workspace, "--json"],
                              capture_output=True, text=True)

    def tekild(self, words, *more):
        done = self.run(words, *more)
        assert done.returncode == 0, done
        return json.loads(done.stdout.splitlines()[-1])

    def sql(self, statement):
        done = subprocess.run(["psql", "-XAtq", "-h", self.socket, "-U", "tekil_owner", "-d", "tekil", "-c", statement],
                              capture_output=True, text=True)
        assert done.returncode == 0, done
        return done.stdout.strip()

    def file(self, text, suffix=""):
        path = self.folder / (uuid.uuid4().hex + suffix)
        path.touch(0o600)
        path.write_text(text)
        return path

    def cases(self, provider):
        """The kinds of the provider's cases, once each of its settlement lines has been judged."""
        of_provider = f"provider_id = (select provider_id from tekil.provider where name = '{provider}')"
        until(lambda: self.sql("select count(*) from tekil.settlement_consequence join tekil.settlement_file"
                               f" using (file_id) where ended_at is null and tries = 0 and {of_provider}") == "0")
        return self.sql(f"select kind from tekil.reconciliation_case where {of_provider} order by 1").split()
