"""Checks the contents, dependencies and metadata of the packages that packaging/package wrote, without installing."""
import platform
import re
import subprocess
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]
VERSION = re.findall(r"project\(Tekil VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[0]
PACKAGES = ROOT / "build/packages"
SCRATCH = tempfile.TemporaryDirectory()
SERVER, CONSOLE, REMOTE = (Path(SCRATCH.name, name) for name in ("tekil-server", "tekil", "tekil-remote"))
BOOKWORM = platform.freedesktop_os_release().get("VERSION_CODENAME") == "bookworm"
POSTGRES, QT_CORE = ("postgresql-15", "libqt6core6") if BOOKWORM else ("postgresql-17", "libqt6core6t64")
UNIT = SERVER / ("lib" if BOOKWORM else "usr/lib") / "systemd/system/tekild.service"
DOCS = SERVER / "usr/share/doc/tekil-server"


def run(*command) -> str:
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if done.returncode:
        raise AssertionError(f"{command} exited with {done.returncode}:\n{done.stdout}")
    return done.stdout


def deb(package: Path) -> Path:
    architecture = "all" if package == REMOTE else run("dpkg", "--print-architecture").strip()
    return PACKAGES / f"{package.name}_{VERSION}_{architecture}.deb"


def relation(package: Path, field: str) -> set:
    """The first alternative of each entry, without its version."""
    return {entry.split()[0] for entry in run("dpkg-deb", "--field", deb(package), field).split(",")}


def files(directory: Path) -> set:
    return {str(path.relative_to(directory)) for path in directory.rglob("*")
            if path.is_file() and not {"DEBIAN", "__pycache__"} & set(path.parts)}


def setting(name: str) -> str:
    return re.findall(rf"^{name}=(.*)", UNIT.read_text(), re.M)[-1]


def setUpModule():
    unittest.addModuleCleanup(SCRATCH.cleanup)
    for package in SERVER, CONSOLE, REMOTE:
        run("dpkg-deb", "--raw-extract", deb(package), package)


class Packages(unittest.TestCase):
    def test_there_are_three_packages_with_no_file_in_common(self):
        self.assertEqual(set(PACKAGES.glob("*.deb")), {deb(SERVER), deb(CONSOLE), deb(REMOTE)})
        self.assertEqual(files(SERVER) & files(CONSOLE) | files(REMOTE) & (files(SERVER) | files(CONSOLE)), set())

    def test_the_clients_have_the_version_of_the_packages(self):
        self.assertEqual({path.name for path in PACKAGES.iterdir() if path.suffix != ".deb"},
                         {f"tekil-{VERSION}-py3-none-any.whl", f"tekil-{VERSION}.tgz"})

    def test_the_example_shop_finds_its_client_and_leaves_no_files(self):
        run("env", "TEKIL_API_KEY=tk_1", "TEKIL_WEBHOOK_SECRET=whsec_AAAA", sys.executable, "-IS", "-c",
            "import runpy, sys; runpy.run_path(sys.argv[1])", DOCS / "docs/examples/shop.py")
        self.assertEqual(list(DOCS.rglob("__pycache__")), [])

    def test_the_remote_desktop_keeps_its_settings_in_conffiles_and_creates_its_group(self):
        self.assertEqual(set((REMOTE / "DEBIAN/conffiles").read_text().split()),
                         {f"/etc/{name}" for name in files(REMOTE / "etc")})
        self.assertLessEqual({"tekil", "xrdp", "xorgxrdp", "fuse3", "openbox", "xauth", "x11-utils"},
                             relation(REMOTE, "Depends"))
        self.assertIn("systemd-sysusers", (REMOTE / "DEBIAN/postinst").read_text())

    def test_the_programs_report_the_version_of_the_packages(self):
        self.assertEqual(files(SERVER / "usr/bin"), {"tekild", "tekil-bank"})
        self.assertEqual(files(CONSOLE / "usr/bin"), {"tekil"})
        for program in SERVER / "usr/bin/tekild", CONSOLE / "usr/bin/tekil":
            self.assertIn(VERSION, run(program, "--version"))

    def test_the_server_needs_no_gui_library_and_no_local_database(self):
        depends = relation(SERVER, "Depends")
        self.assertLessEqual({"libpq5", "ca-certificates", "tzdata"}, depends)
        self.assertEqual({name for name in depends if re.match("libqt|libx|libgl|fonts|postgresql", name)},
                         {QT_CORE})
        self.assertIn(POSTGRES, relation(SERVER, "Recommends"))

    def test_the_console_depends_on_what_it_loads_at_run_time(self):
        self.assertLessEqual({"libqt6gui6", "libqt6sql6-psql", POSTGRES, "fonts-lato", "fonts-hack",
                              "qt6-translations-l10n", "ca-certificates", "tzdata"}, relation(CONSOLE, "Depends"))

    def test_the_server_ships_its_data_files_and_documents(self):
        folders = {f"{folder}/{name}" for folder in ("backup", "cluster")
                   for name in files(ROOT / "packaging" / folder) - {"README.md"}}
        self.assertEqual(files(SERVER / "usr/share/tekil-server"),
                         {"roles.sql", "openapi.json", "provider-openapi.json",
                          "tekil.rules.yml", "install-postgres"} | folders)
        for package in SERVER, CONSOLE:
            self.assertFalse((package / "usr/share/tekil").exists(), "under ~/.local, that is the default workspace")
        self.assertEqual(files(DOCS / "docs"), files(ROOT / "docs"))

    def test_every_link_of_every_document_works(self):
        links = {(page, link) for page in Path(SCRATCH.name).rglob("*.md")
                 for link in re.findall(r"\]\((?!\w+:)([^)#]+)", page.read_text())}
        self.assertIn((DOCS / "README.md", "docs/how-it-works.md"), links)
        self.assertEqual({(page, link) for page, link in links if not (page.parent / link).exists()}, set())

    def test_the_runbook_has_every_alarm(self):
        rules = (SERVER / "usr/share/tekil-server/tekil.rules.yml").read_text()
        alarms = set(re.findall(r'alarm="(\w+)"', rules) + re.findall(r"alert: (\w+)\n(?!.*alarm=)", rules))
        self.assertGreater(len(alarms), 20)
        runbook = (DOCS / "docs/alarms.md").read_text().partition("## Runbook")[2]
        rows = "".join(re.findall(r"^\| [^|]+", runbook, re.M))
        self.assertEqual(alarms - set(re.findall(r"`(\w+)`", rows)), set())

    def test_the_manual_pages_name_every_option_and_command(self):
        for package, name in (SERVER, "tekild"), (SERVER, "tekil-bank"), (CONSOLE, "tekil"):
            page = run("env", "LC_ALL=C", "MANWIDTH=200", "man", "--warnings", "--local-file",
                       package / f"usr/share/man/man1/{name}.1.gz")
            self.assertNotIn("warning", page)
            words = re.findall(r"^  ([a-z]+|--[a-z-]+)", run(package / "usr/bin" / name, "--help"), re.M)
            self.assertTrue(words)
            self.assertEqual([word for word in words if not re.search(rf"^ {{7}}(\S+, )?{word}\b", page, re.M)], [])

    def test_no_script_starts_the_engine_or_deletes_anything(self):
        scripts = "".join(path.read_text() for package in (SERVER, CONSOLE) for path in package.glob("DEBIAN/p*"))
        code = re.sub(r"(?m)^\s*#.*", "", scripts)
        self.assertEqual(re.findall(r"\b(?:rm|deluser|userdel|start|restart|systemd-tmpfiles)\b", code), [])
        self.assertIn("systemd-sysusers", code)
        self.assertIn("stop tekild.service", code)

    def test_the_unit_runs_the_packaged_program_and_configuration(self):
        self.assertEqual(setting("ExecStart"), '"/usr/bin/tekild" run --config "/etc/tekil/tekild.toml"')
        self.assertEqual((SERVER / "DEBIAN/conffiles").read_text(), "/etc/tekil/tekild.toml\n")
        self.assertIn(f"u {setting('User')} ", (SERVER / "usr/lib/sysusers.d/tekil.conf").read_text())
        config = tomllib.loads((SERVER / "etc/tekil/tekild.toml").read_text())
        self.assertEqual(Path(config["audit_key"]).parent, Path("/var/lib", setting("StateDirectory")))
        self.assertNotEqual(setting("StateDirectory"), "tekil", "that is root's default workspace")
        self.assertGreater(int(setting("TimeoutStopSec").removesuffix("s")), 10)
        self.assertGreaterEqual(int(setting("LimitNOFILE")), 12000 + 512)

    def test_systemd_accepts_the_unit_and_rates_it_as_hardened(self):
        copy = Path(SCRATCH.name, UNIT.name)
        copy.write_text(UNIT.read_text().replace("/usr/bin/tekild", f"{SERVER}/usr/bin/tekild"))
        self.assertEqual(run("systemd-analyze", "verify", "--man=no", "--recursive-errors=no", copy), "")
        report = run("systemd-analyze", "security", "--offline=true", copy)
        self.assertLess(float(re.findall(r"exposure level for \S+: ([\d.]+)", report)[0]), 2)

    def test_the_desktop_entry_and_appstream_data_are_valid_and_current(self):
        share = CONSOLE / "usr/share"
        self.assertEqual(run("desktop-file-validate", share / "applications/tekil.desktop"), "")
        icon = re.findall(r"^Icon=(.*)", (share / "applications/tekil.desktop").read_text(), re.M)[0]
        self.assertTrue((share / f"icons/hicolor/scalable/apps/{icon}.svg").exists())
        [metainfo] = share.glob("metainfo/*")
        done = subprocess.run(["appstreamcli", "validate", "--no-net", metainfo], capture_output=True, text=True)
        if done.returncode != 0:  # Debian 13's validator asks for a homepage, and the project has none
            self.assertEqual(re.findall(r"^[EW]: \S+ (\S+)", done.stdout, re.M), ["url-homepage-missing"], done)
        self.assertEqual(ElementTree.parse(metainfo).find("releases/release").get("version"), VERSION)


if __name__ == "__main__":
    unittest.main()
