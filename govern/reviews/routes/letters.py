"""The form for a letter of either side."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.reviews.actions.letters import add_letter
from govern.reviews.forms import LetterForm
from govern.reviews.models import Letter
from govern.reviews.queries.letters import list_letters, list_reservations
from govern.reviews.queries.liaisons import lines_open_to, list_liaisons, name_reachable
from govern.reviews.queries.reviews import Correspondence, get_correspondence
from govern.reviews.queries.wording import name_reservation
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.reviews import check_papers, describe_letters
from govern.reviews.rules.access import may_add_letter, may_manage_reviews
from govern.reviews.rules.clock import ReviewState
from govern.reviews.rules.letters import LetterEffect, LetterKind
from govern.services.attachments.forms import uploads
from govern.services.attachments.rules.uploads import LARGEST, MOST_AT_ONCE
from govern.voting.votes.queries.votes import get_vote
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, prefilled
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files


@bp.url_value_preprocessor
def take_scan(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Take more than a file may have, so that the form can refuse a large one and keep what was typed."""
    if endpoint == "reviews.new_letter":
        take_files(MOST_AT_ONCE)


@bp.route("/<int:review_id>/letters/new", methods=["GET", "POST"])
@allow(may_add_letter, review=get_correspondence)
@reads_first
def new_letter(review: Correspondence) -> Response:
    """Take a letter of either side. ``?say=`` has chosen its kind."""
    check_papers(get_vote(review.first.vote_id))
    review_id = review.id
    kind = request.args.get("say")
    blocked = [line.id for line in review.lines_in(ReviewState.OBJECTED)]
    lifts_only_one = kind == LetterKind.AGREES and len(blocked) == 1
    form = prefilled(LetterForm, kind=kind, lines=blocked if lifts_only_one else [])
    form.lines.offer({str(line.id): line.name for line in review.lines})
    if form.validate_on_submit():
        files = uploads([form.file.data])  # checking it takes time, so it comes before the write lock
        start_writing()
        seen = form.letters_seen.data or 0
        letter = attempt(form, lambda: add_letter(actor(), review_id, form.draft(), files, seen=seen))
        if letter:
            return say_saved(letter)
        review = get_correspondence(review_id)
    return letter_page(review, form)


def letter_page(review: Correspondence, form: LetterForm) -> Response:
    liaisons = list_liaisons(review)
    own_ids = lines_open_to(actor(), review, liaisons)
    reservations = [each for each in list_reservations([review.first.number]) if each.line.id in own_ids]
    lines = [line for line in review.lines if line.id in own_ids]
    form.lines.offer({str(line.id): line.name for line in lines})
    is_staff = may_manage_reviews(actor())
    is_reply = is_staff and form.kind.data == LetterKind.REPLIES
    form.offer_kinds_of_department()
    return page(
        "reviews/letter.html",
        form=form,
        lines=lines,
        is_reply=is_reply,
        enters=is_staff and not is_reply,
        reachable=name_reachable(review.department_id) if is_reply else "",
        reservations=reservations,
        standing={str(each.line.id): name_reservation(each) for each in reservations},
        largest=LARGEST,
        **describe_letters(review, list_letters(review.id)),
    )


def say_saved(letter: Letter) -> Response:
    """Lead back to the review, with a warning if the letter did less than its writer may expect."""
    effects = {part.effect for part in letter.parts if part.named}
    if LetterEffect.OVERTAKEN in effects:
        flash_message(
            _(
                "The letter has been saved. The department had already responded to this review in a letter with "
                "a later date."
            ),
            kind="warn",
        )
    elif letter.kind is LetterKind.OBJECTS and effects == {LetterEffect.NOTED}:
        flash_message(
            _("The objection has been saved. It is dated after the deadline, so it does not block the decision."),
            kind="warn",
        )
    elif letter.kind is LetterKind.ASKS and LetterEffect.PAUSED not in effects:
        flash_message(
            _("The question has been saved. The review had already ended, so there is no deadline to pause."),
            kind="warn",
        )
    elif letter.waits:
        flash_message(
            _(
                "The letter has been saved. The department's agreement will take effect once a second person "
                "confirms the entry."
            )
        )
    else:
        flash_message(_("The letter has been saved."))
    return redirect(url_for("reviews.show", review_id=letter.review_id), code=303)
