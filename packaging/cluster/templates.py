"""Writes a process's folder, with completed copies of the configuration files."""
import shutil
from pathlib import Path
from string import Template

from settings import HERE


def complete(template: str, values: dict[str, str], target: Path) -> None:
    target.parent.mkdir(exist_ok=True)
    target.write_text(Template((HERE / template).read_text()).substitute(values))


def make_folder(folder: Path, values: dict[str, str], *templates: str, user: str | None = None) -> Path:
    folder.mkdir()
    for template in templates:
        complete(template, values | {"folder": str(folder)}, folder / template)
    if user:
        for path in (folder, *folder.iterdir()):
            shutil.chown(path, user, user)
    return folder
