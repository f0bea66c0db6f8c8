"""``govern compare``: what differs between two texts."""

import json
from pathlib import Path
from typing import TYPE_CHECKING

import click

from govern.kernel.errors import InputError

if TYPE_CHECKING:
    from govern.texts import Change
    from govern.texts.asides import Brought

MARKS = {"same": "{}", "removed": "[-{}-]", "added": "{{+{}+}}"}


@click.command()
@click.argument("old", type=click.Path(path_type=Path))
@click.argument("new", type=click.Path(path_type=Path))
@click.option("--json", "as_json", is_flag=True, help="One JSON object on standard output.")
def compare(old: Path, new: Path, *, as_json: bool) -> None:
    """Show which passages of OLD and NEW (Word, PDF, Markdown, text) differ in their words. No database is touched."""
    from govern import texts

    changes = texts.compare(_read_text(old), _read_text(new))
    found = texts.report(changes)
    if as_json:
        click.echo(json.dumps(found, ensure_ascii=False))
        return
    told = (f"{len(found[what])} {what}" for what in ("changed", "moved", "added", "removed"))
    click.echo(f"{found['unchanged']} passages say the same, {', '.join(told)}.")
    for change in changes:
        if (change.changed or change.moved) and not change.is_place:
            click.echo(_tell(change))


def _read_text(path: Path) -> str:
    text, asides = read_path(path)
    for why, words in asides:
        click.echo(f"{path}: {why}: {words}", err=True)
    return text


def read_path(path: Path) -> "Brought":
    """The text of a file; InputError that names it."""
    from govern.texts.files import LARGEST_DOCUMENT, read_file

    try:
        with path.open("rb") as file:
            return read_file(file.read(LARGEST_DOCUMENT + 1))
    except OSError as error:
        raise InputError(f"{path}: {error.strerror}") from None
    except InputError as error:
        raise InputError(f"{path}: {error}") from None


def _tell(change: "Change") -> str:
    """``3.2.1.b``, what became of it, and its words with [-those that went-] and {+those that came+}."""
    here = change.new or change.old
    what = "moved" if change.moved else "added" if not change.old else "removed" if not change.new else "changed"
    name = here.code if here and here.code else here.kind if here else ""
    words = "".join(MARKS[op].format(text.strip("\n")) for op, text in change.parts)
    return f"\n{name} ({what}):\n{words}"
