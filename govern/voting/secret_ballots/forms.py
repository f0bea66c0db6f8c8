"""Shape of what is sent around the key of a secret vote: who holds it, passphrases."""

from collections.abc import Sequence
from typing import Any

from flask_babel import lazy_gettext as _l
from wtforms import IntegerField, PasswordField, SelectField

from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import EditForm, Required


class HoldersForm(EditForm):
    first = SelectField(_l("Key holder"))
    second = SelectField(_l("Second key holder"))
    third = SelectField(_l("Third key holder"))
    fourth = SelectField(_l("Fourth key holder"))
    fifth = SelectField(_l("Fifth key holder"))
    needed = IntegerField(_l("Number of key holders needed"), [Required()])

    @property
    def people(self) -> list[Any]:
        return [self.first, self.second, self.third, self.fourth, self.fifth]

    def offer(self, people: Sequence[tuple[int, str]]) -> None:
        for field in self.people:
            field.choices = [SelectChoice("", ""), *(SelectChoice(str(key), name) for key, name in people)]

    def chosen(self) -> list[int]:
        return [int(field.data) for field in self.people if field.data]


class PassphraseForm(FlaskForm):
    passphrase = PasswordField(_l("Passphrase"), [Required()])
    again = PasswordField(_l("Repeat the passphrase"), [Required()])


class CeremonyForm(FlaskForm):
    passphrase = PasswordField(_l("Your passphrase for this vote"), [Required()])
