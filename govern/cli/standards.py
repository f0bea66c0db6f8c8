"""``govern import standard``: a draft from a file."""

import json
from pathlib import Path
from typing import TYPE_CHECKING

import click

from govern.cli import payments  # noqa: F401 - which is in the same group
from govern.cli.comparing import read_path
from govern.cli.importing import import_group

if TYPE_CHECKING:
    from govern.standards.rules.reading import Reading


@import_group.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--dry-run", is_flag=True, help="Say what would be drafted and write nothing; needs no database.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def standard(file: Path, *, dry_run: bool, as_json: bool) -> None:
    """Draft an edition of a standard from FILE (Word, PDF, Markdown or plain text), all of it or nothing."""
    from dataclasses import replace

    from govern.standards.rules.blocks import stray_duties
    from govern.standards.rules.reading import read_standard

    read = read_standard(read_path(file))
    read = replace(read, title=read.title or file.stem)
    where = "" if dry_run or read.refused else _draft(read)
    if as_json:
        click.echo(json.dumps(read.report, ensure_ascii=False))
    else:
        duties = sum(each["level"] is not None for each in read.passages)
        click.echo(
            f"{read.title}, edition {read.edition}: {len(read.passages)} passages, {duties} of them with a duty."
        )
        if not duties:
            click.echo("No paragraph is numbered or says must, shall or deve. Mark the clauses in the draft.")
        for why, words in read.asides:
            click.echo(f"{why}: {words}")
        for block in stray_duties(read.blocks):
            click.echo(f"sounds like a duty, but is no clause: {block.words}")
        click.echo(f"Drafted. Go on at {where}" if where else "Nothing was written.")
    for each in read.refused:
        click.echo(f"{file}: line {each['line']}: {each['why']}", err=True)
    if read.refused:
        raise SystemExit(1)


def _draft(read: "Reading") -> str:
    """Write it, and say where it stands."""
    from govern.cli.checking import require_database
    from govern.cli.running import make_app, opened
    from govern.extensions import db
    from govern.kernel.actor import SYSTEM
    from govern.standards.actions.editions import import_edition

    with opened(make_app()):
        require_database()
        edition = import_edition(SYSTEM, read)
        db.session.commit()
        return f"/standards/editions/{edition.id}"
