"""People who give and get tasks."""

from datetime import date, timedelta

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.services.audit.actions import record
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.tasks import add_history, announce_task, assign_task
from govern.tasks.rules import TaskState, Terms
from tests.support import factories as make

TODAY = date(2026, 11, 20)


def _world():
    make.cluster()
    care = make.category(in_college=make.college())
    lumen, chamber = make.member(care, name="Lumen Eye Clinic"), make.member(care, name="Medical Chamber")
    petra, hana, sofia = make.staff(), make.delegate(lumen, "Hana Brandt"), make.delegate(chamber, "Sofia Leal")
    staff = make.actor_of(petra, Capacity.STAFF, Role.SECRETARIAT, label="Secretariat")
    owner = make.actor_of(hana, Capacity.MEMBER, Role.DELEGATE, member_id=lumen.id, label=lumen.name)
    other = make.actor_of(sofia, Capacity.MEMBER, Role.DELEGATE, member_id=chamber.id)
    return {
        "staff": staff,
        "owner": owner,
        "other": other,
        "lumen": lumen.id,
        "chamber": chamber.id,
        "petra": petra.id,
        "hana": hana.id,
        "sofia": sofia.id,
    }


def assign(world, days=7, **given):
    values = {"title": "Send the hygiene report", "due_on": TODAY + timedelta(days=days), "member_id": world["lumen"]}
    return assign_task(world["staff"], **values | given)


def share(world, days=7, circle="all", months=0, **given):
    """A task for a whole circle."""
    values = {"title": "Send your licence", "due_on": TODAY + timedelta(days=days)}
    return give_task(world["staff"], Terms(circle, months=months), **values | given)


def mark_accepted(actor, task):
    """Store that its owner has accepted a task, as earlier releases did. Such tasks are still open."""
    before = task.state
    task.state = TaskState.ACCEPTED
    announce_task(task, told=[actor.user_id])
    db.session.flush()
    event = add_history(actor, task, "accepted", "")
    after = {"state": task.state, "note": event.note}
    record(actor, "task.accepted", "task", task.id, before={"state": before}, after=after)
