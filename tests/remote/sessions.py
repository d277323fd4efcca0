"""Remote desktop sessions, seen from the clients. tests/remote/run starts this inside its root."""
import re
import shutil
import socket
import struct
import time
import unittest
from pathlib import Path

import host
from client import SIZE, Client, Rdesktop, console_of, output
from host import PASSWORD
from installation import call
from web import wait_for

SERVER = "host=/var/tmp/database dbname=tekil"
IS_OLD_XRDP = "xrdp 0.9.21" in output("xrdp", "--version")
SharingClient = Rdesktop if IS_OLD_XRDP else Client
USERS = "first", "second"
REFUSAL = re.compile("login failed|not authorized|could not be authenticated")
TURKISH = "ığüşiöçİĞÜŞIÖÇ"
IMPORT_BUTTON, EXPORT_BUTTON, CLOSE_BUTTON = (222, 817), (SIZE[0] - 170, 93), (SIZE[0] - 11, 10)
DISMISS_BUTTON = 383, 385  # of xrdp's connection log
# The first message of RDP, up to the protocols that the client offers, and the values of its negotiation.
CONNECTION_REQUEST = bytes.fromhex("03000013 0ee00000000000 01000800")
PROTOCOL_RDP, PROTOCOL_SSL, NEGOTIATION_RESPONSE, NEGOTIATION_FAILURE, SSL_REQUIRED_BY_SERVER = 0, 1, 2, 3, 1


def setUpModule():
    global site
    host.prepare()
    host.follow("Configure")
    site = unittest.enterModuleContext(host.database())
    engine = unittest.enterModuleContext(site.engine())
    unittest.enterModuleContext(host.changed("console.conf", SERVER=f"'{SERVER}'"))
    site.pay(engine, "invoice-1")
    for user in USERS:
        host.add_account(user)
        site.add_operator(user, "finance")
    host.restart_xrdp()


def programs_of(user):
    return set(output("pgrep", "--uid", user, "--runstates", "D,R,S", "--list-name").split()[1::2])


def has_session(user):
    return bool(programs_of(user))


def has_mount(user):
    return f"/home/{user}/thinclient_drives" in Path("/proc/mounts").read_text()


def log_since_now(name):
    file = Path("/var/log", name)
    start = file.stat().st_size
    return lambda: file.read_bytes()[start:].decode(errors="replace")


class SessionTest(unittest.TestCase):
    def connect(self, user, *options, kind=Client, password=PASSWORD, **keywords):
        if user in USERS:
            self.addCleanup(self.end_session, user)
        client = self.enterContext(kind(user, password, *options, **keywords))
        client.callback(client.screenshot, f"{self._testMethodName}-{user}")
        return client

    def end_session(self, user):
        output("pkill", "--uid", user, "--exact", "tekil|xmessage")
        wait_for(f"{user}'s session to end", lambda: not has_session(user))
        # The console would remember the login, and start in the password field.
        shutil.rmtree(f"/home/{user}/.config/tekil", ignore_errors=True)

    def open_console(self, user, *options, **keywords):
        client = self.connect(user, *options, **keywords)
        client.wait_for_window("· Tekil$")
        client.wait_for_picture()
        return client

    def sign_in(self, client):
        client.type(f"{client.user}\t{site.passwords[client.user]}")
        client.press("Return")
        client.wait_for_window(f"· {client.user} · Tekil")
        return client

    def assert_refused(self, user):
        log = log_since_now("xrdp.log")
        self.connect(user)
        wait_for("a verdict", lambda: REFUSAL.search(log()) or console_of(user))
        self.assertEqual(output("pgrep", "--uid", user, "--exact", "Xorg|tekil"), "")

    def test_two_users_work_at_once_and_cannot_read_each_other(self):
        for user in USERS:
            Path("/home", user).chmod(0o755)
        first, second = clients = [self.sign_in(self.open_console(user)) for user in USERS]
        self.assertEqual(site.server.sql("""select distinct usename from pg_stat_activity
                                             where application_name like 'tekil console%' order by 1""").split(),
                         list(USERS))
        for client, other in (first, second), (second, first):
            readable = ["find", f"/home/{other.user}", "/tmp", "/var/tmp", "-user", other.user, "-readable",
                        "(", "-type", "f", "-o", "-type", "d", ")", "!", "-name", ".X*-lock"]
            self.assertIn(f"/home/{other.user}/.config/tekil", other.in_session(*readable))
            self.assertEqual(client.in_session(*readable), "")
            self.assertIn("dimensions", other.in_session("xdpyinfo", "-display", other.session_display()))
            self.assertEqual(client.in_session("xdpyinfo", "-display", other.session_display()), "")
        first.click(*CLOSE_BUTTON)
        wait_for("closing the console to end the session", lambda: not has_session("first"))
        wait_for("the client to close", lambda: not first.is_connected())
        self.assertEqual([client.is_connected() for client in clients], [False, True])

    def test_a_crash_of_the_file_sharing_does_not_affect_the_next_session(self):
        client = self.open_console("first", kind=SharingClient)
        self.wait_for_shared_folder(client)
        output("pkill", "-KILL", "--uid", "first", "--exact", "xrdp-chansrv")
        self.end_session("first")
        self.wait_for_shared_folder(self.open_console("first", kind=SharingClient))

    def test_the_console_is_alone_and_follows_the_size_of_the_screen(self):
        own_script = Path("/home/first/startwm.sh")
        own_script.write_text("#!/bin/sh\nexec xmessage other\n")
        own_script.chmod(0o755)
        self.addCleanup(own_script.unlink)
        client = self.open_console("first")
        self.assertEqual(programs_of("first") - {"sleep", "xprop"},
                         {"Xorg", "xrdp-chansrv", "bash", "openbox", "tekil"})

        def fills(width, height):
            size = re.findall(r"Geometry: (\d+)x(\d+)", client.in_session("xdotool", "getactivewindow",
                                                                          "getwindowgeometry"))
            return size and int(size[0][0]) == width and 0 <= height - int(size[0][1]) < 30
        self.assertTrue(fills(*SIZE))
        client.xdotool("search", "--name", "FreeRDP", "windowsize", 1280, 800)
        wait_for("the console to follow", lambda: fills(1280, 800))

    def test_turkish_text_passes_through_the_keyboard_and_the_clipboard(self):
        client = self.open_console("first", layout="tr")

        def field_is(text):
            client.press("ctrl+a", "ctrl+c")
            return client.clipboard() == text
        client.type(TURKISH)
        wait_for("the typed text in the client's clipboard", lambda: field_is(TURKISH))
        client.copy("ödeme-ş")
        wait_for("the session to offer the copied text",
                 lambda: client.in_session("timeout", "5", "xclip", "-selection", "clipboard", "-out") == "ödeme-ş")
        client.press("End", "ctrl+v")
        wait_for("the pasted text", lambda: field_is(TURKISH + "ödeme-ş"))

    def test_the_sign_in_window_takes_a_password_from_a_turkish_keyboard(self):
        host.shell("echo second:gizli.pin-1 | chpasswd")
        self.addCleanup(host.shell, f"echo second:{PASSWORD} | chpasswd")
        log = log_since_now("xrdp.log")
        client = self.connect("second", password="wrong", layout="tr")
        wait_for("the refusal", lambda: REFUSAL.search(log()))
        client.wait_for_picture()
        self.assertFalse(has_session("second"))
        client.click(*DISMISS_BUTTON)
        wait_for("the sign-in window", lambda: client.colour_at(SIZE[0] // 2, SIZE[1] // 2 + 180) == "dedede")
        client.screenshot("sign-in-window")
        client.type("gizli.pin-1")
        client.press("Return")
        client.wait_for_window("· Tekil$")

    def test_files_travel_both_ways_also_after_a_reconnect(self):
        client = self.sign_in(self.open_console("first", kind=SharingClient, layout="tr"))
        console = console_of("first")
        self.wait_for_shared_folder(client)
        day = site.server.sql("select (min(created_at) at time zone 'UTC')::date from tekil.payment")
        (client.folder / "mutabakat-ığş.csv").write_bytes(call(site.bank, "GET", f"/settlement?date={day}")[1])
        client.press("ctrl+o")
        client.wait_for_window("Import settlement files")
        client.screenshot("file-chooser")
        client.type("My computer/Shared/mutabakat-ığş.csv")
        client.press("Return")
        wait_for("the preview's dark Import button", lambda: client.colour_at(*IMPORT_BUTTON) < "40")
        client.click(*IMPORT_BUTTON)
        imported = "select name, inserted_count from tekil.settlement_file"
        self.assertEqual(wait_for("the import", lambda: site.server.sql(imported)), "mutabakat-ığş.csv|1")

        client.close()
        wait_for("the folder to go", lambda: not has_mount("first"))
        client = self.connect("first", kind=SharingClient, layout="tr")
        self.wait_for_shared_folder(client)
        client.wait_for_picture()
        self.assertEqual(console_of("first"), console)
        client.click(80, 248)  # Transactions
        wait_for("the export's file chooser", lambda: client.active_title() == "Export" or client.click(*EXPORT_BUTTON))
        client.type("My computer/Shared/ödemeler.csv")
        client.press("Return")
        wait_for("the export on the client", (client.folder / "ödemeler.csv").exists)
        self.assertRegex((client.folder / "ödemeler.csv").read_text(), r"Completed,.*,invoice-1,")
        self.assertEqual([file.name for file in client.folder.iterdir()], ["ödemeler.csv"])
        self.assertEqual(output("runuser", "-u", "second", "--", "ls", "/home/first/thinclient_drives/Shared"), "")

    def wait_for_shared_folder(self, client):
        wait_for("the shared folder", lambda: "Shared" in client.in_session("ls", "/home/first/thinclient_drives"))

    def test_root_and_accounts_outside_the_group_are_refused(self):
        host.shell(f"""useradd --create-home outsider; gpasswd --add root tekil-remote
                       printf '%s:{PASSWORD}\\n' root outsider | chpasswd""")
        self.assert_refused("outsider")
        self.assert_refused("root")

    def test_a_client_without_tls_is_refused(self):
        # FreeRDP's /sec:rdp would prove nothing: it also fails against a server that allows it.
        def response_to(protocols):
            with socket.create_connection(("127.0.0.1", 3389), timeout=60) as connection:
                connection.sendall(CONNECTION_REQUEST + struct.pack("<I", protocols))
                return struct.unpack("<11xB3xI", connection.recv(19, socket.MSG_WAITALL))
        self.assertEqual(response_to(PROTOCOL_SSL), (NEGOTIATION_RESPONSE, PROTOCOL_SSL))
        self.assertEqual(response_to(PROTOCOL_RDP), (NEGOTIATION_FAILURE, SSL_REQUIRED_BY_SERVER))

    @unittest.skipIf(IS_OLD_XRDP, "xrdp 0.9.21 has no AllowAlternateShell")
    def test_a_client_cannot_choose_another_program(self):
        self.open_console("first", "/shell:/usr/bin/xev")
        self.assertNotIn("xev", programs_of("first"))

    def test_an_idle_session_is_disconnected_and_then_ends(self):
        self.addCleanup(host.restart_xrdp)
        with host.changed("sesman.ini", IdleTimeLimit=20, DisconnectedTimeLimit=60):
            host.restart_xrdp()
            client = self.open_console("first")
            client.press("a")
            idle_since = time.monotonic()
            wait_for("the disconnect", lambda: not client.is_connected())
            self.assertGreater(time.monotonic() - idle_since, 15)
            self.assertTrue(console_of("first"))
            wait_for("the session to end", lambda: not has_session("first"))

    def test_the_standby_reaches_the_console(self):
        standby = f"{SERVER} connect_timeout=9"
        with host.changed("console.conf", STANDBY=f"'{standby}'"):
            self.sign_in(self.open_console("first"))
        self.assertEqual(Path("/proc", console_of("first"), "cmdline").read_text().split("\0")[1:-1],
                         ["--connect", SERVER, "--standby", standby])

    def test_a_wrong_configuration_is_shown_to_the_user(self):
        for server in "''", "'unclosed", "'not a connection string'":
            with self.subTest(server), host.changed("console.conf", SERVER=server):
                client = self.connect("first")
                wait_for("the message", lambda: "xmessage" in programs_of("first") and client.active_title())
                client.wait_for_picture()
                client.screenshot(f"message-{len(server)}")
                client.press("Return")
                wait_for("the session to end", lambda: not has_session("first"))


unittest.main(verbosity=2)
