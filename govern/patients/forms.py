"""The question of a round, a member's answer, and a note."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, Field, HiddenField, IntegerField, StringField, TextAreaField
from wtforms.validators import Length, ValidationError

from govern.kernel.canonical import digest
from govern.kernel.errors import InputError
from govern.patients.queries.answers import Duty
from govern.patients.rules.figures import Figures, read_count
from govern.patients.rules.pasting import TOTAL_NAMES, name_market
from govern.patients.rules.rounds import Question
from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import CheckboxList, EditForm, Required, date_value, text_value


class QuestionForm(EditForm):
    patient_categories = CheckboxList(_l("Categories that report patient numbers"), coerce=int)
    night_categories = CheckboxList(_l("Categories that report overnight stays (optional)"), coerce=int)
    markets = TextAreaField(_l("Main markets"), validators=[Length(max=2000)])
    closes_on = DateField(_l("Deadline for responses"), validators=[Required()])
    anyway = BooleanField(_l("Ask them anyway"))

    def question(self) -> Question:
        lines = [" ".join(line.split()) for line in text_value(self.markets).splitlines()]
        return Question(
            patient_categories=frozenset(self.patient_categories.data or ()),
            night_categories=frozenset(self.night_categories.data or ()),
            markets=tuple(line for line in lines if line),
            closes_on=date_value(self.closes_on),
        )


class NewRoundForm(QuestionForm):
    year = IntegerField(_l("Year"), validators=[Required()])


class NoteForm(FlaskForm):
    text = TextAreaField(_l("Note"), validators=[Required(), Length(max=1000)])
    strikes = BooleanField(_l("Strike out this year's result"))


def _whole_number(_form: FlaskForm, field: Field) -> None:
    if text_value(field) and read_count(text_value(field)) is None:
        raise ValidationError(_("%(name)s must be a whole number, such as 120.", name=field.label.text))


class AnswerForm(EditForm):
    """``answer_form_for`` adds a field for each figure that is asked.

    ``confirmed`` holds the fingerprint of the figures that the member was asked about, so a second sending of the same
    figures goes through.
    """

    markets: Sequence[str] = ()
    pasted = TextAreaField(_l("Cells pasted from a spreadsheet"), validators=[Length(max=20_000)])
    confirmed = HiddenField()

    @property
    def market_fields(self) -> Mapping[str, Field]:
        return {market: self[_field_name(market)] for market in self.markets}

    def figures(self) -> Figures:
        """Return what was typed. InputError where only some markets have a number."""
        by_market = {market: read_count(text_value(field)) for market, field in self.market_fields.items()}
        given = {market: number for market, number in by_market.items() if number is not None}
        missing = [market for market in by_market if market not in given]
        if given and missing:
            names = ", ".join(missing)
            raise InputError(_("Enter a number for %(names)s too, even if it is 0.", names=names))
        return Figures(self._number("patients"), given, self._number("nights"))

    def _number(self, name: str) -> int | None:
        return read_count(text_value(self[name])) if name in self else None

    def labels(self) -> dict[str, list[str]]:
        """Return for each field the names that it may have in a spreadsheet."""
        names = {}
        if "patients" in self:
            names["patients"] = [str(self["patients"].label.text), _("Total"), *TOTAL_NAMES]
        if "nights" in self:
            names["nights"] = [str(self["nights"].label.text), "Nights"]
        for market, field in self.market_fields.items():
            names[field.name] = name_market(market, self.markets)
        return names


def answer_form_for(duty: Duty, markets: Sequence[str]) -> type[AnswerForm]:
    fields: dict[str, Any] = {}
    if duty.patients:
        fields["markets"] = markets
        fields["patients"] = StringField(_("Total number of patients"), validators=[_whole_number])
        for market in markets:
            fields[_field_name(market)] = StringField(market, validators=[_whole_number])
    if duty.nights:
        fields["nights"] = StringField(_("Nights"), validators=[_whole_number])
    return type("RoundAnswerForm", (AnswerForm,), fields)


def values_of(figures: Figures) -> dict[str, int]:
    """Return the figures by the names of their fields."""
    values = {_field_name(market): number for market, number in figures.markets.items()}
    if figures.patients is not None:
        values["patients"] = figures.patients
    if figures.nights is not None:
        values["nights"] = figures.nights
    return values


def _field_name(market: str) -> str:
    """Name a field after its market, not its place: the markets may change while a member has the page open."""
    return f"market_{digest(market)[:8]}"
