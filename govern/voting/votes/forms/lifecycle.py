"""The forms that announce, open, extend, withdraw and annul a vote."""

from datetime import datetime

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, TextAreaField, TimeField
from wtforms.validators import Length, Optional

from govern.kernel import clock
from govern.kernel.errors import InputError
from govern.services.cluster.forms import DayToCome
from govern.voting.votes.forms.competition import CompetitionForm
from govern.voting.votes.forms.recusals import RecusingForm
from govern.web.base_form import FlaskForm
from govern.web.forms import Required


class ClosingForm(FlaskForm):
    closes_on = DayToCome(_l("Last day of voting"), validators=[Required()])
    closes_at = TimeField(_l("Closing time"), validators=[Optional()])

    def closing(self, zone: str) -> datetime:
        """The first instant that is too late: the time given, or 24:00 of the day."""
        day = self.closes_on.data
        if day is None:
            raise InputError(_("Enter the last day of voting."))
        if self.closes_at.data:
            return clock.at_local(day, self.closes_at.data, zone)
        return clock.end_of_day(day, zone)


class OpeningForm(ClosingForm, RecusingForm):
    """When a vote closes, and who is recused."""


class ConfirmedOpeningForm(OpeningForm, CompetitionForm):
    """The same on the last look before opening, which asks for the confirmation under competition law."""


class ReasonForm(FlaskForm):
    reason = TextAreaField(_l("Reason"), validators=[Required(), Length(max=2000)])


class NoticeForm(FlaskForm):
    expires_on = DayToCome(_l("Must open by"), validators=[Optional()])

    def expiry(self, zone: str) -> datetime | None:
        if not self.expires_on.data:
            return None
        return clock.end_of_day(self.expires_on.data, zone)


class ExtensionForm(ClosingForm, ReasonForm):
    closes_on = DayToCome(_l("New deadline"), validators=[Required()])


class WithdrawalForm(ReasonForm):
    again = BooleanField(_l("Make corrections and hold the vote again"))
