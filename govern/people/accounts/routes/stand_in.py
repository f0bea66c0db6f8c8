"""The page on which the board's chair or an auditor answers one request that nobody else could."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from flask import Flask, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.hooks import KeyedSlot
from govern.kernel.actor import Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import shown
from govern.pending import rare_items
from govern.people.accounts.pending import stand_in_items
from govern.people.accounts.queries.answerers import Answerers
from govern.people.accounts.routes.blueprint import bp
from govern.second_person import REQUEST_CHANGED, STAND_IN_ROLES, OpenRequest, RequestKind, request_kinds
from govern.services.notifications.rules.shape import Fact
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted
from govern.web.pages import page


@dataclass(frozen=True, slots=True)
class Question:
    """What a stand-in reads of a request, and the actions behind the two buttons."""

    button: str
    agree: Callable[[Actor], object]
    refuse: Callable[[Actor], object]
    facts: Sequence[Fact] = ()
    notes: Sequence[str] = ()
    is_final: bool = False
    mark: str = ""
    """Stands for whatever can change and is not among the facts."""
    template: str = ""
    """Shows, from ``values``, what does not fit into facts."""
    values: Mapping[str, object] | None = None


_questions: KeyedSlot[RequestKind, Callable[[int], Question]] = KeyedSlot()


def allow_stand_ins(app: Flask, kind: RequestKind, put_question: Callable[[int], Question]) -> None:
    """Give stand-ins the page and the to-do item for a kind. ``put_question`` receives the key of a request."""
    _questions.fill(app, {kind: put_question})
    rare_items.fill(app, {f"stand_in_{kind.todo.name}": stand_in_items(kind)})


def _find_waiting(stand_in_id: str) -> OpenRequest | None:
    kind = request_kinds.find(stand_in_id.partition("-")[0])
    if kind is None:
        raise NotFoundError
    return next((asked for asked in kind.list_waiting() if asked.stand_in_id == stand_in_id), None)


def may_stand_in(reader: Actor, asked: OpenRequest | None) -> bool:
    """Chairs of boards and auditors may answer a request for a second person that nobody else could, unless it is
    about them or their own member.
    """
    if asked is None:
        # The link in an email outlives the request, and then says only that nothing waits.
        return reader.has(*STAND_IN_ROLES)
    return Answerers().stands_in(reader, asked)


@bp.route("/requests/<asked_id>", methods=["GET", "POST"])
@allow(may_stand_in, asked=_find_waiting)
def stand_in(asked: OpenRequest | None) -> Response:
    if asked is None or asked.key is None:
        return page("accounts/stand_in.html", asked=None)
    question = _questions.get(asked.kind)(asked.key)
    facts = [Fact(_("Requested by"), asked.asked_by), *question.facts, Fact(_("Reason"), asked.reason)]
    rows = [(str(fact.label), shown(fact.value)) for fact in facts if fact.value]
    fingerprint = digest([asked.stand_in_id, asked.asked_by_id, question.mark, rows])
    answer = request.form.get("answer", "")
    actions = {"agree": question.agree, "refuse": question.refuse}

    def act() -> None:
        if request.form.get("seen") != fingerprint or answer not in actions:
            raise RuleBrokenError(REQUEST_CHANGED)
        actions[answer](actor())

    form = PlainForm()
    if submitted(form, act, _("Request confirmed") if answer == "agree" else _("Request refused")):
        return redirect(url_for("overview.home"), code=303)
    return page("accounts/stand_in.html", form=form, asked=asked, question=question, rows=rows, seen=fingerprint)
