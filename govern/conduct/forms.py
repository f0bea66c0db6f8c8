"""Shape of what is sent about cases."""

from collections.abc import Mapping
from secrets import token_hex
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from flask_wtf.file import MultipleFileField
from wtforms import (
    BooleanField,
    EmailField,
    Field,
    HiddenField,
    IntegerField,
    RadioField,
    SelectField,
    StringField,
    TextAreaField,
)
from wtforms.validators import AnyOf, InputRequired, Length, NumberRange, Optional

from govern.conduct.rules.letters import LetterKind
from govern.conduct.rules.metadata import strip_metadata
from govern.conduct.rules.terms import PARTIES
from govern.kernel.errors import InputError
from govern.services.attachments.forms import uploads
from govern.services.files.rules.uploads import LARGEST, CheckedUpload, check_upload
from govern.services.notifications.forms import EnteredLetterForm, LetterSentForm
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, an_email

LONGEST = 20_000
LONGEST_LINE = 200
MOST_COVERED = 100
_LONG = Length(
    max=LONGEST, message=_l("This text is too long. Shorten it to %(max)d characters or fewer, or attach a file.")
)
_LINE = Length(max=LONGEST_LINE)
_WRITTEN = InputRequired(_l("Fill in this field."))
_CHOSEN = InputRequired(_l("Choose an answer."))
_DAY = InputRequired(_l("Enter a date."))
_FILES = _l("Photos, PDFs or Word documents, up to 8 MB in total. Do not send medical records.")


def _stripped(text: str | None) -> str:
    return (text or "").replace("\r\n", "\n").strip()


def _text(label: LazyString, *, required: bool = True, hint: str | LazyString = "") -> Any:
    return TextAreaField(label, [_WRITTEN, _LONG] if required else [_LONG], [_stripped], description=hint)


def _postal_address(hint: str | LazyString = "") -> Any:
    return TextAreaField(_l("Postal address"), [Length(max=LONGEST_LINE)], [_stripped], description=hint)


def offer(field: SelectField, names: Mapping[Any, str]) -> None:
    field.choices = [SelectChoice(str(key), name) for key, name in names.items()]


def _seen() -> Any:
    """Return the field for the key of the draft, request or last paper that stood on the page."""
    return HiddenField(filters=[lambda key: int(key) if str(key).isdecimal() and len(str(key)) < LONGEST_LINE else 0])


class StepForm(EditForm):
    """A step that asks for nothing; the names of further fields are those of its action.

    ``checked`` is shown only if the form ``has_doubts``. ``order``: of the fields, if not that of the class.
    """

    mark_name = "mark"
    largest = LARGEST
    has_doubts = False
    order: tuple[str, ...] = ()
    checked = BooleanField(_l("I have checked that this does not identify anybody"))

    @property
    def shown(self) -> list[Field]:
        if self.order:
            return [self[name] for name in self.order]
        return [field for field in self if field.name not in {"csrf_token", "checked"}]

    def values(self) -> dict[str, Any]:
        """InputError for a file that is not taken."""
        found = {field.name: field.data for field in self if field.name != "csrf_token"}
        return found | {"files": self._files()} if "files" in found else found

    def _files(self) -> list[CheckedUpload]:
        chosen = uploads(self["files"].data or [])
        if sum(len(each.content) for each in chosen) > LARGEST:
            raise InputError(
                _("The files add up to more than 8 MB. Choose fewer files now, and send the rest in a message later.")
            )
        return [strip_metadata(check_upload(each.name, each.content)) for each in chosen]

    def ask_for_files_again(self) -> None:
        """Say on a form that comes back that its files are gone, because no browser keeps them."""
        if "files" in self and any(self["files"].data or []):
            self["files"].errors = [_("Your files were not saved. Choose them again.")]


class SeenForm(StepForm):
    seen = _seen()


class ComplaintForm(StepForm):
    """What happened. ``once`` tells a second press from a second complaint."""

    member_id = SelectField(
        _l("Organisation you are complaining about"), [InputRequired(_l("Choose the organisation."))]
    )
    happened_on = DateField(
        _l("When did it happen?"), [_DAY], description=_l("If you are not sure, give an approximate date.")
    )
    text = _text(
        _l("What happened?"),
        hint=_l("The organisation will read this. Do not include anybody's name or health details."),
    )
    files = MultipleFileField(_l("Files"), description=_FILES)
    tried = BooleanField(_l("I have already asked the organisation to put the problem right"))
    once = HiddenField(default=lambda: token_hex(16))


class PublicComplaintForm(ComplaintForm):
    """The same from anybody."""

    name = StringField(_l("Your name"), [_LINE], [_stripped], description=_l("Only the secretariat will see this."))
    name_shown = BooleanField(_l("My name can be shared with the organisation and the panel"))
    email = EmailField(
        _l("Email address"),
        [Optional(), _LINE, an_email],
        [_stripped],
        description=_l(
            "We will send you your private link and tell you when there is an update. The "
            "organisation will never see your address."
        ),
    )
    postal_address = _postal_address(_l("We will write to you at this address if we cannot reach you by email."))


class ComplaintByLetterForm(PublicComplaintForm, EnteredLetterForm):
    """The same as the secretariat enters it for a person who wrote a letter."""

    order = (
        "member_id",
        "happened_on",
        "text",
        "tried",
        "dated_on",
        "files",
        "name",
        "name_shown",
        "email",
        "postal_address",
        "once",
    )
    files = MultipleFileField(_l("Scan of the letter"), description=_FILES)
    tried = BooleanField(_l("The complainant has already asked the organisation to put the problem right"))
    name = StringField(_l("Name of the complainant"), [_LINE], [_stripped])
    name_shown = BooleanField(
        _l("The letter says that the complainant's name can be shared with the organisation and the panel"),
        description=_l(
            "If you do not tick this, the organisation and the panel will not see the scan unless you release it "
            "to them."
        ),
    )
    email = EmailField(
        _l("Email address"),
        [Optional(), _LINE, an_email],
        [_stripped],
        description=_l("If there is no email address, Govern will ask you to send the complainant a letter."),
    )
    postal_address = _postal_address()


class NoteForm(StepForm):
    text = _text(_l("Note"), required=False)


class ReasonForm(StepForm):
    text = _text(_l("Reason"))


class StatementForm(StepForm):
    text = _text(_l("Text"))


class PapersForm(StatementForm):
    files = MultipleFileField(_l("Files"), description=_FILES)


class MessageForm(PapersForm):
    """The page says who reads a private one."""

    private = BooleanField()
    arrangement = BooleanField(
        _l("This message is only about practical arrangements, so the member does not need time to respond")
    )


class AnswerForm(PapersForm, SeenForm):
    """An answer to all that stood on the page."""


class LetterForm(StepForm, EnteredLetterForm):
    """``what`` is a party and a kind, as "member:appeal"."""

    order = ("what", "dated_on", "files", "text")
    what = RadioField(_l("Type of letter"), [Optional()], validate_choice=False)
    files = MultipleFileField(_l("Scan of the letter"), description=_FILES)
    text = _text(
        _l("Text"),
        required=False,
        hint=_l("Enter only the sender's own words. You can leave this empty if you add a scan."),
    )

    def values(self) -> dict[str, Any]:
        values = super().values()
        what = values.pop("what")
        party, _colon, kind = (what or "").partition(":")
        if party not in PARTIES or kind not in list(LetterKind):
            raise InputError(_("Choose the type of letter."))
        if self.dated_on.data is None:
            raise InputError(_("Enter the date on the letter."))
        return values | {"party": party, "kind": LetterKind(kind)}


class UndoLetterForm(ReasonForm):
    order = ("letter_id", "text")
    letter_id = RadioField(_l("Which letter?"), [_CHOSEN], coerce=int)


class SentForm(StepForm, LetterSentForm):
    party = HiddenField(validators=[AnyOf(sorted(PARTIES), _l("Choose an answer."))])

    def values(self) -> dict[str, Any]:
        values = super().values()
        how = values.pop("how") or ""
        return values | {"text": how.strip()}


class ClausesForm(StepForm):
    clause = CheckboxList(
        _l("Which clauses is the complaint about?"),
        [InputRequired(_l("Choose the clause that the complaint is about."))],
    )
    text = _text(_l("Reason"))


class AdmitForm(ClausesForm, SeenForm):
    danger = BooleanField(_l("Somebody may be in danger: ask the member to answer immediately"))
    text = _text(_l("Reason"), required=False)


class LinkForm(StepForm):
    other_id = SelectField(_l("Related case"), [_CHOSEN])

    def values(self) -> dict[str, Any]:
        return {"other_id": int(self.other_id.data)}


class CorrectForm(StepForm):
    member_id = SelectField(_l("Member concerned"), [_CHOSEN], coerce=int)
    happened_on = DateField(_l("When did it happen?"), [_DAY])


class ExtendForm(ReasonForm):
    day = DateField(_l("New deadline"), [_DAY])


class SeatForm(StepForm):
    """Holders of seats who are free."""

    people = CheckboxList(_l("Panel members"), coerce=int)


class StandInForm(StepForm):
    """Anybody else."""

    name = StringField(_l("Name"), [_WRITTEN, _LINE], [_stripped])
    email = EmailField(_l("Email address"), [_WRITTEN, _LINE, an_email], [_stripped])


class ReplaceForm(ReasonForm):
    user_id = RadioField(_l("Who is leaving the panel?"), [_CHOSEN], coerce=int)


class CoverForm(StepForm):
    words = _text(
        _l("Wording"),
        required=False,
        hint=_l("Enter one word or passage per line. Text inside files will not be changed."),
    )
    file_ids = CheckboxList(_l("Files"), coerce=int)

    def values(self) -> dict[str, Any]:
        lines = [line.strip() for line in self.words.data.splitlines() if line.strip()]
        if len(lines) > MOST_COVERED:
            raise InputError(
                _("Enter no more than %(most)s lines. You can put a whole passage on one line.", most=MOST_COVERED)
            )
        return super().values() | {"words": lines, "file_ids": self.file_ids.data or []}


class RemoveForm(CoverForm):
    text = _text(_l("Reason"))


class OwnDataForm(StepForm):
    """Only the secretariat is asked for the text."""

    text = _text(
        _l("How do you know that the complainant has asked for this?"), hint=_l("Only the secretariat will see this.")
    )


class AddressForm(OwnDataForm):
    email = EmailField(_l("Email address"), [Optional(), _LINE, an_email], [_stripped])
    postal_address = _postal_address()

    def values(self) -> dict[str, Any]:
        if not (self.email.data or self.postal_address.data):
            raise InputError(_("Enter an email address, a postal address or both."))
        return super().values()


class ConfirmForm(SeenForm):
    agrees = RadioField(
        _l("Your answer"),
        [_CHOSEN],
        choices=[SelectChoice("yes", _l("I agree")), SelectChoice("no", _l("I do not agree"))],
    )
    text = _text(_l("Note"), required=False, hint=_l("Only the panel will see this."))

    def values(self) -> dict[str, Any]:
        return super().values() | {"agrees": self.agrees.data == "yes"}


class VerdictForm(SeenForm):
    """A ruling on a sanction that was decided elsewhere."""

    rung = RadioField(_l("Ruling"), [_CHOSEN], coerce=int)
    reasons = _text(_l("Reasons"), hint=_l("Both parties will see these reasons."))


class RulingForm(VerdictForm):
    """A ruling on a complaint."""

    broken = CheckboxList(
        _l("Which clauses were breached?"), description=_l("For all other clauses, the finding is “No breach”.")
    )
    claimed = BooleanField(_l("The member claimed to comply with the clause"))
    remedy = _text(
        _l("Undertaking: what the member must do, and what evidence it must provide"),
        required=False,
        hint=_l(
            "The panel cannot impose a fine, award compensation or order the member to stop dealing with somebody."
        ),
    )
    remedy_by = DateField(_l("Deadline for meeting the undertaking"), [Optional()])
    months = IntegerField(_l("Suspension of voting rights (months)"), [Optional()])
    departure = _text(_l("Reason for not choosing the proposed measure"), required=False)
    stop = _text(
        _l("Dangerous practice that must stop immediately"),
        required=False,
        hint=_l("This is the only part of the ruling that applies immediately, even during an appeal."),
    )


class WhichReportForm(ReasonForm):
    which = RadioField(_l("Which report?"), [Optional()], coerce=int)

    def values(self) -> dict[str, Any]:
        values = super().values()
        return values | {"which": values.get("which") or 0}


class ReportForm(StepForm):
    report = _text(_l("Report"))


def _days(label: LazyString, least: int = 1) -> Any:
    return IntegerField(label, [InputRequired(_l("Enter a number.")), NumberRange(least, 365)])


class ByLawsForm(EditForm):
    """``rules.ByLaws``."""

    complain_months = _days(_l("Months allowed for making a complaint"))
    admit_days = _days(_l("Days allowed for accepting or refusing a complaint"))
    talks_days = _days(_l("Days allowed for two members to reach agreement (enter 0 to skip this step)"), 0)
    patient_days = _days(
        _l("Days allowed for a patient and a member to reach agreement (enter 0 to skip this step)"), 0
    )
    answer_days = _days(_l("Days allowed for the member to respond"))
    panel_days = _days(_l("Days allowed for the panel to make its ruling"))
    appeal_days = _days(_l("Days allowed for appealing against a ruling or a sanction"))
    hearing_days = _days(_l("Days allowed for the appeal panel to make its ruling"))
    report_days = _days(_l("Days allowed for writing the report"))
    preview_days = _days(_l("Days allowed for the parties to read the report"))
    highest_rung = SelectField(_l("Most severe measure allowed"), [_CHOSEN], coerce=int)
