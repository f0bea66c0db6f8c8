"""Who gets an email about a review or a department's money, and how it is queued for them."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_chairs, list_holders
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.reviews.queries.liaisons import is_liaison_of
from govern.reviews.queries.reviews import Correspondence
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Words, parts_of
from govern.voting.votes.actions.mails import is_guarded, may_read_words
from govern.voting.votes.queries.votes import get_vote


class Reader(NamedTuple):
    """A person, the key of the role in which an email concerns them, and the invitation to it if that still waits."""

    user: User
    role: str
    invitation: Appointment | None = None

    @property
    def is_liaison(self) -> bool:
        return self.role.startswith(Capacity.LIAISON)


def send(key: str, readers: Iterable[Reader], write: Callable[[Reader], Words], *, enclosure: str = "") -> None:
    """Queue an email for each reader, once. The button that ``write`` returns has a path, which becomes a link."""
    for reader in readers:
        with translated_for(reader.user):
            words = with_link(write(reader), reader)
            queue_mail(
                key=f"{key}:{reader.user.id}",
                to=reader.user.email,
                user_id=reader.user.id,
                secret=reader.invitation is not None and not reader.is_liaison,
                enclosure=enclosure,
                **words,
            )


def with_link(words: Words, reader: Reader) -> Words:
    """Turn the path of the button into this reader's link."""
    button = words.get("button")
    if button is None:
        return words
    label, path = button
    words["button"] = (label, link(path, reader.role))
    if reader.invitation:
        words["text"] = [*parts_of(words["text"]), link_accepts(reader.invitation)]
    if reader.invitation and not reader.is_liaison:
        words["button"] = accepting_button(reader.invitation, path)
    return words


def reads_words(reader: Reader, review: Correspondence) -> bool:
    """Return whether an email may quote the matter. An unconfirmed address gets nothing that is kept from anybody."""
    vote = get_vote(review.first.vote_id)
    if not is_guarded(vote):
        return True
    return reader.invitation is None and may_read_words(reader.user, vote)


def as_liaison(user: User, department_id: int, invitation: Appointment | None) -> Reader:
    return Reader(user, capacity_key(Capacity.LIAISON, department_id), invitation)


def liaisons_of(department_id: int) -> list[Reader]:
    """Return the department's liaisons, with those who are only invited."""
    statement = select(User, Appointment).where(is_liaison_of(department_id, today_here()))
    readers = []
    for user, appointment in db.session.execute(statement.order_by(User.id, Appointment.awaits.nulls_first())):
        readers.append(as_liaison(user, department_id, appointment if appointment.awaits else None))
    return readers


def secretariat() -> list[Reader]:
    return [Reader(user, Capacity.STAFF) for user in list_holders({Role.SECRETARIAT}, today_here())]


def treasurers() -> list[Reader]:
    return [Reader(user, Capacity.OFFICE) for user in list_holders({Role.TREASURER}, today_here())]


def chairs() -> list[Reader]:
    readers = []
    for body in list_bodies():
        if body.kind is BodyKind.BOARD:
            readers += [Reader(chair, "") for chair in list_chairs(body.id)]
    return readers


def desks_of(review: Correspondence) -> list[Reader]:
    """Return those who hear of every answer: the secretariat, the board's chair and, for money, the treasurer."""
    readers = secretariat() + chairs()
    if review.minor:
        readers += treasurers()
    return readers
