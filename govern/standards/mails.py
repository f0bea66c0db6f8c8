"""Mails to those who answer for a member."""

from collections.abc import Callable

from govern.services.cluster.queries import translated_for
from govern.services.notifications.actions.queue import link, queue_mail
from govern.tasks.mails import owners
from govern.tasks.rules import Owner

Said = tuple[str, str, str]
"""Subject, text and button of a mail."""


def tell_member(member_id: int, key: str, path: str, words: Callable[[], Said], *, but: int = 0) -> None:
    """One mail to each of its people, in their language; the button leads to ``path``.

    ``key``: what is told; nobody is told twice. ``but``: who did it knows it already.
    """
    for reader, role in owners(Owner(member_id=member_id)).values():
        if reader.id != but:
            with translated_for(reader):
                subject, text, press = words()
                button = press, link(path, role)
                to, who = reader.email, reader.id
                queue_mail(key=f"{key}:{who}", to=to, subject=subject, text=text, button=button, user_id=who)
