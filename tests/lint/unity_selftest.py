"""Checks that cmake/unity.py never joins two sources if one could change the meaning of the other."""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[2] / "cmake/unity.py"


def local(declaration):
    return f"namespace tekil {{\n\nnamespace {{\n\n{declaration}\n\n}} // namespace\n\n}} // namespace tekil\n"


class UnityTest(unittest.TestCase):
    def group(self, *texts):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for number, text in enumerate(texts):
            (self.root / f"{number:02}.cpp").write_text(text)
        return self.again()

    def again(self):
        command = [sys.executable, "-B", SCRIPT, self.root, self.root / "unity", *self.root.glob("*.cpp")]
        subprocess.check_call(command)
        return [Path(name) for name in (self.root / "unity/compiled").read_text().split(";")]

    def test_unrelated_sources_share_a_file_that_names_no_absolute_path(self):
        [unit] = self.group(local("int one();"), local("int two();") + 'int x = a.one + f("one"); // one\n')
        self.assertEqual(unit.read_text(), '#include "00.cpp"\n#include "01.cpp"\n')

    def test_a_local_name_keeps_sources_apart_in_either_order(self):
        user = "void f()\n{\n    use(shared);\n}\n"
        for text in (local("Error shared(std::string text)\n{\n}"),
                     local("[[nodiscard]] std::function<void(int)> shared();"),
                     local("std::vector<std::pair<int, int>>\nshared(int count);"),
                     local("template <class T>\nstruct shared final : Base {\n};"),
                     local("struct First {\n};\n\nconst char* const shared[] = {};"),
                     local("enum shared : std::uint8_t { Id };"),
                     local("class shared : public ui::Base {\n};"),
                     local("enum Column : int {\n    Id = 1,\n    shared\n};"),
                     "using shared = int;\n", "constexpr int shared = 1;\n", "static void shared();\n"):
            with self.subTest(text):
                self.assertEqual(len(self.group(text, user)), 2)
                self.assertEqual(len(self.group(user, text)), 2)

    def test_names_that_cannot_clash_keep_no_sources_apart(self):
        for first, second in (("const Row* Panel::row() const\n{\n}\n", "const int kOne = 1;\n"),
                              ("class View::Head : public QWidget {\n};\n", "QWidget* make();\n"),
                              ("const Flow& flow()\n{\n}\n", "int x = flow();\n"),
                              (local("struct Kind {\n};"), "void f(Row::Kind kind);\n"),
                              (local("using Kind = Row::Kind;"), local("using Kind = Row::Kind;"))):
            with self.subTest(first):
                self.assertEqual(len(self.group(first, second)), 1)

    def test_constants_and_different_aliases_keep_sources_apart(self):
        self.assertEqual(len(self.group("const Text kOne(1);\n", "int x = kOne;\n")), 2)
        self.assertEqual(len(self.group("using Kind = Row::Kind;\n", "using Kind = Cell::Kind;\n")), 2)

    def test_a_name_from_an_included_header_keeps_sources_apart(self):
        self.assertEqual(len(self.group(local("int shared();"), '#include "outer.h"\n')), 1)
        (self.root / "outer.h").write_text('#include "inner.h"\n')
        (self.root / "inner.h").write_text("int shared(long count);\n")
        self.assertEqual(len(self.again()), 2)

    def test_macros_and_using_directives_do_not_leak(self):
        self.assertEqual(len(self.group("#define LIMIT 3\n", "")), 2)
        self.assertEqual(len(self.group("using namespace tekil::http;\n", "using namespace tekil::db;\n")), 2)
        [unit] = self.group("using namespace tekil::http;\n", "")
        self.assertEqual(unit.read_text(), '#include "01.cpp"\n#include "00.cpp"\n')
        self.assertEqual(len(self.group("using namespace tekil::http;\n", "using namespace tekil::http;\n")), 1)

    def test_a_file_has_a_limited_size(self):
        self.assertEqual(len(self.group(*["\n" * 2300] * 4)), 2)

    def test_an_ordinary_edit_rewrites_no_file(self):
        [unit] = self.group(local("int one();"), local("int two();"))
        written = unit.stat().st_mtime_ns
        (self.root / "00.cpp").write_text(local("int one();\nint three();"))
        self.assertEqual((self.again(), unit.stat().st_mtime_ns), ([unit], written))


unittest.main()
