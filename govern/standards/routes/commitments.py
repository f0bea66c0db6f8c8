"""What members answer to the clauses that bind them, what proves it, and who keeps what."""

from collections.abc import Sequence
from typing import Any

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.database import start_writing
from govern.kernel.errors import NotFoundError
from govern.people.members.queries.register import get_member, list_roll
from govern.services.attachments.rules import MOST_AT_ONCE, Holder
from govern.services.cluster.queries import today_here
from govern.standards.actions import evidence as actions
from govern.standards.actions.commitments import answer_clause, count_waiting
from govern.standards.forms import AnswerForm, EvidenceForm
from govern.standards.models import Evidence
from govern.standards.queries.commitments import (
    Book,
    Line,
    Party,
    binding,
    find_party,
    get_proof,
    lock_evidence,
    open_book,
)
from govern.standards.queries.editions import in_force
from govern.standards.routes import bp
from govern.standards.rules.clauses import Clause
from govern.standards.rules.commitments import (
    WARNED,
    Choice,
    Proof,
    State,
    may_answer,
    may_compare,
    may_confirm,
    may_end,
    may_read_agreement,
    may_read_answers,
    may_read_proof,
    may_see_network,
    reads_states,
)
from govern.tasks.rules import answers_for
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, text_value
from govern.web.pages import page, wants_fragment
from govern.web.transaction import reads_first, take_files

# --- What a member answers to the clauses that bind it.


@bp.get("/commitments/<int:member_id>")
@allow(may_read_answers, member=find_party)
def commitments(member: Party) -> Response:
    """The clauses that bind the member: first those that wait for its answer, then the others."""
    return _list(member, open_book(today_here(), member.id))


@bp.get("/commitments/<int:member_id>/<int:standard_id>/<string:code>")
@allow(may_read_answers, member=find_party)
def commitment(member: Party, standard_id: int, code: str) -> Response:
    """One clause: what the member answered so far, what proves it, and any other answer."""
    line = _find(member, open_book(today_here(), member.id), standard_id, code)
    return _one(member, line, editing(AnswerForm, obj=line.answer))


@bp.post("/commitments/<int:member_id>/<int:standard_id>/<string:code>")
@allow(may_answer, member=find_party)
def answer(member: Party, standard_id: int, code: str) -> Response | Redirect:
    """Take the answer, and go on to the next clause that waits."""
    book = open_book(today_here(), member.id)
    line = _find(member, book, standard_id, code)
    form = editing(AnswerForm, obj=line.answer)
    if form.validate_on_submit() and attempt(form, lambda: _answer(member, line, form)):
        book = open_book(today_here(), member.id)
        count_waiting(book, [member.id])
        if wants_fragment():
            return _list(member, book, said=line)
        flash_message(_("%(code)s: your answer is saved.", code=code))
        following = _next(book.lines_of(member.id, member.category_code), line)
        anchor = f"clause-{following.key[0]}-{following.key[1]}" if following else None
        return redirect(url_for(".commitments", member_id=member.id, _anchor=anchor), code=303)
    return _list(member, book, form) if wants_fragment() else _one(member, line, form)


def _answer(member: Party, line: Line, form: AnswerForm) -> object:
    given: dict[str, Any] = {"words_hash": form.words.data, "until": form.until.data, "reason": text_value(form.reason)}
    return answer_clause(actor(), member.id, line, Choice(form.choice.data), **given)


def _find(member: Party, book: Book, standard_id: int, code: str) -> Line:
    """The clause if it binds the member today, or NotFoundError."""
    lines = book.lines_of(member.id, member.category_code)
    found = next((line for line in lines if line.key == (standard_id, code)), None)
    if found is None:
        raise NotFoundError
    return found


def _next(lines: Sequence[Line], said: Line) -> Line | None:
    """The clause that waits behind the one just answered, or else the first one; None once all have an answer."""
    at = next((place for place, line in enumerate(lines) if line.key == said.key), 0)
    return next((line for line in (*lines[at:], *lines[:at]) if line.waits), None)


def _list(member: Party, book: Book, form: AnswerForm | None = None, said: Line | None = None) -> Response:
    """``said``: the clause just answered, after which the reader goes on."""
    lines = book.lines_of(member.id, member.category_code)
    return page(
        "standards/commitments/index.html",
        fragment="answers",
        form=form,
        member=member,
        waiting=[line for line in lines if line.waits],
        answered=[line for line in lines if not line.waits],
        changed=[line for line in lines if line.state is State.CHANGED],
        said=said,
        next=_next(lines, said) if said else None,
        swapped=wants_fragment(),
        today=book.day,
        soon=book.day + WARNED,
        with_us=book.with_us(member.id),
        answers=may_answer(actor(), member),
    )


def _one(member: Party, line: Line, form: AnswerForm) -> Response:
    return page(
        "standards/commitments/show.html",
        form=form,
        member=member,
        line=line,
        today=today_here(),
        answers=may_answer(actor(), member),
    )


# --- What proves that a member keeps clauses, and the other side of an agreement.


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Papers are larger than other forms; said here, before anything reads the body."""
    if endpoint == "standards.create_evidence":
        take_files(MOST_AT_ONCE)


@bp.get("/commitments/<int:member_id>/evidence/new")
@allow(may_answer, member=find_party)
def new_evidence(member: Party) -> Response:
    """A form for something that proves clauses; ``clause`` names the one that it is for."""
    form = EvidenceForm(formdata=None, clauses=request.args.getlist("clause"), covers_from=today_here())
    return page("standards/commitments/new_evidence.html", form=_offer(member, form), member=member)


@bp.post("/commitments/<int:member_id>/evidence/new")
@allow(may_answer, member=find_party)
@reads_first
def create_evidence(member: Party) -> Response | Redirect:
    """Keep it; another member that has to confirm it is asked."""
    form = _offer(member, EvidenceForm())
    if form.validate_on_submit() and (made := attempt(form, lambda: _add(member, form))):
        flash_message(_("The other member is asked to confirm it.") if made.partner_id else _("The evidence is added."))
        return redirect(url_for(".evidence", evidence_id=made.id), code=303)
    return page("standards/commitments/new_evidence.html", form=form, member=member)


def _add(member: Party, form: EvidenceForm) -> Evidence:
    given = form.given
    start_writing()
    return actions.add_evidence(actor(), member.id, **given)


def _offer(member: Party, form: EvidenceForm) -> EvidenceForm:
    """The clauses that bind the member, and what proves them; for an agreement that is the other side alone."""
    today = today_here()
    licences = get_member(member.id).licences
    others = [each for each in list_roll(today) if each.id != member.id]
    bound = {f"{held.standard.id}-{each.code}": each for held, each in binding(in_force(today), member.category_code)}
    agreements = {f"member-{each.id}": _("Agreement with %(name)s", name=each.name) for each in others}
    sources = {"papers": _("Papers")}
    sources |= {f"licence-{each.id}": _("Licence %(number)s", number=each.number) for each in licences}
    if not form.is_submitted() and any(bound[key].partner for key in form.clauses.data or () if key in bound):
        sources = {"": _("Choose the other member")}
    form.offer(sources | agreements, {key: f"{clause.code} {clause.words}" for key, clause in bound.items()})
    return form


@bp.get("/evidence/<int:evidence_id>")
@allow(may_read_agreement, evidence=get_proof)
def evidence(evidence: Proof) -> Response:
    """What it is, how long it counts, what it proves, and the deeds of both sides."""
    today = today_here()
    clauses = [(held.standard.id, clause) for held in in_force(today) for clause in held.clauses]
    return page(
        "standards/commitments/evidence.html",
        proof=evidence,
        today=today,
        clauses=[clause for standard_id, clause in clauses if (standard_id, clause.code) in evidence.serves],
        reads=may_read_proof(actor(), evidence),
        answers=may_end(actor(), evidence),
        asked=may_confirm(actor(), evidence) and not evidence.confirmed,
    )


@bp.post("/evidence/<int:evidence_id>/confirmation")
@allow(may_confirm, evidence=get_proof)
def confirm_evidence(evidence: Proof) -> Redirect:
    """The other member says yes."""
    actions.confirm(actor(), evidence.id)
    flash_message(_("You have confirmed it. The other member gets an e-mail."))
    return redirect(url_for(".evidence", evidence_id=evidence.id), code=303)


@bp.post("/evidence/<int:evidence_id>/end")
@allow(may_end, evidence=get_proof)
def end_evidence(evidence: Proof) -> Redirect:
    """One side ends it, or the other member says no."""
    refused = may_confirm(actor(), evidence) and not evidence.confirmed
    actions.end(actor(), evidence.id)
    flash_message(
        _("You said no. The other member gets an e-mail.") if refused else _("It no longer counts as evidence.")
    )
    return redirect(url_for(".evidence", evidence_id=evidence.id), code=303)


def _lock(evidence_id: int) -> Proof:
    lock_evidence(evidence_id)
    return get_proof(evidence_id)


PAPERS = Holder(
    find=get_proof,
    lock=_lock,
    reads=may_read_proof,
    adds=lambda actor, proof: may_read_proof(actor, proof) and may_end(actor, proof),
    fixed=lambda proof: _("It has ended.") if proof.ended else "",
    name=lambda proof: str(proof.title),
    href=lambda proof: url_for("standards.evidence", evidence_id=proof.id),
)
"""How files hang on a piece of evidence."""


# --- Who keeps which clause, and who has an agreement with whom.


def links() -> list[dict[str, str]]:
    """Pages about commitments that the reader may open, for ``ui.sections``."""
    own, found = answers_for(actor()).member_id, []
    if own is not None:
        href = url_for("standards.commitments", member_id=own)
        found.append({"label": _("Our commitments"), "href": href, "icon": "badge-check"})
    if may_compare(actor()):
        found.append({"label": _("Who complies"), "href": url_for("standards.matrix"), "icon": "list-checks"})
    if may_see_network(actor()):
        found.append({"label": _("Agreements"), "href": url_for("standards.network"), "icon": "handshake"})
    return [*found, {"label": _("Laws"), "href": url_for("standards.laws"), "icon": "scale"}]


@bp.get("/matrix")
@allow(may_compare)
def matrix() -> Response:
    """The clauses of one standard by members: what others are told, or all for those who read it."""
    today, everything, asked = today_here(), reads_states(actor()), request.args.get("standard")
    book = open_book(today)
    shown = next((each for each in book.held if each.standard.code == asked), next(iter(book.held), None))
    at = shown.standard.code if shown else ""
    one, rows = book._replace(held=[shown] if shown else []), []
    for member in list_roll(today):
        lines = one.lines_of(member.id, member.category_code)
        rows.append((member, {line.clause.code: line.state if everything else line.told for line in lines}))
    asked_of = {code for _who, cells in rows for code in cells}
    return page(
        "standards/commitments/matrix.html",
        views=[
            {"label": one.title, "href": url_for(".matrix", standard=one.code), "current": one.code == at}
            for one in (each.standard for each in book.held)
        ],
        shown=shown,
        clauses=[clause for clause in shown.clauses if clause.code in asked_of] if shown else [],
        rows=[(member, cells) for member, cells in rows if cells],
        everything=everything,
        links=links(),
    )


@bp.get("/network")
@allow(may_see_network)
def network() -> Response:
    """For each clause that asks for an agreement: which members have one, with whom, and who has none."""
    today = today_here()
    book, roll = open_book(today), list_roll(today)
    names = {member.id: member.name for member in roll}
    found: dict[tuple[int, str], tuple[Clause, list[tuple[str, list[str]]]]] = {}
    for member in roll:
        for line in book.lines_of(member.id, member.category_code):
            if line.clause.partner:
                proofs = [proof for proof in line.proofs if proof.counts_on(today)]
                others = {side for proof in proofs for side in (proof.member_id, proof.partner_id)} - {member.id}
                with_whom = sorted(names[other] for other in others if other in names)
                found.setdefault(line.key, (line.clause, []))[1].append((member.name, with_whom))
    gaps_first = [(clause, sorted(members, key=lambda one: bool(one[1]))) for clause, members in found.values()]
    return page("standards/commitments/network.html", found=gaps_first, links=links())
