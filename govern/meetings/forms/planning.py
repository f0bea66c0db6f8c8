"""Forms for planning and calling a meeting, and for its agenda."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from flask_babel import lazy_gettext as _l
from flask_wtf.file import MultipleFileField
from wtforms import (
    BooleanField,
    Field,
    HiddenField,
    IntegerField,
    RadioField,
    SelectField,
    StringField,
    TextAreaField,
    TimeField,
)
from wtforms.validators import Length, NumberRange, Optional, ValidationError

from govern.kernel import clock
from govern.kernel.messages import pgettext
from govern.meetings.forms.limits import LONGEST_NOTE, LONGEST_TEXT, LONGEST_TITLE
from govern.meetings.forms.lists import read_names
from govern.meetings.rules.lifecycle import ItemKind, Mode
from govern.meetings.rules.planning import PostedNotice
from govern.services.attachments.forms import ask_about_unseen
from govern.services.cluster.forms import MeetingDay
from govern.voting.votes.forms.competition import CompetitionForm
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import EditForm, Required

LONGEST_ITEM = 600
"""Minutes of the clock planned for one item."""
NIGHT = timedelta(hours=12)
"""An end before the start is that of the next day, if so near; otherwise 4:00 was typed where 16:00 was meant."""
MODES = {
    Mode.IN_PERSON: _l("In person"),
    Mode.ONLINE: _l("Online"),
    Mode.HYBRID: _l("In person and online"),
}
KINDS = {
    ItemKind.DECISION: _l("Decision"),
    ItemKind.DISCUSSION: _l("Discussion"),
    ItemKind.INFORMATION: _l("Information"),
}


class BodyForm(FlaskForm):
    body: SelectField

    def offer(self, bodies: Sequence[tuple[int, str]]) -> None:
        self.body.choices = [SelectChoice(key, name) for key, name in bodies]


class TimeForm(BodyForm):
    """When and where a body meets; times are local to the cluster. A meeting may end after midnight."""

    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    place = StringField(_l("Place"), validators=[Length(max=LONGEST_TITLE)])

    def period(self, zone: str) -> tuple[datetime, datetime]:
        """Return the start and end of the meeting as instants, from the validated day and local times."""
        form: Any = self
        start, end = (clock.at_local(form.day.data, each.data, zone) for each in (form.starts, form.ends))
        after_midnight = clock.at_local(form.day.data + timedelta(days=1), form.ends.data, zone)
        # An end before the start is after midnight, if that is near. Otherwise it is a typing error, refused later.
        if end < start and after_midnight - start < NIGHT:
            return start, after_midnight
        return start, end


class MeetingForm(TimeForm, EditForm):
    body = SelectField(_l("Governing body holding the meeting"), coerce=int)
    day = MeetingDay(_l("Date"), validators=[Required()], may_pass=True)
    starts = TimeField(_l("Starts at"), validators=[Required()])
    ends = TimeField(_l("Ends at"), validators=[Required()])
    mode = SelectField(_l("Meeting format"), choices=[SelectChoice(m.value, text) for m, text in MODES.items()])
    dial_in = StringField(_l("Video call link and password"), validators=[Length(max=LONGEST_NOTE)])
    short_notice = TextAreaField(_l("Reason for the shorter notice"), validators=[Length(max=LONGEST_NOTE)])
    agenda = TextAreaField(_l("Agenda"), validators=[Length(max=LONGEST_TEXT)])
    seen = HiddenField()
    after = HiddenField()

    mark_name = "seen_plan"  # ``seen`` is the mark of the agenda, which ``write_agenda`` checks


class ItemForm(EditForm):
    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    purpose = TextAreaField(_l("Purpose"), validators=[Length(max=LONGEST_NOTE)])
    kind = RadioField(
        _l("Type"),
        choices=[SelectChoice(kind.value, text) for kind, text in KINDS.items()],
        validators=[Required()],
    )
    minutes_planned = IntegerField(
        _l("Duration in minutes"),
        default=15,
        validators=[NumberRange(min=1, max=LONGEST_ITEM, message=_l("Enter a duration between 1 and 600 minutes."))],
    )
    confidential = BooleanField(_l("Confidential"))

    @property
    def values(self) -> dict[str, Any]:
        """Return what was entered as the keyword arguments of ``add_item`` and ``change_item``."""
        return {
            "title": self.title.data or "",
            "purpose": self.purpose.data or "",
            "kind": ItemKind(self.kind.data),
            "minutes_planned": self.minutes_planned.data or 0,
            "confidential": self.confidential.data,
        }


class RecordForm(TimeForm):
    body = SelectField(_l("Meeting held by"), coerce=int)
    day = DateField(_l("Date"), validators=[Required()])
    starts = TimeField(_l("Started at"), validators=[Required()])
    ends = TimeField(_l("Ended at"), validators=[Required()])
    people = TextAreaField(_l("Attendees"), validators=[Length(max=LONGEST_TEXT)])
    text = TextAreaField(_l("Minutes"), validators=[Length(max=LONGEST_TEXT)])
    files = MultipleFileField(_l("Files"))
    approved = BooleanField(_l("The minutes were approved at the time"))
    another = BooleanField(_l("This was a different meeting on the same day"))

    def validate_files(self, field: Field) -> None:
        """Ask about files that are attached as they are. Minutes that are still to be approved are shown clean."""
        if self.approved.data:
            ask_about_unseen(self, field)

    def names(self) -> list[tuple[str, str]]:
        """(name, organisation) of everybody who came."""
        return read_names(self.people.data or "")


class LateItemForm(ItemForm):
    agreed_by = StringField(_l("Who agreed to add this item?"), validators=[Length(max=LONGEST_TITLE)])


class ProposalForm(BodyForm):
    body = SelectField(_l("Which governing body is this for?"), coerce=int)
    title = StringField(_l("Title"), validators=[Required(), Length(max=LONGEST_TITLE)])
    purpose = TextAreaField(_l("Purpose"), validators=[Required(), Length(max=LONGEST_NOTE)])
    demands = BooleanField(_l("We request a general assembly to consider this item"))


class VoteForm(FlaskForm):
    vote = SelectField(pgettext("question put to the members", "Vote"), coerce=int, default=0)

    def offer(self, votes: Sequence[tuple[int, str]]) -> None:
        self.vote.choices = [SelectChoice(0, _l("Choose a vote")), *(SelectChoice(key, title) for key, title in votes)]

    def validate_vote(self, field: SelectField) -> None:
        if not field.data:
            raise ValidationError(_l("Choose the vote that relates to this item."))


class PostedNoticeFields(FlaskForm):
    posted_on = DateField(_l("Date sent or published"), validators=[Optional()])
    posted_how = StringField(_l("Method of giving notice"), validators=[Length(max=200)])
    posted_with_votes = BooleanField(_l("The notice included the wording of the motions"))

    def validate_posted_how(self, field: StringField) -> None:
        has_words = bool((field.data or "").strip())
        if has_words != bool(self.posted_on.data):
            raise ValidationError(_l("Enter both the date and the method of giving notice, or neither."))

    @property
    def posted(self) -> PostedNotice | None:
        if self.posted_on.data is None:
            return None
        how = " ".join((self.posted_how.data or "").split())
        return PostedNotice(self.posted_on.data, how, self.posted_with_votes.data)


class PostedNoticeForm(PostedNoticeFields, EditForm):
    """Correct the statement after the call."""


class CallForm(CompetitionForm, PostedNoticeFields):
    """The call; the reason is needed for a short notice (a by-law)."""

    short_notice = TextAreaField(_l("Reason for the shorter notice"), validators=[Length(max=LONGEST_NOTE)])
    reconvened = BooleanField(_l("This is the second call, because the first had no quorum"))


class ReasonForm(FlaskForm):
    reason = TextAreaField(_l("Reason"), validators=[Length(max=LONGEST_NOTE)])
