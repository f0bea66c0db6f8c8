"""What one person asks for and a second must agree to. Each package declares its kinds in its ``second_person.py``.

A kind keeps its own table, addresses and log entries, and describes what waits as an ``OpenRequest``. From that follow
the to-do item, the emails (``accounts/actions/requests.py``) and the buttons (``ui.second_person``).

Where nobody in the kind's roles could agree, the board's chair or an auditor may: a *stand-in*. ``Answerers``
(``accounts/queries/answerers.py``) alone decides who that is, and whom to invite while there is nobody.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from flask import current_app
from sqlalchemy import ColumnElement

from govern.hooks import KeyedSlot
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.links import Link, link_to
from govern.kernel.messages import gettext as _
from govern.pending import PendingKind

STAND_IN_ROLES = frozenset({Role.CHAIR, Role.AUDITOR})
REQUEST_CHANGED = _("The request has changed. Read it, then submit this form again.")
NOTHING_WAITS = _("There is no pending request. It may have been answered or withdrawn.")
ANOTHER_IN_SECRETARIAT = _("Invite another person to the secretariat")
SECRETARIAT_OR_TREASURER = _("Invite a treasurer, or another person to the secretariat")
SECRETARIAT_OR_STAND_IN = _("Invite the board's chair, an auditor, or another person to the secretariat")


@dataclass(frozen=True, slots=True, eq=False)
class RequestKind:
    """What all requests of one kind share."""

    todo: PendingKind
    roles: frozenset[Role]
    """Those who answer."""
    any_waits: ColumnElement[bool]
    list_waiting: Callable[[], Iterable[OpenRequest]]
    whom_to_invite: str = ANOTHER_IN_SECRETARIAT
    """What Home and the page say while nobody could agree, and inviting a stand-in would not help."""

    def concerns(self, actor: Actor) -> bool:
        return actor.has(*self.roles)


@dataclass(frozen=True, slots=True)
class OpenRequest:
    """One request that waits for its second person. ``headline`` and ``reason`` go out by email."""

    kind: RequestKind
    headline: str
    link: Link
    asked_by_id: int | None
    asked_by: str
    reason: str = ""
    about_user_id: int | None = None
    """The person whom it is about, who may refuse but cannot agree."""
    is_open_to: Callable[[Actor], bool] = lambda _actor: True
    """Narrows the kind's roles, for example to those who may read the matter."""
    conflicted_ids: frozenset[int] = frozenset()
    """Those who would gain by it. They too may refuse but cannot agree."""
    key: int | None = None
    """The key of its row, by which a stand-in's page finds it. Without one, nobody stands in."""
    about_member_id: int | None = None
    holder_ids: frozenset[int] = frozenset()
    """Those who hold the seat that it is about."""
    bars_stand_in: Callable[[Actor], bool] = lambda _actor: False
    """Finds a conflict of interest that the fields above cannot name."""

    def may_refuse(self, actor: Actor) -> bool:
        return self.kind.concerns(actor) and actor.user_id != self.asked_by_id and self.is_open_to(actor)

    def may_agree(self, actor: Actor) -> bool:
        return self.may_refuse(actor) and actor.user_id not in {self.about_user_id, *self.conflicted_ids}

    @property
    def stand_in_id(self) -> str:
        return f"{self.kind.todo.name}-{self.key}"

    def link_for(self, answerer: Actor) -> Link:
        """Return the page on which this person answers. A stand-in has one that shows nothing else."""
        if self.kind.concerns(answerer):
            return self.link
        return link_to("accounts.stand_in", asked_id=self.stand_in_id)

    def path_for(self, answerer: Actor) -> str:
        """Return the address of that page. Unlike ``url_for``, this also works in a command."""
        link = self.link_for(answerer)
        return current_app.url_map.bind("").build(link.endpoint, link.values)


request_kinds: KeyedSlot[str, RequestKind] = KeyedSlot()


def check_second_person(user_id: int, asked_by_id: int | None) -> None:
    """Refuse to let somebody agree to their own request, or to one that is gone."""
    check_asked(asked_by_id)
    if user_id == asked_by_id:
        raise RuleBrokenError(_("You made this request, so a second person must approve it."))


def check_asked(asked_by_id: int | None) -> None:
    if asked_by_id is None:
        raise RuleBrokenError(NOTHING_WAITS)


def describe_ending(actor: Actor, asked_by_id: int | None) -> str:
    """Word the end of a request. One address serves both: whoever asked withdraws, and anybody else refuses."""
    return str(_("Request withdrawn") if actor.user_id == asked_by_id else _("Request refused"))
