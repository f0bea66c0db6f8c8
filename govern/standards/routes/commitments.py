"""What a member answers to the clauses that bind it, and who keeps what."""

from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.services.cluster.queries import today_here
from govern.standards.actions.evidence import answer_clauses, recount
from govern.standards.forms import AnswerForm
from govern.standards.queries.commitments import (
    CommitmentLine,
    Party,
    find_party,
    get_matrix,
    list_answers,
    list_network,
    open_book,
)
from govern.standards.queries.evidence import may_check, may_check_request
from govern.standards.queries.questions import get_catalogue
from govern.standards.routes import bp
from govern.standards.rules.clauses import may_draft
from govern.standards.rules.commitments import (
    TOLD,
    WARNED,
    Choice,
    State,
    may_answer,
    may_compare,
    may_read_answers,
    may_see_network,
    reads_states,
)
from govern.tasks.rules import answers_for
from govern.web.access import actor, allow
from govern.web.forms import accepted, editing, flash_message, run_and_flash, text_value
from govern.web.pages import page, wants_fragment
from govern.web.paging import PAGE_SIZE

COLUMNS = 5
"""So many clauses stand side by side in the matrix."""
STATES = {
    State.OPEN: ("mute", lazy("No answer")),
    State.ENDED: ("warn", lazy("Exception ended")),
    State.REFUSED: ("warn", lazy("Request refused")),
    State.SHOWN: ("ok", lazy("Shown")),
    State.SUBMITTED: ("info", lazy("Evidence not checked yet")),
    State.KEPT: ("info", lazy("Says so")),
    State.UNPROVEN: ("warn", lazy("Proof missing")),
    State.NO_PARTNER: ("warn", lazy("No agreement")),
    State.REQUESTED: ("info", lazy("Request not decided yet")),
    State.EXCEPTION: ("warn", lazy("Exception")),
    State.EXEMPT: ("mute", lazy("Does not apply")),
    State.DISSENT: ("mute", lazy("Dissent")),
}
"""Tone and words, as the member, the secretariat and auditors read them."""
SELF_EVIDENT = {State.SHOWN, State.KEPT, State.EXEMPT}


@bp.get("/commitments/<int:member_id>")
@allow(may_read_answers, member=find_party)
def commitments(member: Party) -> Response:
    """The clauses that bind the member: first those that wait for its answer, then the others."""
    return _list(member)


@bp.post("/commitments/<int:member_id>")
@allow(may_answer, member=find_party)
def keep_all(member: Party) -> Response:
    """Say "we comply" to all clauses that wait, provided they are those that the page showed."""
    waiting = [line for line in _lines(member) if line.waits]

    def act() -> None:
        if request.form.get("shown") != _fingerprint(waiting):
            raise RuleBrokenError(_("The clauses to answer have changed. Read them again."))
        answer_clauses(actor(), member.id, [line.question for line in waiting])
        recount(member.id)

    run_and_flash(act, ngettext("%(num)s answer is saved.", "%(num)s answers are saved.", len(waiting)))
    return redirect(url_for(".commitments", member_id=member.id), code=303)


@bp.get("/commitments/<int:member_id>/<int:standard_id>/<string:code>")
@allow(may_read_answers, member=find_party)
def commitment(member: Party, standard_id: int, code: str) -> Response:
    """One clause: what the member answered so far, what proves it, and any other answer."""
    line = _find(_lines(member), standard_id, code)
    return _one(member, line, _form(member, line))


@bp.post("/commitments/<int:member_id>/<int:standard_id>/<string:code>")
@allow(may_answer, member=find_party)
def answer(member: Party, standard_id: int, code: str) -> Response:
    """Take the answer, and go on to the next clause that waits."""
    lines = _lines(member)
    line = _find(lines, standard_id, code)
    form = _form(member, line)

    def act() -> None:
        if form.words.data != line.question.key:
            raise RuleBrokenError(_("The text of %(code)s has changed. Read it again.", code=code))
        choice, reason = Choice(form.choice.data), text_value(form.reason)
        answer_clauses(actor(), member.id, [line.question], choice, until=form.until.data, reason=reason)
        recount(member.id)

    if not (form.validate_on_submit() and accepted(form, act)):
        return _list(member, form) if wants_fragment() else _one(member, line, form)
    at = lines.index(line)
    following = next((each.address for each in (*lines[at + 1 :], *lines[:at]) if each.waits), None)
    if wants_fragment():
        return _list(member, said=code, following=following)
    flash_message(_("%(code)s: your answer is saved.", code=code))
    anchor = f"clause-{following[0]}-{following[1]}" if following else None
    return redirect(url_for(".commitments", member_id=member.id, _anchor=anchor), code=303)


def _lines(member: Party) -> list[CommitmentLine]:
    return open_book(today_here(), member.id).lines_of(member)


def _find(lines: Sequence[CommitmentLine], standard_id: int, code: str) -> CommitmentLine:
    found = next((line for line in lines if line.address == (standard_id, code)), None)
    if found is None:
        raise NotFoundError
    return found


def _form(member: Party, line: CommitmentLine) -> AnswerForm:
    answers = list_answers(member.id, line.question)
    return editing(AnswerForm, obj=next((each for each in answers if each.words_hash == line.question.key), None))


def _fingerprint(lines: Sequence[CommitmentLine]) -> str:
    return sha256_hex(" ".join(line.question.key for line in lines).encode())


def _list(
    member: Party, form: AnswerForm | None = None, said: str = "", following: tuple[int, str] | None = None
) -> Response:
    """``said``: the code just answered; ``following``: the clause with which the reader goes on."""
    today = today_here()
    book = open_book(today, member.id)
    lines = book.lines_of(member)
    waiting = [line for line in lines if line.waits]
    return page(
        "standards/commitments/index.html",
        fragment="answers",
        form=form,
        member=member,
        waiting=waiting,
        shown=_fingerprint(waiting),
        answered=[line for line in lines if not line.waits],
        said=said,
        states=STATES,
        following=following,
        swapped=wants_fragment(),
        today=today,
        soon=today + WARNED,
        with_us=book.with_us(member.id),
        answers=may_answer(actor(), member),
    )


def _one(member: Party, line: CommitmentLine, form: AnswerForm) -> Response:
    return page(
        "standards/commitments/show.html",
        form=form,
        member=member,
        line=line,
        tag=STATES[line.state],
        earlier=list_answers(member.id, line.question),
        today=today_here(),
        answers=may_answer(actor(), member),
        checks=line.objection is not None and may_check_request(actor(), line.objection),
    )


def links() -> list[dict[str, str]]:
    """Pages about commitments that the reader may open, for ``ui.sections``."""
    own, found = answers_for(actor()).member_id, []
    if own is not None:
        href = url_for("standards.commitments", member_id=own)
        found.append({"label": _("Our commitments"), "href": href, "icon": "badge-check"})
    if may_compare(actor()):
        found.append({"label": _("Who complies"), "href": url_for("standards.matrix"), "icon": "list-checks"})
    if may_check(actor()):
        found.append({"label": _("To check"), "href": url_for("standards.checks"), "icon": "paperclip"})
    if may_see_network(actor()):
        found.append({"label": _("Agreements"), "href": url_for("standards.network"), "icon": "handshake"})
    found.append({"label": _("Complaints"), "href": url_for("conduct.index"), "icon": "message-square"})
    return [*found, {"label": _("Laws"), "href": url_for("standards.laws"), "icon": "scale"}]


@bp.get("/matrix")
@allow(may_compare)
def matrix() -> Response:
    """Members by the clauses of one ``standard``; ``row`` and ``column`` say where the part that is shown begins."""
    catalogue, wanted = get_catalogue(today_here()), request.args.get("standard")
    by_code = {each.held.standard.code: each for each in catalogue.current}
    everything = reads_states(actor())
    asking = by_code.get(wanted or "") or next(iter(by_code.values()), None)
    return page(
        "standards/commitments/matrix.html",
        views=[
            {"label": each.held.standard.title, "href": url_for(".matrix", standard=code), "current": each is asking}
            for code, each in by_code.items()
        ],
        standard=asking.held.standard if asking else None,
        matrix=get_matrix(catalogue, asking) if asking else None,
        row=max(0, request.args.get("row", 0, type=int)),
        column=max(0, request.args.get("column", 0, type=int)),
        height=PAGE_SIZE,
        width=COLUMNS,
        told=TOLD,
        everything=everything,
        details={state: str(STATES[state][1]) for state in State if everything and state not in SELF_EVIDENT},
        may_name=asking is not None and may_draft(actor(), asking.held.standard),
        links=links(),
    )


@bp.get("/network")
@allow(may_see_network)
def network() -> Response:
    """For each clause that asks for an agreement: which members have one, with whom, and who has none."""
    return page("standards/commitments/network.html", found=list_network(today_here()), links=links())
