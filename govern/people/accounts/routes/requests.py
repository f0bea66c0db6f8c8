"""What ``ui.second_person`` shows to the reader of a request."""

from typing import NamedTuple

from flask import g

from govern.people.accounts.queries.answerers import Answerers
from govern.second_person import OpenRequest
from govern.web.access import actor


class RequestView(NamedTuple):
    """``answerers``: the names of those who could agree; not looked up for a reader who is one of them."""

    agrees: bool
    refuses: bool
    withdraws: bool
    answerers: list[str]


def view_request(request: OpenRequest) -> RequestView:
    reader = actor()
    agrees = request.may_agree(reader)
    return RequestView(
        agrees=agrees,
        refuses=request.may_refuse(reader),
        withdraws=reader.user_id == request.asked_by_id,
        answerers=[] if agrees else _name_answerers(request),
    )


def _name_answerers(request: OpenRequest) -> list[str]:
    answerers: Answerers = g.setdefault("answerers", Answerers())
    names = {answerer.user.id: answerer.user.name for answerer in answerers.list_for(request)}
    return list(names.values())
