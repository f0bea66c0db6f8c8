"""``govern compare``: what differs between two texts."""

import json
import re
from pathlib import Path

import click

from govern.kernel.errors import InputError
lazy from govern import texts
lazy from govern.standards.rules.reading import as_outlined
lazy from govern.texts import Change
lazy from govern.texts.asides import Brought
lazy from govern.texts.comparing import LONGEST
lazy from govern.texts.files import LARGEST_DOCUMENT, read_file
lazy from govern.texts.limits import too_long

MARKS = {"same": "{}", "removed": "[-{}-]", "added": "{{+{}+}}"}


@click.command()
@click.argument("old", type=click.Path(path_type=Path))
@click.argument("new", type=click.Path(path_type=Path))
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def compare(old: Path, new: Path, *, as_json: bool) -> None:
    """Show which passages of OLD and NEW (Word, PDF, Markdown, text) are worded differently. No database is needed."""
    changes = texts.compare(*_read_alike(old, new))
    found = texts.report(changes)
    if as_json:
        click.echo(json.dumps(found, ensure_ascii=False))
        return
    told = (f"{len(found[what])} {what}" for what in ("changed", "moved", "added", "removed"))
    click.echo(f"{found['unchanged']} passages unchanged, {', '.join(told)}.")
    for change in changes:
        if (change.changed or change.moved) and not change.is_place:
            click.echo(_describe_change(change))


def _read_alike(*paths: Path) -> list[str]:
    """Return the texts of the files with the paragraphs and headings that an import finds in them."""
    files = {path: read_path(path, LONGEST) for path in paths}
    # Markdown beside Markdown says by itself where its headings are.
    is_marked = all(_is_markdown(path, brought) for path, brought in files.items())
    found = {}
    for path, brought in files.items():
        if len(brought.text) > LONGEST:
            raise InputError(f"{path}: {too_long(LONGEST)}")
        text, asides = brought if is_marked else as_outlined(brought)
        for why, words in asides:
            click.echo(f"{path}: {why}: {words}", err=True)
        found[path] = text
    return [found[path] for path in paths]


def _is_markdown(path: Path, brought: Brought) -> bool:
    return path.suffix.lower() not in {".pdf", ".docx"} and re.search(r"(?m)^#{1,6} ", brought.text) is not None


def read_path(path: Path, longest: int) -> Brought:
    """The text of a file; InputError that names it."""
    try:
        with path.open("rb") as file:
            return read_file(file.read(LARGEST_DOCUMENT + 1), longest)
    except OSError as error:
        raise InputError(f"{path}: {error.strerror}") from None
    except InputError as error:
        raise InputError(f"{path}: {error}") from None


def _describe_change(change: Change) -> str:
    """Write a passage's code, what became of it, and its words with [-those that went-] and {+those that came+}."""
    if change.moved:
        what = "moved"
    elif not change.old:
        what = "added"
    elif not change.new:
        what = "removed"
    else:
        what = "changed"
    passage = change.new or change.old
    name = ""
    if passage:
        name = passage.code or passage.kind
    words = "".join(MARKS[op].format(text.strip("\n")) for op, text in change.parts)
    return f"\n{name} ({what}):\n{words}"
