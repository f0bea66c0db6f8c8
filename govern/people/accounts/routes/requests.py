"""Put a kind of request on Home, and give ``ui.second_person`` what it shows to the reader of one."""

from typing import Any, NamedTuple

from flask import Flask, g

from govern.kernel.links import link_to
from govern.pending import rare_items
from govern.people.accounts.pending import request_items
from govern.people.accounts.queries.answerers import Answerers
from govern.people.accounts.queries.missing import MissingPerson
from govern.second_person import OpenRequest, RequestKind, request_kinds
from govern.web.access import actor


def add_request_kinds(app: Flask, *kinds: RequestKind) -> None:
    for kind in kinds:
        request_kinds.fill(app, {kind.todo.name: kind})
        rare_items.fill(app, {kind.todo.name: request_items(kind)})


class RequestView(NamedTuple):
    """``answerers``: the names of those who could agree; not looked up for a reader who is one of them."""

    agrees: bool
    refuses: bool
    withdraws: bool
    invites: bool
    answerers: list[str]
    missing: MissingPerson | None


def view_request(request: OpenRequest) -> RequestView:
    reader = actor()
    agrees = request.may_agree(reader)
    names = {}
    missing = None
    if not agrees:
        answerers: Answerers = g.setdefault("answerers", Answerers())
        names = {answerer.user.id: answerer.user.name for answerer in answerers.list_for(request)}
        missing = answerers.find_missing(request)
    return RequestView(
        agrees=agrees,
        refuses=request.may_refuse(reader),
        withdraws=reader.user_id == request.asked_by_id,
        invites=reader.is_staff,
        answerers=list(names.values()),
        missing=missing,
    )


def foresee_request(kind_name: str, **about: Any) -> OpenRequest:
    """Describe the request that the reader is about to make, as far as it decides who could agree."""
    reader = actor()
    return OpenRequest(
        request_kinds.get(kind_name),
        headline="",
        link=link_to("overview.home"),
        asked_by_id=reader.user_id,
        asked_by=reader.name,
        key=0,  # it has no row yet, but will have one, so that somebody can stand in
        **about,
    )
