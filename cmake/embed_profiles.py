"""Writes a header with the settlement profiles as C++ constants (see cmake/TekilProfiles.cmake)."""
import os
import sys


def main() -> None:
    target, sources = sys.argv[1], sorted(sys.argv[2:])
    constant = os.path.basename(target).replace("_profiles.h", "Profiles")
    entries = []
    for source in sources:
        with open(source, encoding="utf-8", newline="") as f:
            text = f.read()
        name = os.path.basename(source).removesuffix(".toml")
        entries.append('    {"%s", R"~toml~(%s)~toml~"},\n' % (name, text))
    os.makedirs(os.path.dirname(target), exist_ok=True)
    with open(target, "w", encoding="utf-8", newline="") as f:
        f.write("// Made from resources/settlement.\n#pragma once\n#include <array>\n#include <string_view>\n"
                "#include <utility>\nnamespace tekil::resources {\n"
                "inline constexpr std::array<std::pair<std::string_view, std::string_view>, %d> %s{{\n%s}};\n}\n"
                % (len(entries), constant, "".join(entries)))


main()
