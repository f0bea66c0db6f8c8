"""What two people agree on about an entered letter: that it counts, or that it was a mistake."""

from dataclasses import replace

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.routes.stand_in import Question
from govern.reviews.actions.letters import confirm_letter, refuse_letter
from govern.reviews.actions.undoing import ask_to_undo, keep_letter, undo_letter
from govern.reviews.models import Letter
from govern.reviews.queries.letters import get_letter
from govern.reviews.queries.reviews import get_correspondence
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.reviews import check_papers, describe_letters
from govern.reviews.rules.access import may_manage_reviews
from govern.second_person import describe_ending
from govern.voting.votes.queries.votes import get_vote
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, run_and_flash, submitted
from govern.web.pages import page


@bp.post("/letters/<int:letter_id>/confirm")
@allow(may_manage_reviews, letter=get_letter)
def confirm(letter: Letter) -> Response:
    back = _check_and_link(letter)
    run_and_flash(lambda: confirm_letter(actor(), letter.id), _("Request confirmed"))
    return redirect(back, code=303)


@bp.post("/letters/<int:letter_id>/refuse")
@allow(may_manage_reviews, letter=get_letter)
def refuse(letter: Letter) -> Response:
    back = _check_and_link(letter)
    run_and_flash(lambda: refuse_letter(actor(), letter.id), describe_ending(actor(), letter.by_id))
    return redirect(back, code=303)


@bp.route("/letters/<int:letter_id>/undo", methods=["GET", "POST"])
@allow(may_manage_reviews, letter=get_letter)
def undo(letter: Letter) -> Response:
    back = _check_and_link(letter)
    key = letter.id
    form = PlainForm()
    done = _("A second person must agree before the entry is undone. You can enter the correct letter now.")
    if submitted(form, lambda: ask_to_undo(actor(), key), done):
        return redirect(back, code=303)
    letter = get_letter(key)
    return page(
        "reviews/undo.html", form=form, back=back, **describe_letters(get_correspondence(letter.review_id), [letter])
    )


@bp.post("/letters/<int:letter_id>/undo/confirm")
@allow(may_manage_reviews, letter=get_letter)
def confirm_undo(letter: Letter) -> Response:
    back = _check_and_link(letter)
    run_and_flash(lambda: undo_letter(actor(), letter.id), _("Request confirmed"))
    return redirect(back, code=303)


@bp.post("/letters/<int:letter_id>/undo/refuse")
@allow(may_manage_reviews, letter=get_letter)
def refuse_undo(letter: Letter) -> Response:
    back = _check_and_link(letter)
    run_and_flash(lambda: keep_letter(actor(), letter.id), describe_ending(actor(), letter.undo_asked_by_id))
    return redirect(back, code=303)


def _check_and_link(letter: Letter) -> str:
    check_papers(get_vote(get_correspondence(letter.review_id).first.vote_id))
    return url_for("reviews.show", review_id=letter.review_id)


def ask_about_letter(letter_id: int) -> Question:
    """Return what the chair or an auditor reads and answers in the place of a second secretary."""
    letter = get_letter(letter_id)
    question = Question(
        _("Confirm the entry"),
        agree=lambda stand_in: confirm_letter(stand_in, letter_id),
        refuse=lambda stand_in: refuse_letter(stand_in, letter_id),
        notes=[_("Confirm the entry only if it matches the department's letter.")],
        template="reviews/to_confirm.html",
        values=describe_letters(get_correspondence(letter.review_id), [letter]),
    )
    if letter.undo_asked_by_id is None:
        return question
    return replace(
        question,
        button=_("Undo the entry"),
        agree=lambda stand_in: undo_letter(stand_in, letter_id),
        refuse=lambda stand_in: keep_letter(stand_in, letter_id),
        notes=[_("Agree to undo the entry only if it does not match what the department wrote.")],
        mark="undo",
    )
