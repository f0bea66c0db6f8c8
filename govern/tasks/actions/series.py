"""Giving the occurrences of a series as their days come, and stopping it."""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.mergers import list_heirs
from govern.people.members.queries.register import list_roll
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.tasks.actions.giving import begin_series, store_with_parts
from govern.tasks.actions.tasks import add_history, end_series
from govern.tasks.mails import letters
from govern.tasks.models import Task, TaskSeries
from govern.tasks.queries.access import check_not_barred
from govern.tasks.queries.goals import find_goal
from govern.tasks.queries.owners import list_people_of, name_of
from govern.tasks.queries.shared import find_running_series, get_occurrence, list_named_shares, list_shares
from govern.tasks.rules import (
    NAMED_PEOPLE,
    Owner,
    TaskState,
    anchor_for,
    may_manage_task,
    occurrence_due_on,
    occurrence_given_on,
    owner_of,
)


def catch_up(series: TaskSeries, today: date) -> None:
    """Give each occurrence whose day has come, also those of days on which the worker did not run."""
    db.session.refresh(series, with_for_update=True)
    while series.stopped_on is None and occurrence_given_on(series, series.last_number + 1) <= today:
        earlier_owner = owner_of(series)
        _follow_owner(series, today)
        if series.stopped_on is None:
            task = _give_next(series, today)
            if owner_of(task) != earlier_owner:
                _announce_successor(task, earlier_owner)


def _announce_successor(task: Task, earlier_owner: Owner) -> None:
    """Tell the successor and the giver why the series of a member that has merged goes on with this task."""
    note = _("%(name)s was merged into %(into)s.", name=name_of(earlier_owner), into=name_of(owner_of(task)))
    event = add_history(SYSTEM, task, "passed_on", note)
    record(SYSTEM, "task.passed_on", "task", task.id, after={"series": task.series_id, "note": event.note})
    letters.tell_both_sides(SYSTEM, task, event, letters.PASSED_ON)


def _follow_owner(series: TaskSeries, today: date) -> None:
    """Pass the series of a member that has merged to its successor, and stop that of one that has left."""
    if series.member_id is not None:
        member_id = list_heirs(today).get(series.member_id, series.member_id)
        if list_roll(today, among=[member_id]):
            series.member_id = member_id
        else:
            last = get_occurrence(series, series.last_number)
            if event := end_series(SYSTEM, last, _("The task's owner has left the cluster.")):
                letters.tell_givers(SYSTEM, last, event, letters.STOPPED)
            return
    # Only at a member do colleagues stand in. Elsewhere the name stays, so that the giver is asked who takes over.
    if series.person_id is not None and series.member_id is not None:
        acting = {person.id for person in list_people_of(owner_of(series), today)}
        if series.person_id not in acting:
            series.person_id = None


def _give_next(series: TaskSeries, today: date) -> Task:
    first = get_occurrence(series, 1)
    number = series.last_number + 1
    shares = []
    if first.circle == NAMED_PEOPLE:
        shares = list_named_shares(get_occurrence(series, series.last_number), today)
    elif first.circle:
        # An occurrence that is given late goes to nobody who joined after its day, or who has left since.
        on_its_day = set(list_shares(first.circle, occurrence_given_on(series, number)))
        shares = [share for share in list_shares(first.circle, today) if share in on_its_day]
    task = Task(
        series_id=series.id,
        number=number,
        title=series.title,
        detail=series.detail,
        due_on=occurrence_due_on(series, number),
        **owner_of(series)._asdict(),
        person_id=series.person_id,
        given_by=series.given_by,
        chair_body_id=series.chair_body_id,
        circle=first.circle,
        circle_name=first.circle_name,
        source_kind=first.source_kind,
        source_id=first.source_id,
        source_label=first.source_label,
    )
    series.last_number = number
    store_with_parts(SYSTEM, task, shares)
    return task


def stop_series(actor: Actor, task: Task) -> None:
    """Stop a task repeating. The occurrences whose day has come stay as they are."""
    if not may_manage_task(actor, task):
        raise NotAllowedError(_("Only the secretariat or the chair of the body responsible for this task can do this."))
    check_not_barred(actor, task)
    series = find_running_series(task)
    if series is None:
        raise RuleBrokenError(_("This task does not repeat."))
    catch_up(series, today_here())
    end_series(actor, task)


def may_repeat(task: Task) -> bool:
    """Tell whether its repetition can be set. What Govern itself gives, a part and a goal happen once."""
    if task.series_id is not None:
        return find_running_series(task) is not None
    is_plain = task.parent_id is None and task.source_kind in {"", "agenda_item"}
    return is_plain and task.state is not TaskState.CANCELLED and find_goal(task.id) is None


def change_repetition(actor: Actor, task: Task, months: int) -> None:
    """Let a task repeat every so many ``months``, or no more with 0. Occurrences that were given keep their days."""
    today = today_here()
    series = find_running_series(task)
    before = series.months if series else 0
    if months == before:
        return
    if series is None:
        begin_series(task, months)
    elif not months:
        stop_series(actor, task)
    else:
        catch_up(series, today)
        series.anchor_on, series.anchor_number = anchor_for(series, series.last_number, months, today)
        series.months = months
    record(actor, "task.series_edited", "task", task.id, before={"months": before}, after={"months": months})
