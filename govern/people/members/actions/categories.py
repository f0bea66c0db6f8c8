"""Add and change the categories of members, and the colleges in which they vote."""

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.codes import make_code
from govern.people.members import signals
from govern.people.members.actions.editing import change_and_record, refuse_taken_code
from govern.people.members.models import Category, College
from govern.services.audit.actions import record


def add_college(actor: Actor, *, code: str, name: str) -> College:
    """Add a voting chamber; RuleBrokenError when the code is taken."""
    code = code or make_code(name, db.session.scalars(db.select(College.code)))
    refuse_taken_code(College, code)
    college = College(code=code, name=name)
    db.session.add(college)
    db.session.flush()
    record(actor, "college.added", "college", college.id, after={"code": code, "name": name})
    return college


def change_college(actor: Actor, college: College, *, name: str) -> None:
    change_and_record(actor, "college.changed", college, {"name": name})


def add_category(actor: Actor, *, code: str, name: str, unit: str = "", college: College | None = None) -> Category:
    """Add a kind of member; RuleBrokenError when the code is taken. ``unit``: what its tariff counts, such as "bed"."""
    code = code or make_code(name, db.session.scalars(db.select(Category.code)))
    refuse_taken_code(Category, code)
    category = Category(code=code, name=name, unit=unit)
    college_code = None
    if college is not None:
        category.college_id = college.id
        college_code = college.code
    db.session.add(category)
    db.session.flush()
    after = {"code": code, "name": name, "unit": unit, "college": college_code}
    record(actor, "category.added", "category", category.id, after=after)
    return category


def change_category(actor: Actor, category: Category, *, name: str, unit: str, college: College | None) -> None:
    """Change a category. Where the cluster votes in colleges, one without a college gives its members no vote."""
    college_id = college.id if college else None
    old_name = category.name
    change_and_record(actor, "category.changed", category, {"name": name, "unit": unit, "college_id": college_id})
    if name != old_name:
        signals.category_renamed.send(category, old_name)
