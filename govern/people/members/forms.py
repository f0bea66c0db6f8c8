"""Shapes of what is typed on the pages of members. By-laws are in rules, never here."""

from collections.abc import Iterable, Mapping
from dataclasses import fields
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from flask_wtf.file import FileField, FileRequired
from wtforms import (
    BooleanField,
    DateField,
    Field,
    IntegerField,
    RadioField,
    SelectField,
    StringField,
    TextAreaField,
)
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange, Optional, ValidationError

from govern.kernel.actor import Role
from govern.people.accounts.forms import WhoseForm
from govern.people.accounts.rules import looks_like_email
from govern.people.members.rules import ByLaws, MemberStatus
from govern.people.members.rules.admission import ApplicationState, Finding
from govern.people.members.rules.persons import mailboxes
from govern.web.forms import CheckboxList, EditForm, Required, countries, text_value

SHORT, LONG = 40, 300
STATUS_NAMES = {
    MemberStatus.APPLICANT: _l("Applicant"),
    MemberStatus.ADMITTED: _l("Admitted"),
    MemberStatus.ACTIVE: _l("Active"),
    MemberStatus.SUSPENDED: _l("Suspended"),
    MemberStatus.RESIGNED: _l("Resigned"),
    MemberStatus.EXCLUDED: _l("Excluded"),
}
ROLE_NAMES = {
    Role.DELEGATE: _l("Delegate"),
    Role.ALTERNATE: _l("Deputy"),
    Role.DUES_CONTACT: _l("Dues contact"),
    Role.MEMBER_ADMIN: _l("Administrator"),
}
ROLE_MEANINGS = {
    Role.DELEGATE.value: _l("Casts the member's vote and speaks for it. One person at a time."),
    Role.ALTERNATE.value: _l("Votes when the delegate does not."),
    Role.DUES_CONTACT.value: _l("Sees what is owed and gets the invoices. No vote."),
    Role.MEMBER_ADMIN.value: _l("Manages the member's own people and data. No vote."),
}

LICENCE_KINDS = {"licence": _l("Licence"), "accreditation": _l("Accreditation"), "insurance": _l("Insurance policy")}

FIELD_NAMES = {
    "name": _l("Name"),
    "code": _l("Code"),
    "category": _l("Category"),
    "joined_on": _l("Joined on"),
    "left_on": _l("Left on"),
    "status": _l("Status"),
    "website": _l("Website"),
    "email": _l("E-mail address"),
    "contact": _l("Contact person"),
    "phone": _l("Phone"),
    "delegate": _l("Who votes (delegate)"),
    "delegate_email": _l("E-mail address of the delegate"),
    "dues_contact": _l("Who pays (dues contact)"),
    "dues_email": _l("E-mail address of the dues contact"),
    "address": _l("Address"),
    "country": _l("Country"),
    "public_body": _l("Public body"),
    "start_up": _l("Start-up"),
    "needs_mandate": _l("Votes only with a resolution of its own council"),
    "units": _l("Declared count"),
    "year": _l("Year of the count"),
}


def an_email(_form: FlaskForm, field: Field) -> None:
    if not looks_like_email(text_value(field)) or "." not in text_value(field).rpartition("@")[2]:
        raise ValidationError(_l("Type an e-mail address like name@example.org."))


def only_emails(_form: FlaskForm, field: Field) -> None:
    """Refuse what is no e-mail address; the member lists of many clusters have several."""
    if not all(address for _whose, address in mailboxes(text_value(field))):
        raise ValidationError(_l("Type an e-mail address like name@example.org."))


class MemberForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    code = StringField(_l("Code"), [InputRequired(_l("Type a code, such as %(code)s.", code="M25")), Length(max=SHORT)])
    category = SelectField(_l("Category"), [Required()])
    joined_on = DateField(_l("Joined on"), [Optional()])
    website = StringField(_l("Website"), [Length(max=LONG)])
    email = StringField(_l("E-mail address"), [Optional(), only_emails])
    address = TextAreaField(_l("Address"), [Length(max=LONG)])
    country = SelectField(_l("Country"), default="")
    buyer_reference = StringField(_l("Reference on invoices"), [Length(max=LONG)])
    public_body = BooleanField(_l("Public body"))
    needs_mandate = BooleanField(_l("Votes only with a resolution of its own council"))
    start_up = BooleanField(_l("Start-up"))

    def offer(self, categories: Iterable[Any], country: str = "") -> "MemberForm":
        """Offer these categories, and every country; what was written in its place before stays as it is."""
        self.country.choices = {country: country} | countries()
        self.category.choices = {"": _("Choose")} | {c.code: c.name for c in categories}
        return self

    def values(self) -> dict[str, Any]:
        """Everything but the category, as ``add_member`` and ``change_member`` take it."""
        texts = ("name", "code", "website", "email", "address", "country", "buyer_reference")
        flags = ("joined_on", "public_body", "needs_mandate", "start_up")
        return {name: text_value(self[name]) for name in texts} | {name: self[name].data for name in flags}


class NewMemberForm(MemberForm):
    status = SelectField(_l("Status"))


class StatusForm(FlaskForm):
    status = SelectField(_l("New status"), [Required()])
    on = DateField(_l("From"), [Required()])
    reason = TextAreaField(_l("Reason"), [InputRequired(_l("Give a reason: the decision, the letter or the rule."))])
    document = StringField(_l("Document"), [Length(max=LONG)])
    notice_on = DateField(_l("Day of the notice"), [Optional()])
    again = CheckboxList(_l("Invite again"), coerce=int, choices=[])


class RepresentativeForm(WhoseForm):
    email = StringField(_l("E-mail address"), [Required(), an_email])
    name = StringField(_l("Full name"), [Length(max=LONG)])
    role = SelectField(
        _l("Role"), [Required()], choices=[SelectChoice(role.value, name) for role, name in ROLE_NAMES.items()]
    )
    rank = IntegerField(_l("Order among the deputies"), [Optional(), NumberRange(1, 99)])
    valid_from = DateField(_l("First day"), [Required()])
    valid_to = DateField(_l("Last day"), [Optional()])
    document = StringField(_l("Document"), [InputRequired(_l("Name the document that appoints this person."))])


class InvitationsForm(FlaskForm):
    document = StringField(_l("Document"), [InputRequired(_l("Name the document that appoints these people."))])


class DeputyForm(WhoseForm):
    """Who votes in the delegate's place, from the first to the last day: a colleague (its key), or 0 and an address."""

    deputy = RadioField(_l("Who votes for you?"), [InputRequired(_l("Choose who votes for you."))], coerce=int)
    email = StringField(_l("E-mail address"))
    name = StringField(_l("Full name"), [Length(max=LONG)])
    valid_from = DateField(_l("First day"), [Required()])
    valid_to = DateField(_l("Last day"), [Required()])

    def offer(self, colleagues: Mapping[int, str]) -> "DeputyForm":
        self.deputy.choices = [*colleagues.items(), (0, _("Somebody else"))]
        return self

    def validate_email(self, field: Field) -> None:
        if self.deputy.data == 0:
            an_email(self, field)

    def validate_name(self, field: Field) -> None:
        if self.deputy.data == 0 and not text_value(field):
            raise ValidationError(_l("Type the person's full name."))


class ReplaceForm(WhoseForm):
    """Who takes over, from when, by which document, and what else the old person loses."""

    email = StringField(_l("E-mail address"), [Required(), an_email])
    name = StringField(_l("Full name"), [Length(max=LONG)])
    valid_from = DateField(_l("First day"), [Required()])
    document = StringField(_l("Document"), [InputRequired(_l("Name the document that appoints this person."))])
    ends = CheckboxList(_l("Ends too"), coerce=int, choices=[])


class EndForm(FlaskForm):
    document = StringField(_l("Document"), [InputRequired(_l("Name the document that ends the appointment."))])


class UnitsForm(FlaskForm):
    year = IntegerField(_l("Year"), [Required()])
    units = IntegerField(_l("Count"), [Required()])
    evidence = StringField(_l("Evidence"), [Length(max=LONG)])


class LicenceForm(FlaskForm):
    number = StringField(_l("Number"), [Required(), Length(max=SHORT)])
    issuer = StringField(_l("Issued by"), [Length(max=LONG)])
    scope = StringField(_l("What it allows"), [Length(max=LONG)])
    kind = SelectField(_l("Kind"), choices=[SelectChoice(*one) for one in LICENCE_KINDS.items()], default="licence")
    document = StringField(_l("Document"), [Length(max=LONG)])
    valid_from = DateField(_l("First day"), [Optional()])
    valid_to = DateField(_l("Last day"), [Optional()])

    def values(self) -> dict[str, Any]:
        """What ``add_licence`` takes."""
        texts = ("number", "issuer", "scope", "kind", "document")
        found: dict[str, Any] = {name: text_value(self[name]) for name in texts}
        return found | {"valid_from": self.valid_from.data, "valid_to": self.valid_to.data}


class LicenceEndForm(EditForm):
    valid_to = DateField(_l("Last day"), [Required()])
    not_renewed = StringField(_l("Not renewed, because"), [Length(max=LONG)])


class SiteForm(FlaskForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    address = StringField(_l("Address"), [Length(max=LONG)])
    jurisdiction = StringField(_l("Jurisdiction"), [Length(max=LONG)])
    inside_territory = BooleanField(_l("Inside the territory of the cluster"), default=True)


class CollegeForm(EditForm):
    code = StringField(_l("Code"), [InputRequired(_l("Type a code, such as %(code)s.", code="I")), Length(max=SHORT)])
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])


class CategoryForm(EditForm):
    code = StringField(_l("Code"), [InputRequired(_l("Type a code, such as %(code)s.", code="HOS")), Length(max=SHORT)])
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    unit = StringField(_l("Unit for dues"), [Length(max=SHORT)])
    college = SelectField(_l("College"), default="")

    def offer(self, colleges: Iterable[Any]) -> "CategoryForm":
        self.college.choices = {"": _("None: its members have no vote")} | {c.code: c.name for c in colleges}
        return self


class UploadForm(FlaskForm):
    file = FileField(_l("File"), [FileRequired(_l("Choose a CSV or XLSX file."))])


class ApplyForm(FlaskForm):
    skip_refused = BooleanField(_l("Go on without the refused rows"))


# --- Shapes of applications: what an applicant types, what the secretariat finds, the answer in writing.

MOST_TEXT = 5000
STATE_NAMES = {
    ApplicationState.RECEIVED: _l("Received"),
    ApplicationState.COMPLETE: _l("Complete"),
    ApplicationState.PROPOSED: _l("Before the board"),
    ApplicationState.ADMITTED: _l("Admitted"),
    ApplicationState.REFUSED: _l("Refused"),
    ApplicationState.APPEALED: _l("Appealed"),
    ApplicationState.DECIDED: _l("Decided on appeal"),
    ApplicationState.WITHDRAWN: _l("Withdrawn"),
}
FINDING_NAMES = {Finding.OPEN: _l("Not examined"), Finding.MET: _l("Met"), Finding.NOT_MET: _l("Not met")}


class ApplicationForm(FlaskForm):
    """Who applies; the questions of the category are added by ``ask``."""

    name = StringField(_l("Organisation"), [Required(), Length(max=LONG)])
    contact = StringField(_l("Contact person"), [Required(), Length(max=LONG)])
    email = StringField(_l("E-mail address"), [Required(), an_email])
    address = TextAreaField(_l("Address"), [Length(max=LONG)])
    country = SelectField(_l("Country"), choices=countries, default="")
    website = StringField(_l("Website"), [Length(max=LONG)])
    licence = StringField(_l("Licence number"), [Length(max=SHORT)])
    units = IntegerField(_l("Count"), [Optional(), NumberRange(0, 1_000_000)])
    inside_territory = BooleanField(_l("We work inside the territory of the cluster"), default=True)
    statement = TextAreaField(_l("Why you want to join"), [Length(max=MOST_TEXT)])

    def values(self) -> dict[str, Any]:
        """What ``submit_application`` takes, without category and answers."""
        texts = ("name", "contact", "email", "address", "country", "website", "licence", "statement")
        found: dict[str, Any] = {name: text_value(self[name]) for name in texts}
        return found | {"units": self.units.data, "inside_territory": bool(self.inside_territory.data)}

    def answers(self, criteria: Iterable[Any]) -> dict[int, str]:
        return {criterion.id: text_value(self[f"answer_{criterion.id}"]) for criterion in criteria}


def ask(criteria: Iterable[Any]) -> ApplicationForm:
    needed = InputRequired(_l("Answer this question."))
    asked = {f"answer_{c.id}": TextAreaField(c.question, [needed, Length(max=MOST_TEXT)]) for c in criteria}
    made: type[ApplicationForm] = type("AskedForm", (ApplicationForm,), asked)
    return made()


class ExamineForm(EditForm):
    """What was found; the criteria are added by ``examination``."""

    def findings(self, answers: Iterable[Any]) -> dict[int, tuple[Finding, str]]:
        """(finding, reason) of each criterion."""
        return {
            criterion.id: (Finding(self[f"finding_{criterion.id}"].data), text_value(self[f"reason_{criterion.id}"]))
            for criterion in (answer.criterion for answer in answers)
        }


def examination(answers: Iterable[Any], *, blank: bool) -> ExamineForm:
    """A choice and a reason for each criterion, as it stands now."""
    choices = {finding.value: str(FINDING_NAMES[finding]) for finding in Finding}
    asked: dict[str, Any] = {}
    for answer in answers:
        criterion = answer.criterion
        asked[f"finding_{criterion.id}"] = RadioField(criterion.question, choices=choices, default=answer.finding.value)
        asked[f"reason_{criterion.id}"] = StringField(_("Reason"), [Length(max=LONG)], default=answer.reason)
    made: type[ExamineForm] = type("ExaminationForm", (ExamineForm,), asked)
    return (made(formdata=None) if blank else made()).guard(made(formdata=None))


class AnswerForm(FlaskForm):
    reasons = TextAreaField(_l("Reasons"), [Length(max=MOST_TEXT)])


class AppealForm(FlaskForm):
    grounds = TextAreaField(
        _l("Grounds"), [InputRequired(_l("Explain what the assembly should look at again.")), Length(max=MOST_TEXT)]
    )


class CriterionForm(FlaskForm):
    question = StringField(_l("Question"), [Required(), Length(max=LONG)])
    evidence = StringField(_l("Evidence"), [Length(max=LONG)])
    category = SelectField(_l("Asked of"))

    def offer(self, categories: Iterable[Any]) -> "CriterionForm":
        self.category.choices = {"": _("Every category")} | {c.code: c.name for c in categories}
        return self


# --- Shapes of what changes a membership: classes, restrictions, mergers, minima, the by-laws' figures.

MOST_DAYS = 3650
WHO_READS = _l("Read by the member, the secretariat and the auditor, not by other members.")


def _whole(label: str, least: int, most: int) -> IntegerField:
    return IntegerField(label, [InputRequired(_l("Type a whole number.")), NumberRange(least, most)])


class ClassForm(EditForm):
    name = StringField(_l("Name"), [Required(), Length(max=LONG)])
    code = StringField(
        _l("Code"), [InputRequired(_l("Type a code, such as %(code)s.", code="GUEST")), Length(max=SHORT)]
    )
    votes = BooleanField(_l("Has a vote"))
    fee_exempt = BooleanField(_l("Pays no dues"))
    guest_months = _whole(_l("Months it lasts"), 0, 120)
    note = StringField(_l("Note"), [Length(max=LONG)])

    def values(self) -> dict[str, Any]:
        """What ``save_class`` takes."""
        found: dict[str, Any] = {name: text_value(self[name]) for name in ("name", "code", "note")}
        flags = {"votes": bool(self.votes.data), "fee_exempt": bool(self.fee_exempt.data)}
        return found | flags | {"guest_months": self.guest_months.data}


class AssignForm(FlaskForm):
    chosen = SelectField(_l("Class"), [Required()])
    valid_from = DateField(_l("From"), [Required()])
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)], description=WHO_READS)
    document = StringField(_l("Document"), [Length(max=LONG)])

    def offer(self, classes: Iterable[Any]) -> "AssignForm":
        self.chosen.choices = {"": _("Choose a class")} | {str(c.id): c.name for c in classes}
        return self


class RestrictForm(FlaskForm):
    valid_from = DateField(_l("First day"), [Required()])
    valid_to = DateField(_l("Last day"), [Optional()])
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)], description=WHO_READS)
    document = StringField(_l("Decision"), [InputRequired(_l("Name the decision.")), Length(max=LONG)])


class LiftForm(FlaskForm):
    on = DateField(_l("From"), [Required()])
    reason = StringField(_l("Reason"), [Required(), Length(max=LONG)], description=WHO_READS)


class MinimumForm(FlaskForm):
    label = StringField(_l("Description"), [Required(), Length(max=LONG)])
    category = SelectField(_l("Category"), [Required()])
    scope = StringField(_l("With a licence for"), [Length(max=LONG)])
    least = _whole(_l("At least"), 1, 1000)

    def offer(self, categories: Iterable[Any]) -> "MinimumForm":
        self.category.choices = {"": _("Choose")} | {c.code: c.name for c in categories}
        return self


class ByLawsForm(EditForm):
    decision_months = _whole(_l("Months to answer an application"), 1, 60)
    appeal_days = _whole(_l("Days to appeal against a refusal"), 1, MOST_DAYS)
    notice_months = _whole(_l("Months of notice before a resignation takes effect"), 0, 60)
    change_days = _whole(_l("Days to notify a change of representative"), 1, MOST_DAYS)
    contact_months = _whole(_l("Months the contact of an applicant not admitted is kept"), 1, 120)
    inside_percent = _whole(_l("Percent of members sited inside the territory"), 0, 100)
    open_to_public = BooleanField(_l("Anybody can apply on the public page"))

    def figures(self) -> ByLaws:
        return ByLaws(**{each.name: self[each.name].data for each in fields(ByLaws)})
