"""Export decisions, and verify an export offline."""

import json
from pathlib import Path

import click

from govern.cli import refuse
from govern.cli.archives import write_private
from govern.kernel.errors import InputError, NotFoundError

MOST = 1_000_000
"""More decisions than any register holds."""


@click.command()
@click.option("--decision", "number", default=None, help="Number such as 2026-014.")
@click.option("--all", "everything", is_flag=True, help="Every decision of the register.")
@click.argument("out", type=click.Path(path_type=Path, dir_okay=False))
def export(number: str | None, out: Path, *, everything: bool) -> None:
    """Write the dossier of a decision (or all) as a bundle that `govern verify` recomputes."""
    if (number is None) is not everything:
        raise click.UsageError("Say either --decision NUMBER or --all.")
    from govern.cli.checking import require_database
    from govern.cli.running import make_app, opened
    from govern.extensions import db
    from govern.overview.queries.dossier import bundle
    from govern.overview.routes.dossiers import Press
    from govern.services.audit.actions import SEALED_AT_ONCE, seal
    from govern.voting.votes.queries.decisions import get_decision_by_number, list_decisions

    with opened(make_app()):
        require_database()
        while seal() == SEALED_AT_ONCE:
            db.session.commit()
        db.session.commit()
        try:
            chosen = (
                [get_decision_by_number(number)] if number else [row.Decision for row in list_decisions(limit=MOST)]
            )
        except NotFoundError:
            refuse(f"There is no decision {number}. The register lists them as year-number, such as 2026-014.")
        press = Press()
        data = bundle(chosen, in_folders=everything, paper=press.dossier)
    try:
        write_private(out, data)
    except OSError as error:
        refuse(f"{out}: {error.strerror}. Nothing was written.")
    if press.missing:
        click.echo(f"The bundle holds no PDF files. {press.missing}", err=True)
    click.echo(f"{out}: {len(chosen)} decisions, {len(data)} bytes.")


@click.command()
@click.argument("file", type=click.Path(path_type=Path, exists=True, dir_okay=False))
@click.option("--key", default=None, help="Signing key you trust: its fingerprint, or the key of the log.")
@click.option(
    "--witness",
    type=click.Path(path_type=Path, exists=True, dir_okay=False),
    help="A mail with a result, a checkpoint or a head that you kept. It is only read.",
)
@click.option("--witness-key", "cosigners", multiple=True, help="Key of a witness that must have seen each decision.")
@click.option("--json", "as_json", is_flag=True, help="One JSON object on standard output.")
def verify(file: Path, key: str | None, witness: Path | None, cosigners: tuple[str, ...], *, as_json: bool) -> None:
    """Recompute a bundle from the file alone: every hash, proof, signature, the result; or an extract of minutes."""
    from govern.overview.rules.verification import verify as check
    from govern.services.audit.rules.heads import parse_head, parse_witness_key, read_checkpoint

    given = witness.read_bytes() if witness else None
    kept = None if given is None else parse_head(given) if given.lstrip().startswith(b"{") else read_checkpoint(given)
    named = [parse_witness_key(each.strip()) for each in cosigners]
    try:
        report = check(file.read_bytes(), key=key, witness=kept, cosigners=named)
    except InputError as error:
        refuse(*(f"{file}: {fault}" for fault in error.faults))
    if as_json:
        found = {"holds": not report.faults, "checked": report.checked, "faults": report.faults, "trust": report.trust}
        click.echo(json.dumps(found | {"notes": report.notes}))
    else:
        for line in (*report.checked, *(f"Note: {note}" for note in report.notes), *filter(None, [report.trust])):
            click.echo(line)
    if report.faults:
        refuse(*(f"{file}: {fault}" for fault in report.faults))
    if not as_json:
        click.echo("The bundle holds.")
