"""Reads of circulars, and whom one would reach."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, Select, and_, or_, select, true

from govern.circulars.models import Circular, CircularMember
from govern.database import fetch, holds_text
from govern.database.roles import in_any_role
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.kernel.messages import gettext as _
from govern.meetings.queries.participants import (
    Addressee,
    Audience,
    list_participants,
    list_without_delegate,
    split_audience,
)
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Category, Member
from govern.people.members.queries.register import on_the_roll
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.cluster.queries import today_here
from govern.voting.votes.queries.lists import is_outside_body
from govern.voting.votes.rules.access import is_record_keeper


class Recipients(NamedTuple):
    """``others``: members without a delegate, at the addresses that are known of them."""

    people: Audience
    others: list[Addressee]

    @property
    def unreached(self) -> list[str]:
        return [member.name for member in self.others if not member.addresses]


def get_circular(circular_id: int) -> Circular:
    return fetch(Circular, circular_id)


def select_readable(actor: Actor, words: str = "") -> Select[Circular]:
    """Select those that the actor may read and that hold the words, the newest first."""
    found = select(Circular).where(_readable_by(actor)).order_by(Circular.id.desc())
    return found.where(holds_text(words, Circular.subject, Circular.text)) if words else found


@in_any_role
def _readable_by(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor may read a circular. It must agree with ``rules.may_read_circular``."""
    if is_record_keeper(actor):
        return true()
    to_own_body = and_(Circular.category_names.is_(None), ~is_outside_body(actor, Circular.body_id))
    if actor.capacity is not Capacity.MEMBER:
        return to_own_body
    return or_(to_own_body, Circular.members.any(CircularMember.member_id == actor.member_id))


def list_category_ids(circular: Circular) -> list[int]:
    """Return the categories to which a circular went, as the audit log has them: their names can change."""
    sent = dict(read_afterwards(["circular.sent"]))
    return list(sent[str(circular.id)].get("categories", ()))


def name_body(body: Body) -> str:
    return _("All members") if body.kind is BodyKind.ASSEMBLY else body.name


def name_audience(circular: Circular) -> str:
    if circular.category_names is not None:
        return _("Members in %(names)s", names=circular.category_names)
    return name_body(circular.body)


def list_members_in(categories: Sequence[Category]) -> Sequence[int]:
    """Return the ids of today's members in these categories."""
    if not categories:
        return []
    in_categories = Member.category_id.in_([category.id for category in categories])
    return db.session.scalars(
        select(Member.id).where(in_categories, on_the_roll(today_here())).order_by(Member.id)
    ).all()


def list_recipients(circular: Circular) -> Recipients:
    today = today_here()
    people = list(list_participants(circular.body, today))
    others = list_without_delegate(circular.body, today, {person.member_id for person in people})
    if circular.category_names is not None:
        member_ids = circular.member_ids
        people = [person for person in people if person.member_id in member_ids]
        others = [member for member in others if member.member_id in member_ids]
    return Recipients(split_audience(people), others)
