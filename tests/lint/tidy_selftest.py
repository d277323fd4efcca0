"""Checks that batching and caching in .ci/tidy.py hide no finding."""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class TidyTest(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.root / "core").mkdir()
        shutil.copy(ROOT / ".clang-tidy", self.root)
        self.write("a.h", "int first();")
        self.write("a.cpp", '#include "core/a.h"')
        self.write("b.cpp", "int second();")
        commands = [{"file": f"core/{name}.cpp", "command": f"c++ -I{self.root}"} for name in "ab"]
        (self.root / "compile_commands.json").write_text(json.dumps(commands))

    def write(self, name, text):
        (self.root / "core" / name).write_text(text + "\n")

    def expect(self, names, code, text):
        result = subprocess.run([sys.executable, "-B", ROOT / ".ci/tidy.py", "."], cwd=self.root, text=True,
                                input="\n".join(f"core/{name}" for name in names), capture_output=True,
                                env=os.environ | {"XDG_CACHE_HOME": str(self.root)})
        self.assertIn(text, result.stdout + result.stderr)
        self.assertEqual(result.returncode, code)

    def test_a_changed_header_is_checked_again_until_it_passes(self):
        self.expect(["a.h"], 0, "1 not cached")
        self.expect(["a.h"], 0, "0 not cached")
        self.write("a.h", "int Bad_Name();")
        self.expect(["a.h"], 1, "Bad_Name")
        self.expect(["a.h"], 1, "Bad_Name")

    def test_a_finding_in_a_batch_is_reported(self):
        self.write("b.cpp", "int Bad_Name();")
        self.expect(["a.cpp", "b.cpp"], 1, "Bad_Name")

    def test_sources_that_clash_are_checked_apart(self):
        self.write("b.cpp", "long first();")
        self.expect(["a.cpp", "b.cpp"], 0, "in 1 batches")

    def test_a_file_outside_the_build_fails(self):
        self.expect(["c.cpp"], 1, "no build compiles core/c.cpp")


unittest.main()
