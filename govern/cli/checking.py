"""``govern check``: is the record sound?"""

import json
import os
from collections.abc import Callable, Sequence
from datetime import datetime
from functools import partial
from pathlib import Path
from tempfile import NamedTemporaryFile

import click
from flask import Flask

from govern import database
from govern.cli.application import make_app, opened
from govern.cli.migrating import require_version, revisions
from govern.cli.refusing import refuse
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.findings import Check, Finding
from govern.people.installation.rules.alarms import Event
from govern.services.audit.queries.self_checks import CHECKS, check_log
from govern.services.audit.rules.heads import Head, head_document, head_text, parse_head
from govern.services.jobs.rules import describe_error
lazy from govern.people.installation.actions import end_alarms, raise_alarm
lazy from govern.people.installation.queries import list_alarms
lazy from govern.services.audit.queries.entries import find_last_entry
lazy from govern.services.audit.queries.heads import find_latest_head
lazy from govern.services.audit.queries.key_check import find_wrong_keys
lazy from govern.services.audit.signals import checks
lazy from govern.services.cluster.queries import find_cluster
lazy from govern.system.actions.findings import store_check
lazy from govern.system.queries.findings import without_accepted


@click.command()
@click.option(
    "--witness",
    type=click.Path(path_type=Path, dir_okay=False),
    help="A checkpoint file kept elsewhere. The audit log is compared with it, then the file is updated.",
)
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object.")
def check(witness: Path | None, *, as_json: bool) -> None:
    """Check the accounts, the votes and the audit log, and list each check with its count. Suitable for cron."""
    witnessed_head = None
    if witness and witness.exists():
        witnessed_head = parse_head(witness.read_bytes())
    with opened(make_app()) as app:
        require_version()
        database.set_mode(database.READ)
        began_at = clock.now()
        findings = run_checks(witnessed_head)
        head = find_latest_head()

    faults = [fault for finding in findings for fault in finding.faults]
    note = partial(note_outcome, app, checked=(findings, began_at))
    if faults and witnessed_head:
        note(failed=Event.WITNESS_FAILED)
    elif faults:
        note(failed=Event.CHECK_FAILED)
    elif witness:
        note(mended=[Event.CHECK_FAILED, Event.WITNESS_FAILED])
    else:
        # A check without the witness cannot end an alarm that the witness raised.
        note(mended=[Event.CHECK_FAILED])

    if as_json:
        click.echo(json.dumps(_as_json(findings, head)))
    else:
        _print_findings(findings)
    if faults:
        refuse(*faults)
    # Only a record that holds may move the witness on: its old head is the evidence.
    if witness:
        _store_head(witness, head, quiet=as_json)


def _print_findings(findings: Sequence[Finding]) -> None:
    for finding in findings:
        verdict = "FAILS" if finding.faults else "holds"
        click.echo(f"{verdict} {finding.count:>10,}  {finding.name}")
        for note in finding.notes:
            click.echo(f"{'note':<18}{note}")


def _as_json(findings: Sequence[Finding], head: Head | None) -> dict[str, object]:
    checks = []
    notes: list[str] = []
    for finding in findings:
        checks.append({"name": finding.name, "count": finding.count, "faults": list(finding.faults)})
        notes += finding.notes
    return {
        "holds": not any(finding.faults for finding in findings),
        "checks": checks,
        "notes": notes,
        "head": head_document(head) if head else None,
    }


def _store_head(witness: Path, head: Head | None, *, quiet: bool) -> None:
    """Write the newest head, all of it or nothing: an interrupted run must not damage the only witness."""
    if head is None:
        refuse("Nothing is sealed yet, so there is no checkpoint to save. Run govern work --once first.")
    with NamedTemporaryFile("w", dir=witness.absolute().parent, delete=False) as file:
        file.write(head_text(head))
        file.flush()
        os.fsync(file.fileno())
    Path(file.name).replace(witness)
    if not quiet:
        click.echo(f"{witness} now has the checkpoint for {head.size} entries, signed with {head.key_id}.")


def run_checks(witness: Head | None = None, progress: Callable[[float], None] = lambda _share: None) -> list[Finding]:
    """Run the checks of all packages while the database refuses writes; needs an application context.

    Accepted faults become notes. ``progress`` hears which share of the checks is done.
    """
    database.set_mode(database.READ)
    try:
        wrong_keys = find_wrong_keys()
        if wrong_keys:
            # With the wrong keys every entry would look forged.
            return [Finding("keys of the audit log", len(wrong_keys), list(wrong_keys.values()))]
        # Before the cluster is founded there is only the log to check. The log is asked too, so that deleting the
        # cluster's row does not switch the checks off.
        is_founded = find_cluster() or find_last_entry("cluster.founded")
        chosen = checks.receivers() if is_founded else CHECKS
        findings: list[Finding] = []
        for one_check in chosen:
            progress(len(findings) / len(chosen))
            if one_check is check_log:
                findings.append(_run_check(partial(one_check, witness)))
            else:
                findings.append(_run_check(one_check))
        return without_accepted(findings)
    finally:
        db.session.rollback()


def _run_check(one_check: Check) -> Finding:
    """Run one check. A record so damaged that it breaks off does not pass, and the other checks still run."""
    try:
        return one_check()
    except Exception as error:
        db.session.rollback()
        function = getattr(one_check, "func", one_check)  # it may be a partial
        name = getattr(function, "__name__", "A check")
        return Finding(name, 0, [f"{name} could not read the record to its end: {describe_error(error)}"])


def note_outcome(
    app: Flask,
    *,
    failed: Event | None = None,
    reason: str = "",
    mended: Sequence[Event] = (),
    checked: tuple[Sequence[Finding], datetime] | None = None,
) -> None:
    """``store_outcome`` for a command; where the database does not take it, say so and go on.

    ``checked``: what a check has found and when it began, for the page System.
    """
    try:
        with opened(app):
            # Look first, so that a run with nothing to report never waits for the lock of the writers.
            database.set_mode(database.READ)
            there, needed = revisions()
            if there != needed:
                return
            if not failed and not checked and not any(alarm.event in mended for alarm in list_alarms()):
                return
            db.session.rollback()

            database.set_mode(database.WRITE)
            if checked:
                store_check(*checked)
            store_outcome(failed=failed, reason=reason, mended=mended)
            db.session.commit()
    except Exception as error:  # the command's own result matters more
        click.echo(f"The administrator could not be notified in Govern. {describe_error(error)}", err=True)


def store_outcome(*, failed: Event | None = None, reason: str = "", mended: Sequence[Event] = ()) -> None:
    """Tell the administrator of a failure, and end the alarms that are mended. The caller commits."""
    end_alarms(*mended)
    if failed:
        raise_alarm(failed, reason)
