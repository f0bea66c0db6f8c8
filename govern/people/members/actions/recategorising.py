"""Move a member to another category, from a day or for all time."""

from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor
from govern.people.members import signals
from govern.people.members.actions.register import change_member
from govern.people.members.models import Category, CategoryAssignment, Member
from govern.people.members.queries.membership import category_on, list_category_assignments
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here


def change_category(actor: Actor, member: Member, category: Category, *, on: date | None = None) -> None:
    """Put a member into a category from a day on, which may lie ahead. Without a day, it has always been in it.

    If it is the category of the last change, only the day of that change is corrected.
    """
    if on is None:
        for assignment in list_category_assignments(member.id):
            db.session.delete(assignment)
        change_member(actor, member, category_id=category.id)
        return
    assign_category(member, category.id, on)
    record(actor, "member.recategorised", "member", member.id, after={"category": category.code, "on": on})
    change_member(actor, member, category_id=_category_id_on(member, today_here()))
    signals.category_changed.send(actor, member.id, on)


def assign_category(member: Member, category_id: int, on: date) -> list[CategoryAssignment]:
    """Store the change in the member's history of categories, and return the new rows. It replaces later changes."""
    signals.category_changing.send(member.id, category_id, on)
    history = list_category_assignments(member.id)
    if len(history) > 1 and history[-1].category_id == category_id:
        db.session.delete(history.pop())
    while history and history[-1].valid_from >= on:
        db.session.delete(history.pop())
    db.session.flush()

    added = []
    before_id = history[-1].category_id if history else member.category_id
    if before_id != category_id:
        if not history:
            added.append(CategoryAssignment(member_id=member.id, category_id=before_id, valid_from=date.min))
        added.append(CategoryAssignment(member_id=member.id, category_id=category_id, valid_from=on))
    db.session.add_all(added)
    db.session.flush()
    return added


def _category_id_on(member: Member, day: date) -> int:
    return db.session.scalars(select(category_on(day)).where(Member.id == member.id)).one()


def apply_due_categories(_arguments: object = None) -> None:
    """Daily job: copy the categories whose day has come into the members' rows."""
    if find_cluster() is None:  # not founded yet
        return
    category_id = category_on(today_here())
    due = select(Member, category_id).where(category_id != Member.category_id)
    for member, due_id in db.session.execute(due).all():
        change_member(SYSTEM, member, category_id=due_id)
