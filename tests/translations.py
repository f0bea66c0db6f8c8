"""Name the texts that lack a translation: ``.venv/bin/python -m tests.translations``, part of ``run.py check``."""

import sys
from pathlib import Path

from babel.messages.extract import DEFAULT_KEYWORDS, extract_from_dir
from babel.messages.frontend import parse_mapping_cfg
from babel.messages.pofile import read_po

from govern.kernel.catalogues import FILE, FOLDER

ROOT = Path(__file__).resolve().parents[1]
COMPLETE = "pt_PT"


def list_untranslated(root=ROOT):
    """A line for each text below ``root`` that the catalogue lacks, or has only as a guess."""
    with (FOLDER / COMPLETE / FILE).open("rb") as file:
        known = {one.id for one in read_po(file) if not one.fuzzy and one.string and all(one.string)}
    with (ROOT / "babel.cfg").open() as file:
        methods, options = parse_mapping_cfg(file)
    found = extract_from_dir(root, methods, options, DEFAULT_KEYWORDS | {"_l": None, "lazy": None})
    return [f"{name}:{line}: {text}" for name, line, text, *_ in found if text not in known]


if __name__ == "__main__":
    if missing := list_untranslated():
        sys.exit("\n".join([*missing, f"These lack their text in {COMPLETE}: see docs/how-to/translate.md."]))
