"""The remote desktop host, set up with the commands of docs/remote-desktop.md, and its database."""
import contextlib
import re
import shutil
import subprocess
from pathlib import Path

from client import output
from installation import Installation, serving
from postgres import Postgres
from web import wait_for

SETTINGS = Path("/etc/tekil/remote")
PASSWORD = "password-of-account"


def shell(command):
    subprocess.run(["bash", "-ec", command], cwd="/root", check=True, stdout=subprocess.DEVNULL)


def follow(heading, before=""):
    shell(f"{before}\nsource /opt/follow.bash; page=/opt/remote-desktop.md follow '{heading}'")


def is_listening(port):
    return bool(output("ss", "-Hltn", f"sport = :{port}"))


def restart_xrdp():
    shell("systemctl restart xrdp")
    wait_for("xrdp to listen", lambda: is_listening(3389) and "xrdp-sesman" in output("ss", "-Hlptx"))


def add_account(name):
    follow("Add a user", f'NAME={name}; passwd() {{ echo "$1:{PASSWORD}" | chpasswd; }}')


@contextlib.contextmanager
def changed(name, **values):
    """Changes or adds settings in a file of /etc/tekil/remote."""
    file = SETTINGS / name
    text = original = file.read_text()
    for key, value in values.items():
        text, count = re.subn(rf"(?m)^{key}=.*", f"{key}={value}", text)
        text += "" if count else f"{key}={value}\n"
    file.write_text(text)
    try:
        yield
    finally:
        file.write_text(original)


@contextlib.contextmanager
def database():
    folder = Path("/var/tmp/database")
    folder.mkdir()
    shutil.chown(folder, "postgres")
    server = Postgres(max(Path("/usr/lib/postgresql").glob("*/bin")), folder, 5432)
    server.start()
    try:
        with serving("tekil-bank") as bank:
            site = Installation(server, bank)
            site.set_up()
            yield site
    finally:
        server.stop()


def prepare():
    shell("""ip link set lo up
             mount -t tmpfs tmpfs /dev/shm
             openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout remote.key -out remote.crt 2>&1
             cp remote.crt ca.crt""")
