"""People who give and get tasks."""

from datetime import date, timedelta

from govern.kernel.actor import Capacity, Role
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.tasks import assign_task
from govern.tasks.rules import Terms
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
