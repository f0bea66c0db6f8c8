"""The form for an election that was held outside Govern: a row for each seat of a body, and one term."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, Field, SelectField, StringField, TextAreaField
from wtforms.validators import Length, Optional

from govern.meetings.actions.elected import ElectionDraft, Newcomer, NewSeat
from govern.meetings.forms.decided import StatedFiguresForm
from govern.meetings.forms.limits import LONGEST_TEXT, LONGEST_TITLE
from govern.people.accounts.forms import LONGEST_NAME
from govern.people.accounts.queries.mailboxes import is_usable_address
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import SeatLine
from govern.people.bodies.rules import ORDINARY_OFFICE, SEAT_KINDS, USUAL_OFFICES, BodyKind, SeatKind
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import Required, date_value, text_value

SPARE_ROWS = 3
OFFICES = dict(enumerate(USUAL_OFFICES))


class SeatRow(NamedTuple):
    """``seat`` is None for one that the election would add, and ``office`` then says which."""

    seat: Seat | None
    person: Field
    name: Field
    email: Field
    office: Field | None = None


class NewSeats(NamedTuple):
    """The rows for seats that a body lacks. ``expected`` has the offices of those that are shown at once."""

    body: Body
    expected: Sequence[str]
    has_chair: bool


class ElectionForm(StatedFiguresForm):
    """``make_election_form`` adds the fields of the seats."""

    first_day = DateField(_l("Start date"), [Required()])
    last_day = DateField(_l("Last day"), [Optional()])
    weighted = BooleanField(_l("The figures are weighted votes, not numbers of voters"))
    secret = BooleanField(_l("The vote was by secret paper ballot"))
    words = TextAreaField(_l("Additional wording for the decision"), [Length(max=LONGEST_TEXT)])
    seats: Sequence[Seat] = ()
    new_seats: NewSeats | None = None
    candidates: Mapping[int, Newcomer] = {}
    """Those in the notice who have no account, under keys below 0."""

    @property
    def rows(self) -> list[SeatRow]:
        rows = [SeatRow(seat, *self._person_fields(str(seat.id))) for seat in self.seats]
        if self.new_seats is not None:
            for number in range(len(self.new_seats.expected) + SPARE_ROWS):
                key = f"_new{number}"
                rows.append(SeatRow(None, *self._person_fields(key), office=self[f"office{key}"]))
        return rows

    @property
    def spare_rows(self) -> list[SeatRow]:
        return self.rows[-SPARE_ROWS:] if self.new_seats else []

    def _person_fields(self, key: str) -> tuple[Field, Field, Field]:
        return self[f"seat{key}"], self[f"name{key}"], self[f"email{key}"]

    def _seat_of(self, row: SeatRow) -> Seat | NewSeat:
        if row.seat is not None:
            return row.seat
        if self.new_seats is None or row.office is None:
            raise AssertionError("a row without a seat is one for a new seat")
        return NewSeat(self.new_seats.body, OFFICES[row.office.data])

    def validate(self, extra_validators: Mapping[str, Sequence[Any]] | None = None) -> bool:
        super().validate(extra_validators)
        for row in self.rows:
            name = text_value(row.name)
            email = text_value(row.email)
            if not name and not email:
                continue
            if row.person.data:
                seat = row.person.label.text
                row.name.errors = [_("%(seat)s: choose a person or enter a new one, not both.", seat=seat)]
            elif not name:
                row.name.errors = [_("%(label)s: fill in this field.", label=row.name.label.text)]
            elif not is_usable_address(email):
                row.email.errors = [_("Enter the email address of %(name)s, who has no account yet.", name=name)]
        return not self.errors

    def to_draft(self) -> ElectionDraft:
        elected: dict[Seat | NewSeat, int | Newcomer] = {}
        for row in self.rows:
            if row.person.data:
                elected[self._seat_of(row)] = self.candidates.get(row.person.data, row.person.data)
            elif name := " ".join(text_value(row.name).split()):
                elected[self._seat_of(row)] = Newcomer(name, text_value(row.email))
        figures = self.read_figures()
        result = StatedResult(
            outcome=StatedOutcome.ELECTED,
            figures=figures,
            weighted=bool(figures and self.weighted.data),
            secret=bool(self.secret.data),
        )
        words = text_value(self.words).replace("\r\n", "\n")
        return ElectionDraft(elected, date_value(self.first_day), self.last_day.data, result, words)


def make_election_form(
    lines: Sequence[SeatLine], people: Mapping[int, str], newcomers: Sequence[Newcomer], new_seats: NewSeats | None
) -> type[ElectionForm]:
    """Return the form for these seats. Each offers its present holder first, and then all ``people``."""
    candidates = {-place: newcomer for place, newcomer in enumerate(newcomers, 1)}
    fields: dict[str, object] = {"seats": [line.seat for line in lines], "candidates": candidates}

    def add_row(key: str, label: str, holders: Mapping[int, str], hint: str = "") -> None:
        choices = [SelectChoice(0, _("Nobody was elected to this seat"))]
        choices += [SelectChoice(value, _("Re-elected: %(name)s", name=name)) for value, name in holders.items()]
        choices += [SelectChoice(value, newcomer.name) for value, newcomer in candidates.items()]
        choices += [SelectChoice(value, name) for value, name in people.items() if value not in holders]
        fields[f"seat{key}"] = SelectField(label, description=hint, choices=choices, coerce=int, default=0)
        fields[f"name{key}"] = StringField(_("Name"), [Length(max=LONGEST_NAME)])
        fields[f"email{key}"] = StringField(_("Email address"), [Length(max=LONGEST_TITLE)])

    for line in lines:
        holders = {holder.id: holder.name for holder in line.people}
        # Ordinary seats often have the same name.
        names = ", ".join(holders.values()) or _("Vacant")
        add_row(str(line.seat.id), line.seat.label, holders, "{}: {}.".format(_("Held by"), names))
    if new_seats is not None:
        fields["new_seats"] = new_seats
        offices = _offer_offices(new_seats)
        for number, office in enumerate([*new_seats.expected, *[ORDINARY_OFFICE] * SPARE_ROWS]):
            label = _("New seat %(number)s", number=number + 1)
            default = next(value for value, each in OFFICES.items() if each == office)
            fields[f"office_new{number}"] = SelectField(label, choices=offices, coerce=int, default=default)
            add_row(f"_new{number}", _("Elected to new seat %(number)s", number=number + 1), {})
    return type("ElectionForm", (ElectionForm,), fields)


def _offer_offices(new_seats: NewSeats) -> list[SelectChoice]:
    choices = []
    for value, office in OFFICES.items():
        kind = USUAL_OFFICES[office]
        if kind is SeatKind.ORDINARY and new_seats.body.kind is not BodyKind.BOARD:
            choices.append(SelectChoice(value, str(SEAT_KINDS[kind])))
        elif kind is not SeatKind.CHAIR or not new_seats.has_chair:
            choices.append(SelectChoice(value, str(office)))
    return choices
