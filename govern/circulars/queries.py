"""Reads of circulars, and whom one would reach."""

from typing import NamedTuple

from sqlalchemy import Select, select

from govern.circulars.models import Circular
from govern.database import fetch, holds_text
from govern.kernel.actor import Actor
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
from govern.services.cluster.queries import today_here
from govern.voting.votes.queries.lists import is_outside_body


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
    found = select(Circular).where(~is_outside_body(actor, Circular.body_id)).order_by(Circular.id.desc())
    return found.where(holds_text(words, Circular.subject, Circular.text)) if words else found


def name_audience(body: Body) -> str:
    return _("All members") if body.kind is BodyKind.ASSEMBLY else body.name


def list_recipients(actor: Actor, body: Body) -> Recipients:
    today = today_here()
    people = list(list_participants(actor, body, today))
    return Recipients(
        split_audience(people), list_without_delegate(body, today, {person.member_id for person in people})
    )
