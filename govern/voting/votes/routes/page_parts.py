"""What higher packages add to the pages of votes."""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from flask_babel.speaklater import LazyString
from werkzeug.wrappers import Response

from govern.services.cluster.rules.settings import Extra
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes.for_others import SentBallots


class PagePart(NamedTuple):
    """A template, and what it shows of a vote."""

    template: str
    shown: Callable[[VoteDetail], dict[str, Any]] = lambda _vote: {}


class DraftLink(NamedTuple):
    """The way from "New vote" to something that is drafted on pages of its own, in a cluster that uses ``extra``."""

    label: str
    href: str
    icon: str
    extra: Extra


class KindPages(NamedTuple):
    """How a vote is shown that asks something else than a motion.

    ``new``: the page that prepares one, offered as ``offer``; ``show``: its page; ``written``: what a ballot says that
    came too late, by name. Templates: ``check`` on the last look before opening (with ``planned``), ``certificate``
    with what ``certified`` reads out of the certified document.
    """

    new: str
    offer: LazyString
    show: Callable[[VoteDetail], Response]
    written: Callable[[VoteDetail], list[tuple[str, str]]]
    check: str
    certificate: str
    certified: Callable[[dict[str, Any]], dict[str, Any]]


class SecretPages(NamedTuple):
    """How secret votes are shown: ``show``, their page; ``opened``, what stands beside their result.

    ``key``: the template that tells who holds the key, on the page of a prepared one.
    """

    show: Callable[[VoteDetail, SentBallots], Response]
    opened: PagePart
    key: str


def values_of_parts(parts: Mapping[str, PagePart], vote: VoteDetail) -> dict[str, Any]:
    """What these templates need, and their names as ``parts``."""
    shown: dict[str, Any] = {"parts": [part.template for part in parts.values()]}
    for part in parts.values():
        shown |= part.shown(vote)
    return shown
