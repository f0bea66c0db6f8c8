"""What the objects of the audit log are called."""

from collections.abc import Iterable

from sqlalchemy import String, cast, select, union_all

from govern.extensions import db
from govern.finance.invoices.models import Invoice
from govern.meetings.models import AgendaItem, Meeting
from govern.people.bodies.models import Body
from govern.people.members.models import Member
from govern.reviews.models import Review
from govern.tasks.models import Task
from govern.voting.votes.models import Decision, Motion, Vote

NAMES = {
    "vote": (Vote.id, select(Motion.title).where(Motion.id == Vote.motion_id).scalar_subquery()),
    "decision": (Decision.id, Decision.number),
    "review": (Review.id, Review.subject_title),
    "meeting": (Meeting.id, Meeting.title),
    "agenda_item": (AgendaItem.id, AgendaItem.title),
    "task": (Task.id, Task.title),
    "member": (Member.id, Member.name),
    "body": (Body.id, Body.name),
    "invoice": (Invoice.id, Invoice.number),
}


def list_names(objects: Iterable[tuple[str, str]]) -> dict[tuple[str, str], str]:
    """Return the name of each by kind and key, in one statement. The caller knows that its reader may open them."""
    asked = [(kind, int(key)) for kind, key in objects if kind in NAMES and key.isdecimal()]
    parts = [
        select(cast(kind, String), key, name).where(key.in_([one for of, one in asked if of == kind]))
        for kind, (key, name) in NAMES.items()
    ]
    return {(kind, str(key)): name for kind, key, name in db.session.execute(union_all(*parts))}
