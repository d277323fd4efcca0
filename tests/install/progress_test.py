"""Checks what packaging/run prints while it builds."""
import subprocess
import sys
import unittest
from pathlib import Path

PACKAGING = Path(__file__).resolve().parents[2] / "packaging"
sys.path.insert(0, str(PACKAGING))
from progress import progress  # noqa: E402


def shown(*timed_lines):
    times = iter([0, *(second for second, line in timed_lines if "globbed" not in line)])
    return list(progress("the console", (line + "\n" for _, line in timed_lines), lambda: next(times)))


class ProgressTest(unittest.TestCase):
    def test_a_build_without_work_prints_nothing(self):
        self.assertEqual(shown((0, "[0/2] Re-checking globbed directories..."), (1, "ninja: no work to do.")), [])

    def test_the_time_left_follows_the_pace_so_far(self):
        steps = [(1, "[1/200] a"), (5, "[2/200] b"), (20, "[10/200] c"), (60, "[50/200] d"), (200, "[190/200] e")]
        self.assertEqual(shown(*steps), ["run: building the console, in 200 steps",
                                         "run: 5% built, estimating the time left",
                                         "run: 25% built, about 2 min left",
                                         "run: 95% built, less than a minute left"])

    def test_errors_pass_through(self):
        self.assertEqual(shown((1, "FAILED: a.o"), (1, "a.cpp:1: error")), ["FAILED: a.o", "a.cpp:1: error"])

    def test_the_script_shows_errors_on_standard_error(self):
        ended = subprocess.run([sys.executable, "-B", PACKAGING / "progress.py", "the console"],
                               input=b"a.cpp:1: error \xff\n", capture_output=True, check=True)
        self.assertEqual((ended.stdout, ended.stderr[:15]), (b"", b"a.cpp:1: error "))


if __name__ == "__main__":
    unittest.main()
