"""Runs packaging/setup as if on other systems, with stand-ins for the package manager. It installs nothing."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SETUP = Path(__file__).resolve().parents[2] / "packaging/setup"


class SetupTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.commands = self.folder / "commands"
        self.commands.touch()
        # As an ordinary user, setup makes every change through sudo.
        self.program("id", "echo 1000")
        self.program("sudo", f'echo "$@" >>{self.commands}')
        self.program("dpkg-query", "true")

    def program(self, name, script):
        (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / name).chmod(0o755)

    def setup(self, system, version):
        release = self.folder / "os-release"
        release.write_text(f'ID={system}\nVERSION_ID="{version}"\n')
        self.commands.write_text("")
        environment = os.environ | {"PATH": f"{self.folder}:{os.environ['PATH']}", "TEKIL_OS_RELEASE": str(release)}
        return subprocess.run([SETUP], env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True)

    def installed_on(self, system, version):
        self.assertEqual(self.setup(system, version).returncode, 0)
        return set(self.commands.read_text().partition("--no-install-recommends")[2].split())

    def test_known_systems_get_their_own_boost_and_postgresql(self):
        for system, version, boost in (("debian", "12", "libboost-json1.81-dev"), ("debian", "13", "libboost-json-dev"),
                                       ("ubuntu", "24.04", "libboost-json-dev")):
            with self.subTest(f"{system} {version}"):
                packages = self.installed_on(system, version)
                self.assertEqual({name for name in packages if "boost" in name or "postgresql" in name},
                                 {boost, "postgresql"})

    def test_a_provided_package_is_not_installed_again(self):
        self.program("dpkg-query", "echo 'installed qt6-base-dev libqt6opengl6-dev (= 6.8), other '\n"
                                   "echo 'config-files cmake  '")
        packages = self.installed_on("debian", "13")
        self.assertEqual(packages & {"qt6-base-dev", "libqt6opengl6-dev", "cmake"}, {"cmake"})

    def test_another_system_continues_if_it_has_everything(self):
        result = self.setup("fedora", "42")
        self.assertEqual((result.returncode, result.stderr, self.commands.read_text()), (0, "", ""))

    def test_another_system_gets_a_list_of_what_is_missing(self):
        self.program("pkg-config", f'[ "$2" != libzip ] && exec {shutil.which("pkg-config")} "$@"')
        self.program("cmake", "echo cmake version 3.9.1")
        result = self.setup("fedora", "42")
        self.assertEqual((result.returncode, self.commands.read_text()), (1, ""))
        self.assertIn("fedora 42", result.stderr)
        self.assertEqual(result.stderr.splitlines()[2:],
                         ["  CMake 3.25 or later [cmake]", "  libzip, with headers [libzip-dev]"])


unittest.main()
