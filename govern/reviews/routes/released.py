"""The addresses to which releases before 0.6.0 post. Each adds a letter about its one line."""

from dataclasses import replace

from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response
from wtforms import RadioField, SelectField, TextAreaField
from wtforms.validators import InputRequired, Length

from govern.reviews.actions.letters import add_letter
from govern.reviews.forms import ASK, GROUND_CHOICES, LONGEST, LetterForm
from govern.reviews.models import Review
from govern.reviews.queries.reviews import get_correspondence, get_line, get_review
from govern.reviews.queries.wording import GROUNDS
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.letters import letter_page, say_saved
from govern.reviews.routes.reviews import check_papers
from govern.reviews.rules.access import may_answer_review, may_manage_reviews
from govern.reviews.rules.clock import Answer, Ground
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.voting.votes.queries.votes import get_vote
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import attempt, text_value


class ReleasedAnswerForm(FlaskForm):
    """The answer on one line, as releases before 0.6.0 post it."""

    answer = RadioField(
        choices=[SelectChoice(str(value), str(value)) for value in (*Answer, ASK)],
        validators=[InputRequired(_l("Choose what the letter says."))],
    )
    remark = TextAreaField(validators=[Length(max=LONGEST)])
    ground = SelectField(default="", choices=GROUND_CHOICES)
    remedy = TextAreaField(validators=[Length(max=LONGEST)])

    def draft(self, line_id: int) -> LetterDraft:
        remark = text_value(self.remark)
        draft = LetterDraft(LetterKind.ASKS, text=remark, line_ids=[line_id], leaves_others=True)
        if self.answer.data == ASK:
            return draft
        if self.answer.data == Answer.NO_OBJECTION:
            # A remark was the only place for a condition.
            return replace(draft, kind=LetterKind.CONDITIONS if remark else LetterKind.AGREES)
        ground = Ground(self.ground.data) if self.ground.data in GROUNDS else None
        return replace(draft, kind=LetterKind.OBJECTS, text=text_value(self.remedy), remark=remark, ground=ground)


class ReleasedReplyForm(FlaskForm):
    reply = TextAreaField(validators=[Length(max=LONGEST)])

    def draft(self, line_id: int) -> LetterDraft:
        return LetterDraft(LetterKind.REPLIES, text=text_value(self.reply), line_ids=[line_id], leaves_others=True)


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
