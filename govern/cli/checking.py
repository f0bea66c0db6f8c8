"""Is the record sound (check), and is the installation (doctor)?"""

import json
import os
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from tempfile import NamedTemporaryFile

import click
from flask import Flask

from govern import database
from govern.cli import refuse
from govern.cli.running import make_app, opened, require_version, revisions
from govern.extensions import db
from govern.kernel.findings import Check, Finding
from govern.people.installation.rules import Event
from govern.services.audit.rules.heads import Head, head_document, head_text, parse_head
from govern.services.jobs.rules import told


@click.command()
@click.option(
    "--witness",
    type=click.Path(path_type=Path, dir_okay=False),
    help="File with a signed head kept elsewhere: the log is compared with it, and it is brought up to date.",
)
@click.option("--json", "as_json", is_flag=True, help="One JSON object on standard output.")
def check(witness: Path | None, *, as_json: bool) -> None:
    """Verify the books and the register: every invariant, with its count. For cron."""
    from govern.services.audit.queries import find_latest_head

    kept = parse_head(witness.read_bytes()) if witness and witness.exists() else None
    with opened(make_app()) as app:
        require_version()
        database.set_mode(database.READ)
        findings = run_checks(kept)
        head = find_latest_head()
    faults = [fault for finding in findings for fault in finding.faults]
    if faults:
        note_outcome(app, failed=Event.WITNESS_FAILED if kept else Event.CHECK_FAILED)
    else:
        note_outcome(app, mended=[Event.CHECK_FAILED, *([Event.WITNESS_FAILED] if witness else [])])
    if as_json:
        click.echo(json.dumps(_as_json(findings, head)))
    else:
        for finding in findings:
            click.echo(f"{'FAILS' if finding.faults else 'holds'} {finding.count:>10,}  {finding.name}")
            for note in finding.notes:
                click.echo(f"{'note':<18}{note}")
    if faults:
        refuse(*faults)
    if witness:
        _keep(witness, head, quiet=as_json)


def _as_json(findings: Sequence[Finding], head: Head | None) -> dict[str, object]:
    return {
        "holds": not any(finding.faults for finding in findings),
        "checks": [{"name": one.name, "count": one.count, "faults": list(one.faults)} for one in findings],
        "notes": [note for one in findings for note in one.notes],
        "head": head_document(head) if head else None,
    }


def _keep(witness: Path, head: Head | None, *, quiet: bool) -> None:
    """Write the newest head, all of it or nothing: an interrupted run must not damage the only witness."""
    if head is None:
        refuse("Nothing is sealed yet, so there is no head to keep. Run govern work --once first.")
    with NamedTemporaryFile("w", dir=witness.absolute().parent, delete=False) as file:
        file.write(head_text(head))
        file.flush()
        os.fsync(file.fileno())
    Path(file.name).replace(witness)
    if not quiet:
        click.echo(f"{witness} now keeps the head of {head.size} entries, signed with {head.key_id}.")


def run_checks(witness: Head | None = None) -> list[Finding]:
    """Run the checks of all packages while the database refuses writes; needs an application context.

    Before the cluster is founded there is nothing but the log to look at, and without its keys not even that.
    """
    from govern.services.audit.queries import find_last_entry, verification
    from govern.services.audit.queries.verification import find_wrong_keys
    from govern.services.audit.signals import checks
    from govern.services.cluster.queries import find_cluster

    database.set_mode(database.READ)
    try:
        if wrong := find_wrong_keys():
            return [Finding("keys of the audit log", len(wrong), list(wrong.values()))]
        chosen = checks.receivers() if find_cluster() or find_last_entry("cluster.founded") else verification.CHECKS
        return [_run(partial(one, witness) if one is verification.check_log else one) for one in chosen]
    finally:
        db.session.rollback()


def _run(one: Check) -> Finding:
    """A record so damaged that a check breaks off does not pass it, and the other checks still run."""
    try:
        return one()
    except Exception as error:
        db.session.rollback()
        name = getattr(getattr(one, "func", one), "__name__", "A check")
        return Finding(name, 0, [f"{name} could not read the record to its end: {told(error)}"])


def note_outcome(app: Flask, *, failed: Event | None = None, reason: str = "", mended: Sequence[Event] = ()) -> None:
    """Tell the administrator of a failure, or end its alarm; where the database takes neither, say so and go on."""
    from govern.people.installation.actions import end_alarms, raise_alarm
    from govern.people.installation.queries import list_alarms

    try:
        with opened(app):
            database.set_mode(database.READ)
            there, needed = revisions()
            if there != needed or not (failed or any(alarm.event in mended for alarm in list_alarms())):
                return
            db.session.rollback()
            database.set_mode(database.WRITE)
            end_alarms(*mended)
            if failed:
                raise_alarm(failed, reason)
            db.session.commit()
    except Exception as error:  # the command's own result matters more
        click.echo(f"The administrator could not be told in Govern. {told(error)}", err=True)


def require_database() -> None:
    """GovernError unless the database is there, is of this version, and knows the keys of this machine."""
    from govern.services.audit.queries.verification import check_keys

    require_version()
    try:
        with database.in_mode(database.READ):
            check_keys()
    finally:
        db.session.rollback()


@click.command()
@click.option("--json", "as_json", is_flag=True, help="One JSON object on standard output.")
def doctor(*, as_json: bool) -> None:
    """Look at the installation: versions, settings, file rights, mail, backups, the worker, the clock."""
    from govern.cli.health import examine
    from govern.people.installation.rules import BAD

    with opened(make_app()) as app:
        database.set_mode(database.READ)
        signs = examine(app.config["GOVERN"])
    if as_json:
        click.echo(json.dumps([{"level": one.level, "about": one.about, "text": one.text} for one in signs]))
    else:
        for one in signs:
            click.echo(f"{one.level:<5} {one.about}: {one.text}")
    if bad := [f"{one.about}: {one.text}" for one in signs if one.level == BAD]:
        refuse(*bad)
