"""Giving more time, pausing a case, and setting the days of the procedure."""

from dataclasses import asdict
from datetime import date

from govern.conduct.actions.changes import StepInProgress
from govern.conduct.models import ConductRules
from govern.conduct.queries.days import get_by_laws, last_day
from govern.conduct.rules.deadlines import ByLaws
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here


def extend(move: StepInProgress, *, day: date) -> None:
    """Give more time in a case: move its last day to a later one, or to the next working day after that."""
    if day <= (move.case.due_on or day) or day < today_here():
        raise InputError(_("Choose a date after %(day)s.", day=max(move.case.due_on or day, today_here())))
    move.case.due_on = move.entry.day = last_day(0, day)


def pause(move: StepInProgress) -> None:
    move.case.paused_on = today_here()


def resume(move: StepInProgress) -> None:
    """End the pause, and add its days to the last day."""
    case = move.case
    today = today_here()
    case.due_on = move.entry.day = last_day((today - (case.paused_on or today)).days, case.due_on)
    case.paused_on = None


def set_by_laws(actor: Actor, figures: ByLaws) -> None:
    """Store the days and the strongest measure of the procedure. Last days that are already set stay as they are."""
    before = asdict(get_by_laws())
    db.session.merge(ConductRules(id=1, **asdict(figures)))
    db.session.flush()
    record(actor, "conduct_rules.set", "conduct_rules", 1, before=before, after=asdict(figures))
