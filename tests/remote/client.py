"""An operator's computer: FreeRDP on a virtual display, with one shared folder. All input goes through the client."""
import contextlib
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from web import wait_for

FREERDP3 = shutil.which("xfreerdp3")
SCREENSHOTS = Path("/root/screenshots")
SIZE = 1440, 900
LAYOUTS = {"us": "0x409", "tr": "0x41f"}


def output(*command, **options):
    return subprocess.run(command, capture_output=True, text=True, timeout=60, **options).stdout


def console_of(user):
    """The process id of the user's console, or an empty string."""
    return output("pgrep", "--uid", user, "--exact", "tekil").strip()


class Client(contextlib.ExitStack):
    def __init__(self, user, password, *options, layout="us"):
        super().__init__()
        self.user = user
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.log = self.enter_context(tempfile.NamedTemporaryFile("w+"))
        self.environment = dict(os.environ)
        display = self.spawn("Xvfb", "-displayfd", "1", "-noreset", "-screen", "0", "%dx%dx24" % SIZE,
                             stdout=subprocess.PIPE)
        self.environment["DISPLAY"] = ":" + display.stdout.readline().strip()
        output("setxkbmap", layout, env=self.environment)
        self.process = self.connect(password, layout, options)

    def connect(self, password, layout, options):
        fingerprint = output("openssl", "x509", "-in", "/root/remote.crt", "-noout", "-fingerprint", "-sha256")
        return self.spawn(
            FREERDP3 or "xfreerdp", "/v:127.0.0.1", f"/u:{self.user}", f"/p:{password}", "/size:%dx%d" % SIZE,
            "/cert:deny,fingerprint:sha256:" + fingerprint.partition("=")[2].strip().lower(), "/dynamic-resolution",
            ("/kbd:layout:" if FREERDP3 else "/kbd:") + LAYOUTS[layout], "+clipboard",
            f"/drive:Shared,{self.folder}", *options, stdout=self.log)

    def spawn(self, *command, **options):
        process = self.enter_context(subprocess.Popen(command, env=self.environment, stderr=self.log, text=True,
                                                      **options))
        self.callback(process.terminate)
        return process

    def is_connected(self):
        return self.process.poll() is None

    def session_display(self):
        return "".join(re.findall(r" (:\d+) ", output("pgrep", "--uid", self.user, "--list-full", "--exact", "Xorg")))

    def in_session(self, *command):
        """Runs a command as the user on the session's display, to observe it."""
        return output("runuser", "-u", self.user, "--", "env", f"DISPLAY={self.session_display()}", *command, cwd="/")

    def active_title(self):
        return self.in_session("xdotool", "getactivewindow", "getwindowname").strip()

    def wait_for_window(self, title):
        wait_for(f"{self.user}'s window '{title}'", lambda: re.search(title, self.active_title()))

    def xdotool(self, *arguments):
        return output("xdotool", *map(str, arguments), env=self.environment)

    def press(self, *keys):
        self.xdotool("key", "--delay", 50, *keys)

    def type(self, text):
        self.xdotool("type", "--delay", 30, text)

    def click(self, x, y):
        self.xdotool("mousemove", x, y, "click", 1)

    def copy(self, text):
        subprocess.run(["xclip", "-selection", "clipboard"], input=text.encode(), env=self.environment, check=True,
                       stdout=self.log, stderr=self.log)

    def clipboard(self):
        return output("timeout", "5", "xclip", "-selection", "clipboard", "-out", env=self.environment)

    def pixels(self):
        return subprocess.run("xwd -root | xwdtopnm | pnmdepth 255", shell=True, env=self.environment,
                              capture_output=True).stdout[-3 * SIZE[0] * SIZE[1]:]

    def colour_at(self, x, y):
        return self.pixels()[3 * (y * SIZE[0] + x):][:3].hex()

    def wait_for_picture(self):
        """Input that is sent before the client shows a window is lost."""
        wait_for("a light window on the client", lambda: sum(value > 200 for value in self.pixels()[::101]) > 100)

    def screenshot(self, name):
        SCREENSHOTS.mkdir(exist_ok=True)
        output("sh", "-c", f"xwd -root | xwdtopnm | pnmtopng >{SCREENSHOTS}/{name}.png", env=self.environment)
        shutil.copy(self.log.name, SCREENSHOTS / f"{name}.log")


class Rdesktop(Client):
    """FreeRDP 2.11 and later cannot share a folder with xrdp 0.9.21, so on Debian 12 rdesktop does that part."""

    def connect(self, password, layout, options):
        self.environment["HOME"] = self.enter_context(tempfile.TemporaryDirectory())
        process = self.spawn("rdesktop", "-u", self.user, "-p", password, "-g", "%dx%d" % SIZE, "-a", "32",
                             "-k", {"us": "en-us"}.get(layout, layout), "-r", f"disk:Shared={self.folder}",
                             "-r", "clipboard:CLIPBOARD", *options, "127.0.0.1", stdin=subprocess.PIPE, stdout=self.log)
        process.stdin.write("yes\n")  # trusts the test's certificate
        process.stdin.flush()
        return process
