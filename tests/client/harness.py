"""A real engine and bank, a proxy whose faults a test chooses, and client processes. All listen on 127.0.0.1."""
import contextlib
import json
import os
import select
import socket
import ssl
import subprocess
import tempfile
import threading
import time
from collections import namedtuple
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

BIN = Path(os.environ["TEKIL_BIN"])
PATIENCE_SECONDS = 90

Request = namedtuple("Request", "method path body headers", defaults=(None, {}))
Response = namedtuple("Response", "status body headers", defaults=(b"", {}))


def until(condition):
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not (result := condition()):
        assert time.monotonic() < deadline, "the condition never held"
        time.sleep(0.02)
    return result


def send(url, request):
    """Returns None if no response arrives."""
    with contextlib.closing(HTTPConnection(url.removeprefix("http://"), timeout=PATIENCE_SECONDS)) as connection:
        try:
            connection.request(*request)
            response = connection.getresponse()
            return Response(response.status, response.read(), dict(response.headers))
        except (OSError, HTTPException):
            return None


class Process(subprocess.Popen):
    """A program that prints lines of JSON."""

    def __init__(self, *command, **options):
        super().__init__(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, **options)

    def __exit__(self, *error):
        self.terminate()
        super().__exit__(*error)

    def read(self):
        line = select.select([self.stdout], [], [], 2 * PATIENCE_SECONDS)[0] and self.stdout.readline()
        assert line, f"{self.args} printed nothing"
        return json.loads(line)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def setup(self):
        super().setup()
        self.server.sockets.append(self.connection)

    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        request = Request(self.command, self.path, body or None, {k.title(): v for k, v in self.headers.items()})
        self.server.requests.append(request)
        self.server.peers.add(self.client_address)
        self.close_connection = True
        if response := self.server.respond(request):
            with contextlib.suppress(ConnectionError):
                self.send_response_only(response.status)
                headers = {"Content-Length": len(response.body), **response.headers, "Connection": self.server.mode}
                for name, value in headers.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(response.body)

    do_POST = do_GET


class Server(ThreadingHTTPServer):
    """Records each request and passes it to `respond`. If that returns None, the connection is just closed."""
    request_queue_size = 64
    mode = "close"  # or "keep-alive"

    def __init__(self, respond, certificate=None):
        super().__init__(("127.0.0.1", 0), Handler)
        self.respond, self.requests, self.url = respond, [], f"http://127.0.0.1:{self.server_port}"
        self.peers, self.sockets = set(), []
        if certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(certificate)
            self.socket = context.wrap_socket(self.socket, server_side=True)
            self.url = self.url.replace("http", "https")
        threading.Thread(target=self.serve_forever, args=(0.01,)).start()

    def hang_up(self):
        for connection in self.sockets:
            with contextlib.suppress(OSError):
                connection.shutdown(socket.SHUT_RDWR)

    def __exit__(self, *error):
        self.shutdown()
        super().__exit__(*error)


class Site(contextlib.ExitStack):
    def start(self):
        folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        folder.chmod(0o755)  # as root, PostgreSQL runs under another account
        self.workspace = folder / "workspace"
        self.certificate = str(folder / "loopback.pem")  # with its key
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=127.0.0.1", "-addext",
                        "subjectAltName=IP:127.0.0.1", "-keyout", self.certificate, "-out", self.certificate],
                       check=True, capture_output=True)
        self.log = self.enter_context(open(folder / "log", "w"))
        bank = self.enter_context(Process(BIN / "tekil-bank", "--listen", "127.0.0.1:0", stderr=self.log))
        self.bank_url = bank.read()["http"]
        self.start_engine()
        self.tekild("admin provider add --name bank --capability idempotent,inquiry --timeout 60s",
                    "--features", "authorize,checkout,withdraw", "--url", self.bank_url)
        secret = "the-secret-of-the-bank"
        (folder / "secret").touch(0o600)
        (folder / "secret").write_text(secret)
        self.tekild("admin provider events --name bank --secret-file", folder / "secret")
        relay = self.enter_context(Server(self.forward))
        self.bank("/events", {"url": f"{relay.url}/providers/bank/events", "secret": secret})

    def start_engine(self):
        self.engine = self.enter_context(Process(
            BIN / "tekild", "run", "--workspace", self.workspace, "--listen", "127.0.0.1:0",
            "--admin-listen", "127.0.0.1:0", "--lease", "3s", stderr=self.log))
        try:
            self.url = self.engine.read()["http"]
        except AssertionError as error:
            raise AssertionError(Path(self.log.name).read_text()) from error

    def kill_engine(self):
        self.url = None  # another program could take the port
        self.engine.kill()
        self.engine.wait()

    def forward(self, request):
        return send(url, request) if (url := self.url) else None

    def tekild(self, words, *more):
        done = subprocess.run([BIN / "tekild", *words.split(), *more, "--workspace", self.workspace, "--json"],
                              capture_output=True, text=True)
        assert done.returncode == 0, done
        return json.loads(done.stdout.splitlines()[-1])

    def sql(self, statement):
        directory = self.tekild("workspace status")["socketDirectory"]
        subprocess.run(["psql", "-Xq", "-h", directory, "-U", "tekil_owner", "-d", "tekil", "-c", statement],
                       check=True, stdout=subprocess.DEVNULL)

    def bank(self, path, body=None):
        request = Request("GET", path) if body is None else Request("POST", path, json.dumps(body))
        response = send(self.bank_url, request)
        assert response.status < 300, response
        return json.loads(response.body)

    def script(self, *rules):
        self.bank("/script", {"rules": rules})

    def release(self):
        self.script()
        self.bank("/release", {})
