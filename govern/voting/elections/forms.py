"""The form of a vote between options, and what it says as a draft."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_wtf import FlaskForm
from wtforms import FieldList, Form, FormField, IntegerField, RadioField, SelectField, StringField, TextAreaField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.kernel.currency import major_text
from govern.kernel.errors import InputError
from govern.voting.bylaws.rules.terms import ELECTIONS
from govern.voting.elections.queries import ContestSheet
from govern.voting.elections.rules import Asked, ContestDraft, Method, OptionDraft, Order, RoomCount
from govern.voting.votes.forms import LONGEST_TEXT, LONGEST_TITLE
from govern.voting.votes.rules.ballots import ContentKind
from govern.web.amounts import minor_typed
from govern.web.forms import EditForm, Required, sent_or

SPARE_ROWS = 3
ASKED = {
    Asked.PERSONS: _l("Persons for seats"),
    Asked.PROPOSALS: _l("One of several proposals"),
    Asked.PROJECTS: _l("Projects within a budget"),
}
LONGEST_DETAIL = 2000
RESERVE = "reserve_"


class OptionRow(Form):
    """One option. Costs are asked of projects, persons of elections. Its faults are told with the row's number."""

    label = StringField(_l("Name"))
    detail = TextAreaField(_l("Details"))
    sponsor = StringField(_l("Proposed by"))
    college = SelectField(_l("College"), validate_choice=False)
    person = SelectField(_l("Account"), validate_choice=False)
    cost = StringField(_l("Cost"))

    @property
    def is_blank(self) -> bool:
        return not any((self.label.data, self.detail.data, self.person.data, self.cost.data))


class ContestForm(EditForm):
    """A question with options, the rule it is put under and the method. Made by ``contest_form``."""

    title = StringField(_l("Question"), validators=[Required(), Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Explanation"), validators=[Length(max=LONGEST_TEXT)])
    mover = StringField(_l("Proposed by"), validators=[Length(max=LONGEST_TITLE)])
    profile = SelectField(_l("Rule"), validators=[Required()])
    asked = RadioField(
        _l("What is chosen"),
        choices=[SelectChoice(each.value, text) for each, text in ASKED.items()],
        validators=[Required()],
    )
    method = SelectField(
        _l("Method"),
        choices=[SelectChoice("", _l("Choose")), *(SelectChoice(each, text) for each, text in ELECTIONS.items())],
        validators=[Required()],
    )
    seats = IntegerField(_l("Seats"), validators=[Required()], default=1)
    most = IntegerField(_l("Marks or ranks on a ballot, at most"), validators=[Optional()])
    top = IntegerField(_l("Highest score"), validators=[Optional()], default=5)
    electorate = SelectField(_l("Who votes"))
    body = SelectField(_l("Seats in"))
    budget = StringField(_l("Budget"))
    order = RadioField(
        _l("Order on the ballot"),
        choices=[
            SelectChoice(Order.FIXED.value, _l("As entered below")),
            SelectChoice(Order.RANDOM.value, _l("By lot, the same for everybody")),
        ],
        default=Order.FIXED.value,
    )
    public_input = StringField(_l("Public input for the lot"), validators=[Length(max=LONGEST_TITLE)])
    options: "FieldList[Any]"

    @property
    def is_special(self) -> bool:
        """Whether more is set than most votes need: then it is shown at once."""
        set_apart = (self.mover, self.electorate, self.most, self.public_input)
        usual = self.top.data in {5, None} and self.order.data == Order.FIXED
        return any(field.data or field.errors for field in set_apart) or bool(self.reserved()) or not usual

    def reserved(self) -> dict[str, int]:
        """College code to reserved seats."""
        fields = [field for field in self if field.short_name.startswith(RESERVE)]
        return {field.short_name.removeprefix(RESERVE): field.data for field in fields if field.data}

    def draft(self, currency: str, people: Mapping[int, str]) -> ContestDraft:
        """What was entered; InputError naming the row for an amount that is none. ``people``: names by key."""
        faults: list[str] = []
        rows = [row.form for row in self.options.entries if not row.form.is_blank]
        options = [_option(row, at, currency, people, faults) for at, row in enumerate(rows, 1)]
        asked = Asked(self.asked.data)
        budget = _minor(self.budget.data, currency, _("Budget"), faults) if asked is Asked.PROJECTS else 0
        if faults:
            raise InputError(faults)
        return ContestDraft(
            asked=asked,
            method=Method(self.method.data),
            options=options,
            seats=self.seats.data or 0,
            most=self.most.data,
            top=self.top.data or 0,
            order=Order(self.order.data),
            electorate=self.electorate.data or "",
            reserved=self.reserved(),
            budget_minor=budget,
            body_id=int(self.body.data) if self.body.data else None,
            public_input=self.public_input.data or "",
        )


def _option(row: OptionRow, at: int, currency: str, people: Mapping[int, str], faults: list[str]) -> OptionDraft:
    person = next((key for key in people if str(key) == row.person.data), None)
    if row.person.data and person is None:
        faults.append(_("Option %(row)s: there is no such account.", row=at))
    if max(len(row.detail.data or ""), len(row.sponsor.data or "")) > LONGEST_DETAIL:
        faults.append(_("Option %(row)s: shorten the details to %(most)s characters.", row=at, most=LONGEST_DETAIL))
    return OptionDraft(
        label=(row.label.data or "").strip() or people.get(person or 0, ""),
        detail=row.detail.data or "",
        sponsor=row.sponsor.data or "",
        college=row.college.data or "",
        cost_minor=_minor(row.cost.data, currency, _("Option %(row)s", row=at), faults) if row.cost.data else 0,
        user_id=person,
    )


def _minor(text: str | None, currency: str, where: str, faults: list[str]) -> int:
    try:
        return minor_typed(text or "0", currency)
    except InputError as refused:
        faults.extend(f"{where}: {fault}" for fault in refused.faults)
        return 0


def contest_form(  # noqa: PLR0913 - what the lists of the form offer
    *,
    profiles: Sequence[tuple[str, str]],
    colleges: Sequence[tuple[str, str]],
    bodies: Sequence[tuple[str, str]],
    people: Mapping[int, str],
    data: Mapping[str, Any] | None = None,
    rows: int = 0,
) -> ContestForm:
    """The form with what it offers: (key, name) of rules in force, colleges, bodies with seats; people by key."""
    reserve = {f"{RESERVE}{code}": IntegerField(name, validators=[Optional()]) for code, name in colleges}
    entries = len(data.get("options", ())) if data else rows
    options: FieldList[Any] = FieldList(FormField(OptionRow), min_entries=entries + SPARE_ROWS)
    form: ContestForm = type("ContestFormHere", (ContestForm,), {"options": options} | reserve)(**sent_or(data))
    form.profile.choices = [SelectChoice("", _l("Choose a rule")), *(SelectChoice(*each) for each in profiles)]
    if form.asked.data == Asked.PROJECTS:
        form.method.data = Method.EQUAL_SHARES.value  # the only method for them
    form.electorate.choices = [SelectChoice("", _l("Everybody who can vote by the rule"))]
    form.electorate.choices += [SelectChoice(code, name) for code, name in colleges]
    form.body.choices = [SelectChoice("", _l("None")), *(SelectChoice(*each) for each in bodies)]
    for row in form.options.entries:
        row.form.college.choices = [SelectChoice("", _l("None")), *(SelectChoice(*each) for each in colleges)]
        row.form.person.choices = [SelectChoice("", _l("Nobody"))]
        row.form.person.choices += [SelectChoice(str(key), name) for key, name in people.items()]
    return form


def contest_data(sheet: ContestSheet, currency: str) -> dict[str, Any]:
    draft = sheet.draft
    kept: dict[str, Any] = {
        name: getattr(draft, name) for name in ("seats", "most", "top", "electorate", "public_input")
    }
    chosen = {"asked": draft.asked.value, "method": draft.method.value, "order": draft.order.value}
    budget = major_text(draft.budget_minor, currency) if draft.budget_minor else ""
    rows = [
        {
            "label": option.label,
            "detail": option.detail,
            "sponsor": option.sponsor,
            "college": option.college,
            "person": str(option.user_id or ""),
            "cost": major_text(option.cost_minor, currency) if option.cost_minor else "",
        }
        for option in draft.options
    ]
    reserved = {f"{RESERVE}{college}": seats for college, seats in draft.reserved.items()}
    return kept | chosen | reserved | {"body": str(draft.body_id or ""), "budget": budget, "options": rows}


def count_field(label: Any) -> IntegerField:
    return IntegerField(label, validators=[InputRequired(_l("Give a number, 0 for nobody.")), NumberRange(0, 10**6)])


class CountForm(FlaskForm):
    """Hands or papers of an election, added up. Made by ``count_form``; ``names``: the options by their fields."""

    names: Mapping[str, str]

    @property
    def asked(self) -> list[Any]:
        return [field for field in self if field.short_name != "csrf_token"]

    @property
    def count(self) -> RoomCount:
        """What the action takes; where a ballot has one mark, the marks are the valid ballots."""
        given = self.data
        marks = {label: given[name] for name, label in self.names.items()}
        valid = given.get("valid", sum(marks.values()) + given.get("against", 0))
        tellers = [given[name] for name in ("teller", "second_teller") if name in given]
        return RoomCount(marks, valid, given["blank"], given.get("invalid", 0), tellers)


def count_form(sheet: ContestSheet, *, on_paper: bool, **given: Any) -> CountForm:
    """A number for each option on the ballot, and for the ballots that elect nobody."""
    names = {f"marks{number}": label for number, label in enumerate(sheet.paper.labels, 1)}
    fields: dict[str, Any] = {name: count_field(label) for name, label in names.items()}
    if sheet.paper.kind is ContentKind.CHOICE:
        fields = {"marks1": count_field(_l("For")), "against": count_field(_l("Against"))}
    elif sheet.paper.limit > 1:
        fields["valid"] = count_field(_l("Ballots with at least one mark"))
    fields["blank"] = count_field(_l("Blank") if on_paper else _l("Abstain"))
    if on_paper:
        fields["invalid"] = count_field(_l("Invalid"))
        for name, label in {"teller": _l("First teller"), "second_teller": _l("Second teller")}.items():
            fields[name] = StringField(label, [InputRequired(_l("Type a name.")), Length(max=LONGEST_TITLE)])
    form: CountForm = type("CountFormHere", (CountForm,), fields | {"names": names})(**given)
    return form
