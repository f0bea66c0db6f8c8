"""Mails to those who answer for a member or a body."""

from collections.abc import Callable

from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import link, queue_mail
from govern.services.notifications.rules.shape import Parts, parts_of
from govern.standards.queries.editions import list_courses, list_held
from govern.tasks.mails.readers import owners
from govern.tasks.rules import Owner
from govern.voting.votes.models import Decision

Said = tuple[str, Parts, str]
"""Subject, text and button of a mail."""


def tell(owner: Owner, key: str, path: str, words: Callable[[], Said], *, but: int = 0) -> None:
    """One mail to each of its people, in their language; the button leads to ``path``.

    ``key``: what is told; nobody is told twice. ``but``: who did it knows it already.
    """
    for reader in owners(owner).values():
        user = reader.user
        if user.id != but:
            with translated_for(user):
                subject, text, press = words()
                queue_mail(
                    key=f"{key}:{user.id}",
                    to=user.email,
                    subject=subject,
                    text=[subject, *parts_of(text)],  # the text goes on from the subject
                    button=(press, link(path, reader.role)),
                    user_id=user.id,
                )


def say_in_force(decision: Decision) -> str:
    """For the mail with a result: from when the standard that it adopts is in force; "" while that is not known."""
    for held in list_held(list_courses(today_here())):
        if held.decision_id == decision.id and held.until is None and not held.ended:
            return _(
                "The standard %(title)s is in force from %(day)s. Say under Standards which clauses you keep.",
                title=held.standard.title,
                day=held.since,
            )
    return ""
