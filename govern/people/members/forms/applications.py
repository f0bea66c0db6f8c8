"""Forms of an application: what the applicant types, what the secretariat finds, the answer and the appeal."""

from collections.abc import Iterable
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.people.members.forms.fields import LONG, SHORT, category_choices, texts_of
from govern.people.members.forms.figures import FigureField
from govern.people.members.rules.admission import ApplicationState, Finding
from govern.web.base_form import FlaskForm
from govern.web.forms import EditForm, Required, an_email, countries, text_value

MOST_TEXT = 5000
STATE_NAMES = {
    ApplicationState.RECEIVED: _l("Received"),
    ApplicationState.COMPLETE: _l("Complete"),
    ApplicationState.PROPOSED: _l("Being voted on"),
    ApplicationState.ADMITTED: _l("Admitted"),
    ApplicationState.REFUSED: _l("Refused"),
    ApplicationState.APPEALED: _l("Appealed"),
    ApplicationState.DECIDED: _l("Decided on appeal"),
    ApplicationState.WITHDRAWN: _l("Withdrawn"),
}
FINDING_NAMES = {Finding.OPEN: _l("Not checked"), Finding.MET: _l("Met"), Finding.NOT_MET: _l("Not met")}


class ApplicantForm(EditForm):
    name = StringField(_l("Organisation"), [Required(), Length(max=LONG)])
    contact = StringField(_l("Contact person"), [Required(), Length(max=LONG)])
    email = StringField(_l("Email address"), [Required(), an_email])


class ApplicationForm(ApplicantForm):
    """An application. ``application_form_for`` adds a field for each criterion of the category."""

    street = StringField(_l("Street and number"), [Length(max=LONG)])
    postcode = StringField(_l("Postcode"), [Length(max=SHORT)])
    town = StringField(_l("Town"), [Length(max=LONG)])
    country = SelectField(_l("Country"), choices=countries, default="")
    tax_number = StringField(_l("Tax number"), [Length(max=SHORT)])
    website = StringField(_l("Website"), [Length(max=LONG)])
    licence = StringField(_l("Licence number"), [Length(max=SHORT)])
    units = FigureField(_l("Quantity"), [Optional(), NumberRange(0)])
    inside_territory = BooleanField(_l("We operate within the cluster's territory"), default=True)
    statement = TextAreaField(_l("Why do you want to join?"), [Length(max=MOST_TEXT)])

    def values(self) -> dict[str, Any]:
        """Return the arguments of ``submit_application``, without category and answers."""
        texts = texts_of(self, "name", "contact", "email", "website", "licence", "statement")
        texts |= texts_of(self, "street", "postcode", "town", "country", "tax_number")
        return texts | {"units": self.units.data, "inside_territory": bool(self.inside_territory.data)}

    def answers(self, criteria: Iterable[Any]) -> dict[int, str]:
        return {criterion.id: text_value(self[f"answer_{criterion.id}"]) for criterion in criteria}


def application_form_for(criteria: Iterable[Any]) -> ApplicationForm:
    """Return an application form with a required answer for each of these criteria."""
    validators = [InputRequired(_l("Answer this question.")), Length(max=MOST_TEXT)]
    fields = {f"answer_{criterion.id}": TextAreaField(criterion.question, validators) for criterion in criteria}
    # WTForms takes fields only from a class, so one is made for these criteria.
    form_class: type[ApplicationForm] = type("AskedForm", (ApplicationForm,), fields)
    return form_class()


class ExamineForm(EditForm):
    """What the secretariat found. ``examination_form_for`` adds the fields of each criterion."""

    def findings(self, answers: Iterable[Any]) -> dict[int, tuple[Finding, str]]:
        """Return (finding, reason) by the id of each criterion."""
        findings = {}
        for answer in answers:
            criterion_id = answer.criterion.id
            finding = Finding(self[f"finding_{criterion_id}"].data)
            findings[criterion_id] = (finding, text_value(self[f"reason_{criterion_id}"]))
        return findings


def examination_form_for(answers: Iterable[Any], *, blank: bool) -> ExamineForm:
    """Return a form with a finding and a reason for each criterion, filled with what is stored.

    ``blank``: ignore what the request has sent, because that belongs to another form of the page.
    """
    choices = {finding.value: str(FINDING_NAMES[finding]) for finding in Finding}
    fields: dict[str, Any] = {}
    for answer in answers:
        criterion = answer.criterion
        fields[f"finding_{criterion.id}"] = RadioField(
            criterion.question, choices=choices, default=answer.finding.value
        )
        fields[f"reason_{criterion.id}"] = StringField(_("Reason"), [Length(max=LONG)], default=answer.reason)
    # WTForms takes fields only from a class, so one is made for these criteria.
    form_class: type[ExamineForm] = type("ExaminationForm", (ExamineForm,), fields)
    form = form_class(formdata=None) if blank else form_class()
    stored = form_class(formdata=None)
    return form.guard(stored)


class AnswerForm(FlaskForm):
    reasons = TextAreaField(_l("Reasons"), [Length(max=MOST_TEXT)])


class AppealForm(FlaskForm):
    grounds = TextAreaField(
        _l("Grounds"), [InputRequired(_l("Explain what the assembly should reconsider.")), Length(max=MOST_TEXT)]
    )


class QuestionForm(EditForm):
    question = StringField(_l("Question"), [Required(), Length(max=LONG)])
    evidence = StringField(_l("Evidence"), [Length(max=LONG)])


class CriterionForm(QuestionForm):
    category = SelectField(_l("Applies to"))

    def offer(self, categories: Iterable[Any]) -> CriterionForm:
        self.category.choices = category_choices(categories, blank=_("All categories"))
        return self
