"""Confirm that a restored copy replaces the original, and admit what was lost."""

from collections.abc import Iterator
from dataclasses import asdict

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.actions import end_alarms
from govern.people.installation.queries import Restore, find_restore
from govern.people.installation.rules.alarms import Event
from govern.people.installation.rules.restoring import SERIES, SKIPPED, TOLD_OF_GAPS, LastNumbers
from govern.services.audit.actions import record, seal
from govern.services.audit.queries.gaps import find_log_name
from govern.services.audit.rules.gaps import GAP_OBJECT, RENAMED, Gap
from govern.services.cluster.actions import continue_numbering
from govern.services.cluster.queries import find_cluster, last_number, today_here, translated_for
from govern.services.notifications.actions.formats import link, moment_with_zone
from govern.services.notifications.actions.notices import forget_open_notices
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts


def get_restore() -> Restore:
    restore = find_restore()
    if restore is None:
        raise RuleBrokenError(_("No restored copy is awaiting confirmation. Emails are going out as usual."))
    return restore


def confirm_restore(actor: Actor, last_numbers: LastNumbers | None = None, *, nothing_lost: bool = False) -> Gap | None:
    """Confirm that the restored copy replaces the original, so that it sends mails and gives numbers.

    Only a person can know that ``nothing_lost`` holds. Otherwise the gap is logged, announced and returned, and each
    series goes on after its ``last_numbers``.
    """
    restore = get_restore()
    last_numbers = last_numbers or {}
    faults = list(_list_faults(restore, last_numbers, nothing_lost=nothing_lost))
    if faults:
        raise InputError(faults)
    gap = None
    # Before it is founded, a cluster has given no number and has nobody to tell.
    if not nothing_lost and find_cluster():
        _pass_lost_numbers(actor, restore, last_numbers)
        gap = _log_gap(actor, restore)
        _announce(actor, gap)
    end_alarms(Event.RESTORED)
    record(actor, "backup.confirmed", "cluster", 1, after={"nothing_lost": nothing_lost})
    return gap


def _list_faults(restore: Restore, last_numbers: LastNumbers, *, nothing_lost: bool) -> Iterator[str]:
    for (name, year), last in last_numbers.items():
        number = SERIES[name].write(year, last)
        known = last_number(name, year)
        if year > restore.years[-1]:
            yield _("Number %(number)s is for a year that has not started yet.", number=number)
        elif last < known:
            highest = SERIES[name].write(year, known)
            yield _(
                "This restored copy already contains number %(number)s. Enter that number or a higher one.",
                number=highest,
            )
        elif last > known and nothing_lost:
            yield _(
                "This restored copy does not contain number %(number)s, so the original installation must have "
                "been used after the backup was made.",
                number=number,
            )


def _pass_lost_numbers(actor: Actor, restore: Restore, last_numbers: LastNumbers) -> None:
    skipped = {}
    for series in SERIES.values():
        if not series.is_gapless:
            for year in restore.years:
                skipped[series.name, year] = last_number(series.name, year) + SKIPPED
    for (name, year), last in (skipped | last_numbers).items():
        # No number is below the counter, which is at least the highest in use.
        continue_numbering(actor, name, year, last, find_highest=lambda: 0)


def _log_gap(actor: Actor, restore: Restore) -> Gap:
    if find_log_name() is None:
        seal()  # the name comes from the first sealed entry
    gap = Gap(
        since=restore.made_at,
        until=clock.now(),
        old_name=find_log_name(confirmed=True) or "",
        name=find_log_name() or "",
    )
    record(actor, RENAMED, *GAP_OBJECT, after=asdict(gap))
    forget_open_notices()
    return gap


def _announce(actor: Actor, gap: Gap) -> None:
    """Tell all who hold emails with a checkpoint or oversee the record: to them a restore looks like a rewrite."""
    for user in list_holders(TOLD_OF_GAPS, today_here()):
        with translated_for(user):
            facts = [
                Fact(_("Start of the gap in the records"), moment_with_zone(gap.since), wraps=True),
                Fact(_("End of the gap in the records"), moment_with_zone(gap.until), wraps=True),
                Fact(_("Confirmed by"), actor.name, wraps=True),
            ]
            queue_mail(
                key=f"record-gap:{gap.name}:{user.id}",
                to=user.email,
                subject=_("The records have been restored from a backup"),
                text=[
                    _(
                        "Govern was restored from a backup. Anything done after that backup is missing from the "
                        "records."
                    ),
                    Facts(facts),
                    _(
                        "If you voted or did anything else in Govern during that period, tell the secretariat. "
                        "Keep any emails you received at the time: they show what is missing."
                    ),
                ],
                button=(_("Check a result email"), link("/check", "")),
                small=_("Audit log %(old)s continues under the name %(new)s.", old=gap.old_name, new=gap.name),
                user_id=user.id,
            )
