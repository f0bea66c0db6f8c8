"""Brings members whose dues are very late before the board, as a task of the secretariat."""

from collections.abc import Sequence

from govern.finance.dues.queries.reductions import sum_waiting
from govern.finance.dunning.actions.exclusions import withdraw_exclusions
from govern.finance.dunning.rules.exclusions import Exclusion
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.overview.handlers.deadline import WEEKS_TO_ACT
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import GONE
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.tasks.actions.tasks import assign_task, drop_task
from govern.tasks.queries.tasks import tasks_of
from govern.tasks.rules import TO_DO

EXCLUSION = "exclusion"
"""The ``source_kind`` of these tasks."""
NAMED = 20
"""How many members the text of one task names."""


def propose_exclusions(actor: Actor, late: Sequence[Exclusion]) -> None:
    """Give the secretariat one task to put these late payers before the board.

    A member is never excluded by a rule alone: it must be heard, and the board decides.
    """
    # A member that has left cannot be excluded, but it still owes the money.
    gone = {payer.member_id for payer in late if get_member(payer.member_id).status in GONE}
    members = [payer for payer in late if payer.member_id not in gone]
    former = [payer for payer in late if payer.member_id in gone]
    subjects = members or former
    first = subjects[0]
    source_label = first.name
    if len(members) > 1:
        title = _("Refer to the board: %(number)s members in arrears", number=len(members))
        advice = _(
            "Give each member a hearing first. The board can agree instalments, propose a concession, or propose "
            "exclusion."
        )
        source_label = ngettext("%(num)s member", "%(num)s members", len(members))
    elif members:
        title = _("Refer to the board: exclusion of %(name)s", name=first.name)
        advice = _(
            "Give the member a hearing first. The board can agree instalments, propose a concession, or propose "
            "exclusion."
        )
    elif len(former) > 1:
        title = _("Decide what to do about the debts of %(number)s former members", number=len(former))
        advice = _("Agree instalments, propose a concession, or pass the debts to a debt collector.")
        source_label = _("%(number)s former members", number=len(former))
    else:
        title = _("Decide what to do about the debt owed by %(name)s", name=first.name)
        advice = _(
            "The member has left and will not get any more reminders. Agree instalments, propose a concession, "
            "or pass the debt to a debt collector."
        )

    sentences = [
        _(
            "These members have been in arrears for longer than the fee scale allows: %(names)s.",
            names=_names(subjects[:NAMED]),
        )
    ]
    if len(subjects) > NAMED:
        sentences.append(
            ngettext(
                "%(num)s more member is listed on the reminders page.",
                "%(num)s more members are listed on the reminders page.",
                len(subjects) - NAMED,
            )
        )
    waiting = sum_waiting()
    if names := [payer.name for payer in subjects[:NAMED] if payer.member_id in waiting]:
        sentences.append(_("Wait for a decision on the proposed reduction for %(names)s.", names=names))
    sentences.append(advice)
    if members and former:
        sentences.append(
            _("Also decide what to do about the debts of former members: %(names)s.", names=_names(former[:NAMED]))
        )
        if len(former) > NAMED:
            sentences.append(
                ngettext(
                    "%(num)s more member is listed on the reminders page.",
                    "%(num)s more members are listed on the reminders page.",
                    len(former) - NAMED,
                )
            )
    assign_task(
        actor,
        title=title,
        due_on=today_here() + WEEKS_TO_ACT,
        detail=" ".join(map(in_cluster_language, sentences)),
        source_kind=EXCLUSION,
        source_id=first.instalment_id,
        source_label=source_label,
    )


def _names(late: Sequence[Exclusion]) -> list[str]:
    currency = get_cluster().currency
    names: list[str] = []
    for payer in late:
        amount = Money(payer.overdue_minor, currency)
        names.append(
            ngettext(
                "%(name)s (%(amount)s, %(num)s day overdue)",
                "%(name)s (%(amount)s, %(num)s days overdue)",
                payer.days_late,
                name=payer.name,
                amount=amount,
            )
        )
    return names


def end_exclusions() -> None:
    """Keep these tasks true: cancel one that names a member who has paid, and give a new one for those still late."""
    reason = _(
        "A member's oldest debt has been paid, credited or rescheduled. "
        "If any debt is still long overdue, you will get a new task."
    )
    for instalment_ids, still_late in withdraw_exclusions():
        open_tasks = [task for task, _owner in tasks_of(EXCLUSION, *instalment_ids) if task.state in TO_DO]
        for task in open_tasks:
            drop_task(SYSTEM, task, reason=reason)
        # Without an open task the board has dealt with the others already.
        if open_tasks and still_late:
            propose_exclusions(SYSTEM, still_late)
