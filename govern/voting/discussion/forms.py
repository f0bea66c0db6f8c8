"""Shape of what is sent in a discussion: comments, answers to them, amendments, the last day for comments."""

from datetime import datetime

from flask_babel import lazy_gettext as _l
from wtforms import HiddenField, IntegerField, RadioField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.kernel import clock
from govern.kernel.messages import pgettext
from govern.services.cluster.forms import DayToCome
from govern.voting.discussion.rules.comments import LONGEST_COMMENT, LONGEST_REASON, MOST_GRACE, Disposition
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required

LONGEST_CLAUSE = 20_000
FARTHEST = 1_000_000
DISPOSITIONS = {
    Disposition.ACCEPTED: _l("Accepted"),
    Disposition.PARTLY: _l("Accepted in part"),
    Disposition.REJECTED: _l("Rejected"),
    Disposition.NOTED: _l("Noted"),
}

LONGEST_NAME = 200


class CommentForm(FlaskForm):
    """A comment on a clause ("" = the whole text) with the hash of the words read, or a reply to ``parent``."""

    text = TextAreaField(_l("Your comment"), validators=[Required(), Length(max=LONGEST_COMMENT)])
    clause = HiddenField()
    seen = HiddenField()
    parent = HiddenField()


class EditCommentForm(EditForm):
    text = TextAreaField(_l("Your comment"), validators=[Required(), Length(max=LONGEST_COMMENT)])


class DispositionForm(EditForm):
    disposition = RadioField(
        pgettext("noun", "Answer"),
        choices=[SelectChoice(each.value, text) for each, text in DISPOSITIONS.items()],
        validators=[InputRequired(_l("Choose an answer."))],
    )
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST_REASON)])


class AmendmentForm(FlaskForm):
    """Other words for a clause; ``seen``: the hash of the words that were read."""

    words = TextAreaField(_l("Your wording for the clause"), validators=[Length(max=LONGEST_CLAUSE)])
    reason = TextAreaField(_l("Reason"), validators=[Required(), Length(max=LONGEST_REASON)])
    mover = StringField(_l("Proposed by"), validators=[Length(max=LONGEST_NAME)])
    clause = HiddenField()
    seen = HiddenField()


class WithdrawalForm(FlaskForm):
    """Why the secretariat withdraws an amendment."""

    reason = TextAreaField(_l("Reason"), validators=[Required(), Length(max=LONGEST_REASON)])


class DistanceForm(EditForm):
    distance = IntegerField(
        _l("Order"),
        validators=[
            InputRequired(_l("Enter a number.")),
            NumberRange(0, FARTHEST, _l("Enter a number of 0 or more.")),
        ],
    )


class WindowForm(EditForm):
    last_day = DayToCome(_l("Last day for comments"), validators=[Optional()])
    grace_days = IntegerField(
        _l("Extra days for departments to comment"),
        validators=[InputRequired(_l("Enter a number, or 0 for none.")), NumberRange(0, MOST_GRACE)],
        default=0,
    )

    def closing(self, zone: str) -> datetime | None:
        """Return the first instant that is too late for comments, or None if no day was entered."""
        if not self.last_day.data:
            return None
        return clock.end_of_day(self.last_day.data, zone)
