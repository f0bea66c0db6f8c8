"""The addresses to which releases before 0.6.0 post. Each adds a letter about its one line."""

from werkzeug.wrappers import Response

from govern.reviews.actions.letters import add_letter
from govern.reviews.forms import LetterForm, ReleasedAnswerForm, ReleasedReplyForm
from govern.reviews.models import Review
from govern.reviews.queries.reviews import get_correspondence, get_line, get_review
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.letters import letter_page, say_saved
from govern.reviews.routes.reviews import check_papers
from govern.reviews.rules.access import may_answer_review, may_manage_reviews
from govern.voting.votes.queries.votes import get_vote
from govern.web.access import actor, allow
from govern.web.forms import attempt


@bp.post("/<int:review_id>/answer")
@allow(may_answer_review, review=get_review)
def answer(review: Review) -> Response:
    return _add(review.id, ReleasedAnswerForm())


@bp.post("/<int:review_id>/reply")
@allow(may_manage_reviews, review=get_review)
def reply(review: Review) -> Response:
    return _add(review.id, ReleasedReplyForm())


def _add(line_id: int, released: ReleasedAnswerForm | ReleasedReplyForm) -> Response:
    """Add the letter or, after a refusal, show today's form with what was typed."""
    check_papers(get_vote(get_line(line_id).vote_id))
    is_valid = released.validate_on_submit()
    draft = released.draft(line_id)
    if is_valid and (letter := attempt(released, lambda: add_letter(actor(), line_id, draft))):
        return say_saved(letter)
    form = LetterForm(formdata=None, kind=draft.kind.value, text=draft.words, lines=[line_id])
    for messages in released.errors.values():
        form.form_errors += messages
    return letter_page(get_correspondence(line_id), form)
