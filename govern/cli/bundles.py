"""Export decisions, and verify an export offline."""

import json
from pathlib import Path

import click

from govern.cli.archives import write_private
from govern.cli.refusing import refuse
from govern.kernel.errors import InputError, NotFoundError
lazy from govern.cli.application import make_app, opened
lazy from govern.cli.full_export import export_everything
lazy from govern.cli.migrating import require_database
lazy from govern.extensions import db
lazy from govern.overview.queries.bundle import build_bundle
lazy from govern.overview.routes.dossiers import DossierPrinter
lazy from govern.overview.rules.verification.bundle import verify as check
lazy from govern.services.audit.actions import SEALED_AT_ONCE, seal
lazy from govern.services.audit.rules.checkpoints import parse_witness_key, read_checkpoint
lazy from govern.services.audit.rules.heads import parse_head
lazy from govern.voting.votes.queries.decisions import get_decision_by_number, list_decisions

MOST = 1_000_000
"""More decisions than any register holds."""


@click.command()
@click.option("--decision", "number", default=None, help="Number such as 2026-014.")
@click.option("--all", "all_decisions", is_flag=True, help="Every decision in the register.")
@click.option("--everything", is_flag=True, help="The whole record, for a browser and a spreadsheet.")
@click.option("--with-cases", is_flag=True, help="With --everything: include confidential complaints.")
@click.argument("out", type=click.Path(path_type=Path, dir_okay=False))
def export(number: str | None, out: Path, *, all_decisions: bool, everything: bool, with_cases: bool) -> None:
    """Export one or all decisions as a bundle that `govern verify` can check, or export the whole record."""
    if [number is not None, all_decisions, everything].count(True) != 1:
        raise click.UsageError("Use either --decision NUMBER or --all. For the whole record, use --everything alone.")
    if with_cases and not everything:
        raise click.UsageError("--with-cases needs --everything.")
    if everything:
        export_everything(out, with_cases=with_cases)
        return
    with opened(make_app()):
        require_database()
        # A bundle can prove only entries that are sealed.
        while seal() == SEALED_AT_ONCE:
            db.session.commit()
        db.session.commit()
        try:
            if number:
                chosen = [get_decision_by_number(number)]
            else:
                chosen = [row.Decision for row in list_decisions(limit=MOST)]
        except NotFoundError:
            refuse(f"There is no decision {number}. The register lists them as year-number, such as 2026-014.")
        if any(decision.recorded for decision in chosen):
            refuse(f"Decision {number} was recorded, not counted by Govern, so there is no count to prove.")
        printer = DossierPrinter()
        data = build_bundle(chosen, in_folders=all_decisions, paper=printer.dossier)
    try:
        write_private(out, data)
    except OSError as error:
        refuse(f"{out}: {error.strerror}. Nothing was written.")
    if printer.missing:
        click.echo(f"The bundle contains no PDF files. {printer.missing}", err=True)
    click.echo(f"{out}: {len(chosen)} decisions, {len(data)} bytes.")


@click.command()
@click.argument("file", type=click.Path(path_type=Path, exists=True, dir_okay=False))
@click.option("--key", default=None, help="Signing key you trust: its fingerprint, or the key of the log.")
@click.option(
    "--witness",
    type=click.Path(path_type=Path, exists=True, dir_okay=False),
    help="A saved checkpoint, or an email with a result. It is not changed.",
)
@click.option("--witness-key", "cosigners", multiple=True, help="Key of a witness that must have seen each decision.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def verify(file: Path, key: str | None, witness: Path | None, cosigners: tuple[str, ...], *, as_json: bool) -> None:
    """Recompute a bundle from the file alone, or check an extract of minutes or the PDF of a certificate."""
    witnessed = None
    if witness:
        content = witness.read_bytes()
        is_json = content.lstrip().startswith(b"{")
        witnessed = parse_head(content) if is_json else read_checkpoint(content)
    cosigner_keys = [parse_witness_key(text.strip()) for text in cosigners]
    try:
        report = check(file.read_bytes(), key=key, witness=witnessed, cosigners=cosigner_keys)
    except InputError as error:
        refuse(*(f"{file}: {fault}" for fault in error.faults))

    if as_json:
        result = {
            "holds": not report.faults,
            "checked": report.checked,
            "faults": report.faults,
            "trust": report.trust,
            "notes": report.notes,
        }
        click.echo(json.dumps(result))
    else:
        for line in report.checked:
            click.echo(line)
        for note in report.notes:
            click.echo(f"Note: {note}")
        if report.trust:
            click.echo(report.trust)
    if report.faults:
        refuse(*(f"{file}: {fault}" for fault in report.faults))
    if not as_json:
        click.echo(f"The {report.subject} has been verified.")
