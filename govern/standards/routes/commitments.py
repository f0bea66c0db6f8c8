"""What a member answers to the clauses that bind it."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.reviews.queries.letters import list_reservations
from govern.reviews.routes.reservations import ShownReservation, show_reservations
from govern.services.attachments.actions import Upload
from govern.services.attachments.queries import list_papers
from govern.services.cluster.queries import today_here
from govern.standards.actions.answers import answer_clauses, recount
from govern.standards.actions.gaps import store_gaps
from govern.standards.actions.letters import enter_answer, enter_compliance
from govern.standards.forms.commitments import AnswerForm, EnteredAnswerForm, EnteredComplianceForm
from govern.standards.queries.checkers import may_check_request, may_enter_letters, may_give_answers
from govern.standards.queries.commitments import CommitmentLine, Party, find_party, list_answers, open_book
from govern.standards.queries.letters import LETTER_PLACE, list_answer_letters
from govern.standards.queries.network import list_partner_standings
from govern.standards.queries.questions import Catalogue
from govern.standards.queries.reach import list_unreached
from govern.standards.routes import labels
from govern.standards.routes.blueprint import bp
from govern.standards.routes.letters import flash_entered, offer_letters, read_scans_and_lock
from govern.standards.routes.notation import wording
from govern.standards.rules.access import may_answer_clauses, may_read_answers
from govern.standards.rules.commitments import WARNING_PERIOD, Choice, State
from govern.web.access import actor, allow
from govern.web.forms import accepted, flash_message, prefilled, run_and_flash, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment
from govern.web.transaction import reads_first


class StateTag(NamedTuple):
    """The state of a commitment as the member, the secretariat and auditors read it."""

    tone: str
    word: Any


STATES = {
    State.OPEN: StateTag("mute", _l("No answer")),
    State.ENDED: StateTag("warn", _l("Exception ended")),
    State.REFUSED: StateTag("warn", _l("Request refused")),
    State.SHOWN: StateTag("ok", _l("With evidence")),
    State.SUBMITTED: StateTag("info", _l("Evidence not checked yet")),
    State.KEPT: StateTag("info", _l("Self-declared")),
    State.UNPROVEN: StateTag("warn", _l("Evidence missing")),
    State.NO_PARTNER: StateTag("warn", _l("No agreement")),
    State.REQUESTED: StateTag("info", _l("Request awaiting decision")),
    State.EXCEPTION: StateTag("warn", _l("Exception")),
    State.EXEMPT: StateTag("mute", _l("Does not apply")),
    State.DISSENT: StateTag("mute", _l("Disagrees")),
}


@bp.get("/commitments/<int:member_id>")
@allow(may_read_answers, member=find_party)
def commitments(member: Party) -> Response:
    """List the clauses that bind the member: first those that await its answer, then the others."""
    return _list_page(member)


@bp.post("/commitments/<int:member_id>")
@allow(may_give_answers, member=find_party)
@reads_first
def keep_all(member: Party) -> Response:
    """Say "we comply" to all clauses that wait, provided they are those that the page showed."""
    scans = read_scans_and_lock()
    waiting = [line for line in _list_lines(member) if line.waits]
    if not may_answer_clauses(actor(), member):
        return _enter_compliance(member, waiting, scans)

    def act() -> None:
        _check_shown(waiting)
        answer_clauses(actor(), member.id, [line.question for line in waiting])
        recount(member.id)

    run_and_flash(act, ngettext("%(num)s answer has been saved.", "%(num)s answers have been saved.", len(waiting)))
    return redirect(url_for(".commitments", member_id=member.id), code=303)


def _enter_compliance(member: Party, waiting: Sequence[CommitmentLine], scans: Sequence[Upload]) -> Response:
    """Enter a letter that says "we comply" to the ticked clauses."""
    form = EnteredComplianceForm()
    offer_letters(form, member.id)

    def act() -> None:
        _check_shown(waiting)
        again = [line for line in waiting if _tick_of(line) in (form.again.data or ())]
        lines = [line for line in waiting if _tick_of(line) in (form.clauses.data or ()) or line in again]
        enter_compliance(actor(), member, form.to_letter(scans), lines, again)
        recount(member.id)
        if again:
            store_gaps(member.id)

    if not (form.validate_on_submit() and accepted(form, act)):
        return _list_page(member, form)
    flash_entered(member.id)
    return redirect(url_for(".commitments", member_id=member.id), code=303)


def _tick_of(line: CommitmentLine) -> str:
    return f"{line.standard_id}-{line.clause.code}"


@bp.get("/commitments/<int:member_id>/<int:standard_id>/<string:code>")
@allow(may_read_answers, member=find_party)
def commitment(member: Party, standard_id: int, code: str) -> Response:
    """Show one clause with what the member has answered so far, what proves it, and the form for another answer."""
    book = open_book(today_here(), member.id)
    line = _find_line(book.lines_of(member), standard_id, code)
    return _clause_page(book.catalogue, member, line, _build_form(member, line))


@bp.post("/commitments/<int:member_id>/<int:standard_id>/<string:code>")
@allow(may_give_answers, member=find_party)
@reads_first
def answer(member: Party, standard_id: int, code: str) -> Response:
    """Save the answer to one clause, and go on to the next that waits."""
    scans = read_scans_and_lock()
    book = open_book(today_here(), member.id)
    lines = book.lines_of(member)
    line = _find_line(lines, standard_id, code)
    form = _build_form(member, line)

    def act() -> None:
        # A new edition may have come into force since the page was shown.
        if form.words.data != line.question.key:
            raise RuleBrokenError(_("The text of %(code)s has changed. Read it again.", code=code))
        choice = Choice(form.choice.data)
        until = form.until.data
        reason = text_value(form.reason)
        if isinstance(form, EnteredAnswerForm):
            enter_answer(actor(), member.id, form.to_letter(scans), line.question, choice, until=until, reason=reason)
        else:
            answer_clauses(actor(), member.id, [line.question], choice, until=until, reason=reason)
        recount(member.id)
        if line.state is State.EXEMPT:
            store_gaps(member.id)

    if not (form.validate_on_submit() and accepted(form, act)):
        if wants_fragment():
            return _list_page(member, form)
        return _clause_page(book.catalogue, member, line, form)
    following = _find_next_waiting(lines, line)
    if wants_fragment():
        return _list_page(member, just_answered=code, following=following)
    if isinstance(form, EnteredAnswerForm):
        flash_entered(member.id)
    else:
        flash_message(_("%(code)s: your answer has been saved.", code=code))
    anchor = None
    if following:
        next_standard_id, next_code = following
        anchor = f"clause-{next_standard_id}-{next_code}"
    return redirect(url_for(".commitments", member_id=member.id, _anchor=anchor), code=303)


def _find_next_waiting(lines: Sequence[CommitmentLine], answered: CommitmentLine) -> tuple[int, str] | None:
    """Return the address of the next clause that waits for an answer, going on from the top after the last one."""
    position = lines.index(answered)
    for line in (*lines[position + 1 :], *lines[:position]):
        if line.waits:
            return line.address
    return None


def _list_lines(member: Party) -> list[CommitmentLine]:
    return open_book(today_here(), member.id).lines_of(member)


def _find_line(lines: Sequence[CommitmentLine], standard_id: int, code: str) -> CommitmentLine:
    found = next((line for line in lines if line.address == (standard_id, code)), None)
    if found is None:
        raise NotFoundError
    return found


def _build_form(member: Party, line: CommitmentLine) -> AnswerForm:
    answers = list_answers(member.id, line.question)
    last = next((earlier for earlier in answers if earlier.words_hash == line.question.key), None)
    form_class = EnteredAnswerForm if may_enter_letters(actor(), member.id) else AnswerForm
    # While a clause waits, no answer to it counts, so there is none to save over.
    stored = form_class(formdata=None, obj=None if line.waits else last)
    form = prefilled(form_class, obj=last).guard(stored)
    if isinstance(form, EnteredAnswerForm):
        offer_letters(form, member.id)
    return form


def _fingerprint(lines: Sequence[CommitmentLine]) -> str:
    return sha256_hex(" ".join(line.question.key for line in lines).encode())


def _check_shown(waiting: Sequence[CommitmentLine]) -> None:
    if request.form.get("shown") != _fingerprint(waiting):
        raise RuleBrokenError(_("The clauses you need to respond to have changed. Read them again."))


def _reservations_on(lines: Sequence[CommitmentLine]) -> list[ShownReservation]:
    """Return the ministries' conditions and objections, which a member should know before it answers these clauses."""
    numbers = {line.question.adopted.number for line in lines} - {""}
    return show_reservations(list_reservations(numbers))


def _list_page(
    member: Party,
    form: AnswerForm | EnteredComplianceForm | None = None,
    just_answered: str = "",
    following: tuple[int, str] | None = None,
) -> Response:
    """Show a member's commitments. ``just_answered`` is a clause's code, and ``following`` the address of the next."""
    today = today_here()
    book = open_book(today, member.id)
    lines = book.lines_of(member)
    waiting = [line for line in lines if line.waits]
    enters = may_enter_letters(actor(), member.id)
    entry = form if isinstance(form, EnteredComplianceForm) else None
    letter_ids = list_answer_letters(member.id)
    # None stands for an answer that the member gave in Govern.
    has_open = any(letter_ids.get(line.question.address, 0) is not None for line in waiting)
    if enters and has_open and entry is None:
        entry = EnteredComplianceForm(formdata=None, clauses=[_tick_of(line) for line in waiting])
        offer_letters(entry, member.id)
    answers = may_answer_clauses(actor(), member)
    unanswered = AnswerForm(formdata=None)
    return page(
        "standards/commitments/index.html",
        fragment="answers",
        form=form,
        member=member,
        standard_labels=labels,
        clause_wording=wording(),
        waiting=waiting,
        reservations=_reservations_on(waiting),
        shown=_fingerprint(waiting),
        unanswered_mark=unanswered.guard(unanswered).mark,
        answered=[line for line in lines if not line.waits],
        just_answered=just_answered,
        states=STATES,
        following=following,
        swapped=wants_fragment(),
        today=today,
        soon=today + WARNING_PERIOD,
        with_us=book.with_us(member.id),
        answers=answers,
        enters=enters,
        entry=entry,
        tick_of=_tick_of,
        letter_ids=letter_ids,
        is_unreached=bool(waiting and not answers and list_unreached([member.id])),
    )


def _clause_page(catalogue: Catalogue, member: Party, line: CommitmentLine, form: AnswerForm) -> Response:
    standings = {}
    if line.clause.partner and line.proofs:
        standings = list_partner_standings(catalogue, line.question, member.id)
    earlier = list_answers(member.id, line.question)
    return page(
        "standards/commitments/show.html",
        standard_labels=labels,
        form=form,
        member=member,
        line=line,
        reservations=_reservations_on([line]),
        clause_wording=wording(),
        partners=wording().partners(line.clause),
        standings=standings,
        tag=STATES[line.state],
        earlier=earlier,
        scans=list_papers(LETTER_PLACE, {answer.letter_id for answer in earlier if answer.letter_id}),
        enters=isinstance(form, EnteredAnswerForm),
        is_own=any(answer.words_hash == line.question.key and not answer.letter_id for answer in earlier),
        today=today_here(),
        answers=may_answer_clauses(actor(), member),
        checks=line.objection is not None and may_check_request(actor(), line.objection),
    )
