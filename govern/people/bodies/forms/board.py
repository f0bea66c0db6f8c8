"""The rows of the page on which a board is entered."""

from collections.abc import Mapping, Sequence
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from wtforms import BooleanField, Field, FieldList, Form, FormField, HiddenField, SelectField, StringField
from wtforms.validators import Length, Optional, ValidationError

from govern.kernel.actor import Role
from govern.kernel.texts import plain_words
from govern.people.accounts.forms import LONGEST_NAME, a_usable_address
from govern.people.accounts.rules.names import same_name
from govern.people.bodies.actions.board import BoardRow
from govern.people.bodies.forms.bodies import LONGEST
from govern.people.bodies.rules import SeatFacts, SeatKind, propose_facts
from govern.people.members.queries.contacts import KnownPerson
from govern.tables.headings import key_of
from govern.web.base_form import FlaskForm
from govern.web.dates import DateField
from govern.web.forms import Question, text_value
from govern.words import words_of

MOST_ROWS = 60
SEAT_TYPES = {
    "chair": SeatFacts(SeatKind.CHAIR, votes=True),
    "office": SeatFacts(SeatKind.OFFICE, votes=True),
    "ordinary": SeatFacts(SeatKind.ORDINARY, votes=True),
    "office-no-vote": SeatFacts(SeatKind.OFFICE, votes=False),
    "ordinary-no-vote": SeatFacts(SeatKind.ORDINARY, votes=False),
}


def propose_row(label: str) -> dict[str, Any]:
    """Return the values of a new seat's row, as the name of its office suggests them."""
    facts = propose_facts(label, has_chair=False)
    return {
        "office": label,
        "proposed_for": label,
        "seat_type": next(key for key, each in SEAT_TYPES.items() if each == facts),
        "carries_treasurer": key_of(label) in words_of("officers")[Role.TREASURER],
    }


class SeatRow(Form):
    """A seat and its holder. A row that names nobody is left out."""

    seat = HiddenField()
    """The id of a vacant seat; empty for a new one."""
    office = StringField(_l("Office"), [Length(max=LONGEST)])
    proposed_for = HiddenField()
    """The office for which the type and the treasurer's tick were proposed."""
    seat_type = SelectField(_l("Type of seat"), default="ordinary")
    person = StringField(_l("Full name"), [Length(max=LONGEST_NAME)])
    email = StringField(_l("Email address, if new"), [Optional(), a_usable_address])
    term_ends_on = DateField(_l("End of term"), [Optional()])
    carries_treasurer = BooleanField(_l("Carries the role of treasurer"))

    known: Sequence[KnownPerson] = ()

    @property
    def seat_id(self) -> int | None:
        key = text_value(self.seat)
        return int(key) if key.isdecimal() and len(key) < 10 else None  # noqa: PLR2004 - fits any database

    def validate_office(self, field: Field) -> None:
        if text_value(self.person) and not self.seat_id and not text_value(field):
            raise ValidationError(_("%(label)s: fill in this field.", label=field.label.text))

    def validate_person(self, field: Field) -> None:
        name = text_value(field)
        email = text_value(self.email).lower()
        if email and not name:
            raise ValidationError(_("%(label)s: fill in this field.", label=field.label.text))
        if not name:
            return
        addresses = self._list_addresses()
        if not email and len(addresses) != 1:
            raise ValidationError(_("Enter the email address of %(name)s.", name=name))
        is_known_there = any(each.email == email and same_name(each.name, name) for each in self.known)
        if email and addresses and not is_known_there:
            # A second address would make two people of one.
            raise ValidationError(
                _(
                    "Govern knows %(name)s as %(email)s. Leave the email address empty. "
                    "If you mean somebody else, add a middle name or an initial.",
                    name=name,
                    email=", ".join(addresses),
                )
            )

    def _list_addresses(self) -> list[str]:
        """Return the addresses of the known people who have exactly the name that was typed."""
        words = plain_words(text_value(self.person))
        return sorted({each.email for each in self.known if plain_words(each.name) == words})

    def follow_office(self) -> bool:
        """Change type and tick to what another office suggests, unless they were chosen. Return whether it did."""
        if self.seat_id or not text_value(self.person):
            return False
        before = propose_row(text_value(self.proposed_for))
        after = propose_row(text_value(self.office))
        self.proposed_for.data = after["office"]
        outdated = [key for key in ("seat_type", "carries_treasurer") if self[key].data == before[key] != after[key]]
        for key in outdated:
            self[key].data = after[key]
            self[key].raw_data = None
        return bool(outdated)

    def read(self) -> BoardRow:
        return BoardRow(
            name=text_value(self.person),
            email=text_value(self.email) or self._list_addresses()[0],
            term_ends_on=self.term_ends_on.data,
            carries_treasurer=self.carries_treasurer.data,
            seat_id=self.seat_id,
            label=text_value(self.office),
            facts=SEAT_TYPES[self.seat_type.data],
        )


class BoardForm(FlaskForm):
    since = DateField(_l("In office since"), [Optional()])
    rows = FieldList(FormField(SeatRow), max_entries=MOST_ROWS)

    @property
    def seat_rows(self) -> list[SeatRow]:
        return [entry.form for entry in self.rows]

    def add_rows(self, rows: Sequence[Mapping[str, Any]]) -> None:
        for row in rows[: MOST_ROWS - len(self.rows)]:
            self.rows.append_entry(row)

    def offer(self, known: Sequence[KnownPerson]) -> None:
        for row in self.seat_rows:
            row.known = known
            row.seat_type.choices = {key: str(facts.words) for key, facts in SEAT_TYPES.items()}

    def validate(self, extra_validators: Mapping[str, Sequence[Any]] | None = None) -> bool:
        """Repeat the errors of the rows for the summary, which lists only the form's own."""
        is_valid = super().validate(extra_validators)
        for number, row in enumerate(self.seat_rows, 1):
            for field in row:
                self.form_errors += [_("Row %(row)s: %(fault)s", row=number, fault=fault) for fault in field.errors]
        return is_valid

    def asks_about_offices(self) -> bool:
        """Return True, with the question on the form, if an office suggests other rights than its row showed."""
        changed = [text_value(row.office) for row in self.seat_rows if row.follow_office()]
        for office in changed:
            question = _("%(office)s: check the type of seat and the treasurer's role, then save again.", office=office)
            self.form_errors.append(Question(question))
        return bool(changed)

    def read(self) -> list[BoardRow]:
        return [row.read() for row in self.seat_rows if text_value(row.person)]
