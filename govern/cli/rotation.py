"""Which of its own backups Govern deletes. None is ever changed, and none goes before a later one has passed."""

import re
from collections.abc import Sequence
from datetime import UTC, datetime
from pathlib import Path

import click

from govern.cli.archives import Verdict, find_verdict
from govern.cli.copies import BEFORE_UPGRADE

FLAWED = "-flawed"
_STAMP = r"(\d{8}T\d{6}Z)"
NAMED_BY_GOVERN = re.compile(rf"govern-{_STAMP}({FLAWED})?\.zip")
"""Those that got their name here; what somebody has named is never deleted."""
_MADE_BY_UPGRADE = re.compile(rf"{BEFORE_UPGRADE}{_STAMP}\.zip")

Period = tuple[datetime, datetime]


def rotate(newest: Path, keep: int, instance: Path, wiped: Sequence[Period]) -> None:
    """Delete all but the newest ``keep`` copies, and never the last one that passed before a flaw, accepted or not.

    Once the newest has passed, copies with sealed ballots that have been ``wiped`` since go too, and so do the copies
    that upgrades left in the ``instance`` folder before the oldest that is kept.
    """
    others = [path for path in newest.parent.iterdir() if NAMED_BY_GOVERN.fullmatch(path.name) and path != newest]
    newest_first = [newest, *sorted(others, reverse=True)]
    verdicts = {path: find_verdict(path) for path in newest_first}
    # By the number of accepted findings, the newest copy that passed with them.
    last_passed: dict[int, Path] = {}
    for path, verdict in verdicts.items():
        if verdict and not verdict.flaws:
            last_passed.setdefault(verdict.accepted, path)

    surplus = newest_first[keep:]
    if newest in last_passed.values():
        surplus += [path for path in newest_first[1:keep] if _is_exposed(path, newest, wiped)]
        _delete_upgrade_copies(instance, newest_first, keep, wiped)

    for path in surplus:
        verdict = verdicts[path]
        if verdict is None and 0 not in last_passed:
            # It was never checked, so it may be the only sound copy there is.
            continue
        if verdict is None or path not in last_passed.values():
            path.unlink()
        else:
            _explain_staying(path, verdict, is_before_acceptance=verdict.accepted < max(last_passed))


def _is_exposed(path: Path, newest: Path, wiped: Sequence[Period]) -> bool:
    """Return whether a copy ties sealed ballots to their voters, for a vote that no longer needs them."""
    if _has_sealed_ballots(path) and not _has_sealed_ballots(newest):
        return True
    # Another secret vote may be open by now, and a copy of an older version has no verdict.
    return any(opened <= _made_at(path) <= until for opened, until in wiped)


def _has_sealed_ballots(path: Path) -> bool:
    verdict = find_verdict(path)
    return verdict is not None and verdict.sealed_ballots


def _delete_upgrade_copies(instance: Path, newest_first: Sequence[Path], keep: int, wiped: Sequence[Period]) -> None:
    """Let the way back from an upgrade last as long as a nightly backup of its day, and no longer."""
    for path in instance.iterdir():
        if not _MADE_BY_UPGRADE.fullmatch(path.name):
            continue
        later = [copy for copy in newest_first if _made_at(copy) > _made_at(path)]
        if len(later) >= keep or (later and _is_exposed(path, newest_first[0], wiped)):
            path.unlink()


def _made_at(path: Path) -> datetime:
    [stamp] = re.findall(_STAMP, path.name)
    return datetime.strptime(stamp, "%Y%m%dT%H%M%SZ").replace(tzinfo=UTC)


def _explain_staying(path: Path, verdict: Verdict, *, is_before_acceptance: bool) -> None:
    if is_before_acceptance:
        click.echo(f"{path} is kept: it is the last backup from before an accepted error.", err=True)
        advice = "delete it as soon as you can do without it."
    else:
        click.echo(f"{path} is kept: it is the last backup that passed the check.", err=True)
        advice = "correct the record soon, so that this backup can be deleted."
    if verdict.sealed_ballots:
        danger = "It holds sealed ballots of a secret vote. With the holders' passphrases it shows who voted how"
        click.echo(f"{danger}: {advice}", err=True)
