"""The forms for entries in the register of decisions, and for a member that leaves."""

from collections.abc import Callable
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import IntegerField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional, ValidationError

from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.rules.settings import HIGHEST_NUMBER
from govern.voting.votes.rules.decisions import ActKind
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

LONGEST_REASON = 2000
LONGEST_DOCUMENT = 200
KINDS = [
    SelectChoice(ActKind.SUPERSEDED.value, _l("Replaced by a later decision")),
    SelectChoice(ActKind.RESCINDED.value, _l("Revoked by a later decision")),
    SelectChoice(ActKind.STAYED.value, _l("Suspended during an appeal")),
]


class ActForm(FlaskForm):
    kind = RadioField(_l("What happened"), choices=KINDS, validators=[Required()])
    by = StringField(_l("Number of the later decision"), validators=[Optional(), Length(max=LONGEST_DOCUMENT)])
    effective_on = DateField(_l("From"), validators=[Required()])
    ends_on = DateField(_l("Last day of the suspension"), validators=[Optional()])
    reason = TextAreaField(_l("Reason"), validators=[Required(), Length(max=LONGEST_REASON)])


class ConfirmationForm(FlaskForm):
    reason = TextAreaField(
        _l("Details of the confirmation (who, when and why)"),
        validators=[InputRequired(_l("Say who confirmed the result, when and why.")), Length(max=LONGEST_REASON)],
    )


MERGED = "merged"
WAYS = [
    SelectChoice(MemberStatus.RESIGNED.value, _l("Resignation")),
    SelectChoice(MemberStatus.EXCLUDED.value, _l("Exclusion")),
    SelectChoice(MERGED, _l("Merger with another member")),
]


class LeavingForm(FlaskForm):
    how = RadioField(_l("How the membership ends"), choices=WAYS, validators=[Required()])
    into = SelectField(_l("Successor"), default="")
    on = DateField(_l("First day after membership ends"), validators=[Required()])
    notice_on = DateField(_l("Date of notice"), validators=[Optional()])
    reason = TextAreaField(_l("Reason"), validators=[Required(), Length(max=LONGEST_REASON)])
    document = StringField(_l("Document"), validators=[Optional(), Length(max=LONGEST_DOCUMENT)])

    def validate_into(self, field: SelectField) -> None:
        is_merger = self.how.data == MERGED
        has_successor = bool(field.data)
        if is_merger != has_successor:
            raise ValidationError(_("Choose a successor if this is a merger. Otherwise leave it empty."))

    def values(self, get_member: Callable[[int], Any]) -> dict[str, Any]:
        """Return the arguments of ``record_leaving``. ``get_member`` loads the successor by its id."""
        if self.how.data == MERGED:
            status = MemberStatus.RESIGNED
            successor = get_member(int(self.into.data))
        else:
            status = MemberStatus(self.how.data)
            successor = None
        return {
            "to": status,
            "into": successor,
            "on": self.on.data,
            "reason": (self.reason.data or "").strip(),
            "document": (self.document.data or "").strip(),
            "notice_on": self.notice_on.data,
        }


class EndForm(FlaskForm):
    effective_on = DateField(_l("From"), validators=[Required()])
    reason = TextAreaField(_l("Reason"), validators=[Required(), Length(max=LONGEST_REASON)])


class NumberingForm(EditForm):
    invoice = IntegerField(_l("Last invoice number"), [InputRequired(), NumberRange(0, HIGHEST_NUMBER)])
    decision = IntegerField(_l("Last decision number"), [InputRequired(), NumberRange(0, HIGHEST_NUMBER)])


class MistakeForm(FlaskForm):
    reason = StringField(_l("Reason"), [Required(), Length(max=200)])


class TitleForm(EditForm):
    title = StringField(_l("Title"), validators=[Required(), Length(max=300)])
