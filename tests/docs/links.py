"""Checks Markdown anchors, the pages that programs and packages name, and the manual's index.

tests/lint/paths.py checks the files that links and comments name.
"""
import functools
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
SHIPPED = ("app", "cmake", "core", "packaging", "resources", "sql", "ui")
LINK = re.compile(r"\]\((?!\w+:)([^)\s#]*)(?:#([^)\s]+))?\)")
# A path in the source tree, in the documents of a package, or in a man page.
NAMED_PAGE = re.compile(r"(?:\bdocs/|/doc/tekil[\w-]*/|^\.I )([a-z][\w-]*\.md)(?:#([\w-]+))?", re.M)
# A page this short only points to a topic's new place, and stays out of the index.
POINTER_WORDS = 50


def files(*folders: str) -> list:
    return sorted(path for folder in folders for path in (ROOT / folder).rglob("*")
                  if path.is_file() and not {"node_modules", "__pycache__"} & set(path.parts))


def prose(page: Path) -> str:
    """The page with its code blocks blanked; line numbers stay."""
    return re.sub(r"(?ms)^ *```.*?^ *```", lambda block: "\n" * block[0].count("\n"), page.read_text(encoding="utf-8"))


@functools.cache
def anchors(page: Path) -> set:
    slugs = [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
             for heading in re.findall(r"^#+ (.*)", prose(page), re.M)]
    return {f"{slug}-{slugs[:at].count(slug)}" if slug in slugs[:at] else slug for at, slug in enumerate(slugs)}


def target_problems(source: Path, link: re.Match, target: Path):
    line = link.string.count("\n", 0, link.start()) + 1
    place = f"{source.relative_to(ROOT)}:{line}"
    if not target.exists():
        yield f"{place}: there is no page {link[1]}"
    elif link[2] and link[2] not in anchors(target):
        yield f"{place}: {target.name} has no heading #{link[2]}"


def anchor_problems():
    for page in sorted(ROOT.glob("*.md")) + [path for path in files(*SHIPPED, "docs", "tests") if path.suffix == ".md"]:
        for link in LINK.finditer(prose(page)):
            target = page.parent / link[1] if link[1] else page
            if link[2] and target.suffix == ".md":
                yield from target_problems(page, link, target)


def named_page_problems():
    for source in files(*SHIPPED):
        text = source.read_text(encoding="utf-8", errors="replace")
        if source.suffix != ".md" and ".md" in text:
            for name in NAMED_PAGE.finditer(text):
                yield from target_problems(source, name, DOCS / name[1])


def index_problems():
    index = DOCS / "README.md"
    listed = {link[1] for link in LINK.finditer(prose(index))} | {index.name}
    for page in sorted(DOCS.glob("*.md")):
        text = page.read_text(encoding="utf-8")
        is_pointer = len(text.split()) <= POINTER_WORDS and LINK.search(text)
        if page.name not in listed and not is_pointer:
            yield f"docs/README.md does not list {page.name}"


if __name__ == "__main__":
    sys.exit("\n".join([*anchor_problems(), *named_page_problems(), *index_problems()]) or 0)
