"""The form for an election that was held outside Govern: a row for each seat of a body, and one term."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, Field, SelectField, StringField, TextAreaField
from wtforms.validators import Length, Optional

from govern.meetings.actions.elected import ElectionDraft, Newcomer
from govern.meetings.forms.decided import StatedFiguresForm
from govern.meetings.forms.limits import LONGEST_TEXT, LONGEST_TITLE
from govern.people.accounts.forms import LONGEST_NAME
from govern.people.accounts.queries.mailboxes import is_usable_address
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import SeatLine
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult
from govern.web.choices import SelectChoice
from govern.web.dates import DateField
from govern.web.forms import Required, date_value, text_value


class SeatRow(NamedTuple):
    seat: Seat
    person: Field
    name: Field
    email: Field


class ElectionForm(StatedFiguresForm):
    """``make_election_form`` adds the fields of the seats."""

    first_day = DateField(_l("Start date"), [Required()])
    last_day = DateField(_l("Last day"), [Optional()])
    weighted = BooleanField(_l("The figures are weighted votes, not numbers of voters"))
    secret = BooleanField(_l("The vote was by secret paper ballot"))
    words = TextAreaField(_l("Additional wording for the decision"), [Length(max=LONGEST_TEXT)])
    seats: Sequence[Seat] = ()
    candidates: Mapping[int, Newcomer] = {}
    """Those in the notice who have no account, under keys below 0."""

    @property
    def rows(self) -> list[SeatRow]:
        return [
            SeatRow(seat, self[f"seat{seat.id}"], self[f"name{seat.id}"], self[f"email{seat.id}"])
            for seat in self.seats
        ]

    def validate(self, extra_validators: Mapping[str, Sequence[Any]] | None = None) -> bool:
        super().validate(extra_validators)
        for row in self.rows:
            name = text_value(row.name)
            email = text_value(row.email)
            if not name and not email:
                continue
            if row.person.data:
                row.name.errors = [_("%(seat)s: choose a person or enter a new one, not both.", seat=row.seat.label)]
            elif not name:
                row.name.errors = [_("%(label)s: fill in this field.", label=row.name.label.text)]
            elif not is_usable_address(email):
                row.email.errors = [_("Enter the email address of %(name)s, who has no account yet.", name=name)]
        return not self.errors

    def to_draft(self) -> ElectionDraft:
        elected: dict[Seat, int | Newcomer] = {}
        for row in self.rows:
            if row.person.data:
                elected[row.seat] = self.candidates.get(row.person.data, row.person.data)
            elif name := " ".join(text_value(row.name).split()):
                elected[row.seat] = Newcomer(name, text_value(row.email))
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
    lines: Sequence[SeatLine], people: Mapping[int, str], newcomers: Sequence[Newcomer]
) -> type[ElectionForm]:
    """Return the form for these seats. Each offers its present holder first, and then all ``people``."""
    candidates = {-place: newcomer for place, newcomer in enumerate(newcomers, 1)}
    fields: dict[str, object] = {"seats": [line.seat for line in lines], "candidates": candidates}
    for line in lines:
        holders = {holder.id: holder.name for holder in line.people}
        choices = [SelectChoice(0, _("Nobody was elected to this seat"))]
        choices += [SelectChoice(key, _("Re-elected: %(name)s", name=name)) for key, name in holders.items()]
        choices += [SelectChoice(key, newcomer.name) for key, newcomer in candidates.items()]
        choices += [SelectChoice(key, label) for key, label in people.items() if key not in holders]
        seat = line.seat
        # Ordinary seats often have the same name.
        names = ", ".join(holders.values()) or _("Vacant")
        held_by = "{}: {}.".format(_("Held by"), names)
        fields[f"seat{seat.id}"] = SelectField(seat.label, description=held_by, choices=choices, coerce=int, default=0)
        fields[f"name{seat.id}"] = StringField(_("Name"), [Length(max=LONGEST_NAME)])
        fields[f"email{seat.id}"] = StringField(_("Email address"), [Length(max=LONGEST_TITLE)])
    return type("ElectionForm", (ElectionForm,), fields)
