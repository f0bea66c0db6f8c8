"""The form of a vote between options, and what it says as a draft."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from wtforms import (
    BooleanField,
    FieldList,
    Form,
    FormField,
    IntegerField,
    RadioField,
    SelectField,
    StringField,
    TextAreaField,
)
from wtforms.validators import InputRequired, Length, NumberRange, Optional

from govern.kernel.errors import InputError
from govern.voting.bylaws.rules.choices import ELECTIONS
from govern.voting.elections.queries.contests import ContestDetail
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Order
from govern.voting.elections.rules.room_counts import RoomCount
from govern.voting.votes.forms.motions import LONGEST_TEXT, LONGEST_TITLE
from govern.voting.votes.rules.ballots import ContentKind
from govern.web.amounts import amount_for_form, minor_typed
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required, choices_to_pick, sent_or

SPARE_ROWS = 3
OPTION_KINDS = {
    OptionKind.PERSONS: _l("Candidates for seats"),
    OptionKind.PROPOSALS: _l("One of several proposals"),
    OptionKind.PROJECTS: _l("Projects to fund from a budget"),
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
    email = StringField(_l("Email address"))
    cost = StringField(_l("Cost"))

    @property
    def is_blank(self) -> bool:
        return not any((self.label.data, self.detail.data, self.person.data, self.email.data, self.cost.data))


class ContestForm(EditForm):
    """A question with options, the rule it is put under and the method. Made by ``contest_form``."""

    title = StringField(_l("Question"), validators=[Required(), Length(max=LONGEST_TITLE)])
    text = TextAreaField(_l("Explanation"), validators=[Length(max=LONGEST_TEXT)])
    mover = StringField(_l("Proposed by"), validators=[Length(max=LONGEST_TITLE)])
    profile = SelectField(_l("Rule"), validators=[Required()])
    asked = RadioField(
        _l("What is being chosen?"),
        choices=[SelectChoice(each.value, text) for each, text in OPTION_KINDS.items()],
        validators=[Required()],
    )
    method = SelectField(
        _l("Method"),
        choices=[SelectChoice("", _l("Choose")), *(SelectChoice(each, text) for each, text in ELECTIONS.items())],
        validators=[Required()],
    )
    seats = IntegerField(_l("Seats"), validators=[Required()], default=1)
    most = IntegerField(_l("Maximum number of options a voter can mark or rank"), validators=[Optional()])
    marks_as_seats = BooleanField(
        _l("For approval voting, limit each voter to as many choices as there are seats"), default=True
    )
    top = IntegerField(_l("Maximum score"), validators=[Optional()], default=5)
    electorate = SelectField(_l("Voters"))
    body = SelectField(_l("Office or seats to fill"))
    budget = StringField(_l("Budget"))
    order = RadioField(
        _l("Order on the ballot"),
        choices=[
            SelectChoice(Order.FIXED.value, _l("As entered below")),
            SelectChoice(Order.RANDOM.value, _l("Drawn by lot (same order for all voters)")),
        ],
        default=Order.FIXED.value,
    )
    public_input = StringField(_l("Public words or numbers used to draw lots"), validators=[Length(max=LONGEST_TITLE)])
    options: FieldList[Any]

    @property
    def is_special(self) -> bool:
        """Whether one of the rarely used fields is set or wrong, so that they must be shown unfolded."""
        set_apart = (self.mover, self.electorate, self.most, self.public_input)
        usual = self.top.data in {5, None} and self.order.data == Order.FIXED
        return any(field.data or field.errors for field in set_apart) or bool(self.reserved()) or not usual

    def reserved(self) -> dict[str, int]:
        """Return the reserved seats by college code."""
        fields = [field for field in self if field.short_name.startswith(RESERVE)]
        return {field.short_name.removeprefix(RESERVE): field.data for field in fields if field.data}

    def _read_most(self) -> int | None:
        is_approval_election = self.asked.data == OptionKind.PERSONS and self.method.data == Method.APPROVAL
        if self.most.data is None and is_approval_election and self.marks_as_seats.data:
            return self.seats.data or None
        return self.most.data

    def draft(self, currency: str, people: Mapping[int, str]) -> ContestDraft:
        """Return the contest as it was entered, or raise InputError. ``people`` has the names of accounts by id."""
        faults: list[str] = []
        rows = [row.form for row in self.options.entries if not row.form.is_blank]
        options = [_read_option(row, number, currency, people, faults) for number, row in enumerate(rows, 1)]
        asked = OptionKind(self.asked.data)
        budget = 0
        if asked is OptionKind.PROJECTS:
            budget = _read_amount(self.budget.data, currency, _("Budget"), faults)
        if faults:
            raise InputError(faults)
        body_id, _colon, office_id = (self.body.data or "").partition(":")
        return ContestDraft(
            asked=asked,
            method=Method(self.method.data),
            options=options,
            seats=self.seats.data or 0,
            most=self._read_most(),
            top=self.top.data or 0,
            order=Order(self.order.data),
            electorate=self.electorate.data or "",
            reserved=self.reserved(),
            budget_minor=budget,
            body_id=int(body_id) if body_id else None,
            office_id=int(office_id) if office_id else None,
            public_input=self.public_input.data or "",
        )


def _read_option(
    row: OptionRow, number: int, currency: str, people: Mapping[int, str], faults: list[str]
) -> OptionDraft:
    """Return the option in a row of the form, and add to ``faults`` what is wrong with it."""
    user_id = next((key for key in people if str(key) == row.person.data), None)
    if row.person.data and user_id is None:
        faults.append(_("Option %(row)s: the person you chose does not have an account.", row=number))
    detail = row.detail.data or ""
    sponsor = row.sponsor.data or ""
    if max(len(detail), len(sponsor)) > LONGEST_DETAIL:
        faults.append(_("Option %(row)s: shorten the details to %(most)s characters.", row=number, most=LONGEST_DETAIL))
    label = (row.label.data or "").strip()
    if not label and user_id is not None:
        label = people[user_id]
    cost_minor = 0
    if row.cost.data:
        cost_minor = _read_amount(row.cost.data, currency, _("Option %(number)s", number=number), faults)
    return OptionDraft(
        label=label,
        detail=detail,
        sponsor=sponsor,
        college=row.college.data or "",
        cost_minor=cost_minor,
        user_id=user_id,
        email=(row.email.data or "").strip(),
    )


def _read_amount(text: str | None, currency: str, where: str, faults: list[str]) -> int:
    """Return a typed amount in minor units. If it is none, add the fault to ``faults`` and return 0."""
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
    """Build the form of a contest, with a row for each option of ``data`` (or ``rows`` of them) and some to spare.

    ``profiles``, ``colleges`` and ``bodies`` are the (value, name) that its lists offer; ``people`` has names by id.
    """
    if data:
        rows = len(data.get("options", ()))
    # The fields depend on the colleges and on the number of rows, so the class is made for each request.
    fields: dict[str, Any] = {"options": FieldList(FormField(OptionRow), min_entries=rows + SPARE_ROWS)}
    for code, name in colleges:
        fields[f"{RESERVE}{code}"] = IntegerField(name, validators=[Optional()])
    form_class = type("ContestFormHere", (ContestForm,), fields)
    form: ContestForm = form_class(**sent_or(data))
    if form.asked.data == OptionKind.PROJECTS:
        # No other method can choose projects within a budget.
        form.method.data = Method.EQUAL_SHARES.value
    form.profile.choices = choices_to_pick(_l("Choose a rule"), profiles)
    form.electorate.choices = _choices(_l("Everybody eligible under the voting rule"), colleges)
    form.body.choices = _choices(_l("Not for a seat on a governing body"), bodies)
    accounts = [(str(user_id), name) for user_id, name in people.items()]
    for row in form.options.entries:
        row.form.college.choices = _choices(_l("None"), colleges)
        row.form.person.choices = _choices(_l("Nobody"), accounts)
    return form


def _choices(empty_label: LazyString, choices: Sequence[tuple[str, str]]) -> list[SelectChoice]:
    return [SelectChoice("", empty_label)] + [SelectChoice(value, name) for value, name in choices]


def contest_data(detail: ContestDetail, currency: str) -> dict[str, Any]:
    """Return a stored contest as the values of its form."""
    draft = detail.draft
    rows = [
        {
            "label": option.label,
            "detail": option.detail,
            "sponsor": option.sponsor,
            "college": option.college,
            "person": str(option.user_id or ""),
            "email": option.email,
            "cost": _amount_or_blank(option.cost_minor, currency),
        }
        for option in draft.options
    ]
    data: dict[str, Any] = {
        "asked": draft.asked.value,
        "method": draft.method.value,
        "seats": draft.seats,
        "most": draft.most,
        "top": draft.top,
        "order": draft.order.value,
        "electorate": draft.electorate,
        "public_input": draft.public_input,
        "body": seats_key(draft.body_id, draft.office_id),
        "budget": _amount_or_blank(draft.budget_minor, currency),
        "options": rows,
    }
    if draft.asked is OptionKind.PERSONS and draft.method is Method.APPROVAL:
        data["marks_as_seats"] = draft.most == draft.seats
        if draft.most == draft.seats:
            # Left to the tick, so that the limit follows when the number of seats is changed.
            data["most"] = None
    for college, seats in draft.reserved.items():
        data[f"{RESERVE}{college}"] = seats
    return data


def seats_key(body_id: int | None, office_id: int | None = None) -> str:
    """Return the value by which the form names an office, the ordinary seats of a body, or neither."""
    return ":".join(str(key) for key in (body_id, office_id) if key)


def _amount_or_blank(minor: int, currency: str) -> str:
    return amount_for_form(minor, currency) if minor else ""


def count_field(label: Any) -> IntegerField:
    return IntegerField(label, validators=[InputRequired(_l("Enter a number, or 0 for none.")), NumberRange(0, 10**6)])


class CountForm(FlaskForm):
    """Hands or papers of an election, added up. Made by ``count_form``; ``names``: the options by their fields."""

    names: Mapping[str, str]

    @property
    def asked(self) -> list[Any]:
        return [field for field in self if field.short_name != "csrf_token"]

    @property
    def count(self) -> RoomCount:
        """The numbers and the tellers that were entered."""
        entered = self.data
        marks = {label: entered[name] for name, label in self.names.items()}
        if "valid" in entered:
            valid = entered["valid"]
        else:
            # Each ballot has exactly one mark, so the form does not ask how many were valid.
            valid = sum(marks.values()) + entered.get("against", 0)
        tellers = [entered[name] for name in ("teller", "second_teller") if name in entered]
        return RoomCount(
            marks=marks, valid=valid, blank=entered["blank"], invalid=entered.get("invalid", 0), tellers=tellers
        )


def count_form(detail: ContestDetail, *, on_paper: bool, **given: Any) -> CountForm:
    """Build the form with a number for each option on the ballot, and for the ballots that elect nobody."""
    names = {f"marks{number}": label for number, label in enumerate(detail.paper.labels, 1)}
    fields: dict[str, Any] = {name: count_field(label) for name, label in names.items()}
    if detail.paper.kind is ContentKind.CHOICE:
        fields = {"marks1": count_field(_l("For")), "against": count_field(_l("Against"))}
    elif detail.paper.limit > 1:
        fields["valid"] = count_field(_l("Ballots with at least one mark"))
    fields["blank"] = count_field(_l("Blank") if on_paper else _l("Abstain"))
    if on_paper:
        fields["invalid"] = count_field(_l("Invalid"))
        for name, label in {"teller": _l("First teller"), "second_teller": _l("Second teller")}.items():
            fields[name] = StringField(label, [InputRequired(_l("Enter a name.")), Length(max=LONGEST_TITLE)])
    form: CountForm = type("CountFormHere", (CountForm,), fields | {"names": names})(**given)
    return form
