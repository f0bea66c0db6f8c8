"""What a member answers to the clauses that bind it."""

from collections.abc import Sequence
from typing import Any

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import today_here
from govern.standards.actions.commitments import answer_clause, count_waiting
from govern.standards.forms import AnswerForm
from govern.standards.queries import Book, Line, Party, find_party, open_book
from govern.standards.routes import bp
from govern.standards.rules import WARNED, Choice, State, may_answer, may_read_answers
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page, wants_fragment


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
    return _one(member, line, AnswerForm(formdata=None, obj=line.answer))


@bp.post("/commitments/<int:member_id>/<int:standard_id>/<string:code>")
@allow(may_answer, member=find_party)
def answer(member: Party, standard_id: int, code: str) -> Response | Redirect:
    """Take the answer, and go on to the next clause that waits."""
    book, form = open_book(today_here(), member.id), AnswerForm()
    line = _find(member, book, standard_id, code)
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
