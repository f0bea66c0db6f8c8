"""What every form shares."""

from collections.abc import Callable, Mapping
from datetime import date
from json import dumps
from typing import Any, TypeVar

from flask import flash, request
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from wtforms import Field, HiddenField, SelectMultipleField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.widgets import CheckboxInput, ListWidget

from govern.kernel.canonical import sha256_hex
from govern.kernel.countries import country_names
from govern.kernel.errors import InputError, RuleBrokenError
from govern.web.transaction import release

T = TypeVar("T")
F = TypeVar("F", bound=FlaskForm)


class PlainForm(FlaskForm):
    """A form of one button: only the token."""


class SharedForm(FlaskForm):
    """A form over a text that several people write. ``seen``: hash of the text as the page showed it."""

    seen = HiddenField()

    def show_seen(self, text: str) -> None:
        """Note which text the page shows."""
        self.seen.data = sha256_hex(text.encode())

    def check_seen(self, text: str) -> bool:
        """True, or InputError where somebody changed the text meanwhile; sent once more, the form replaces it."""
        seen = self.seen.data
        self.show_seen(text)
        if seen not in {None, self.seen.data}:
            raise InputError(
                _("Someone else changed this text after you opened it. Save again to replace it with yours.")
            )
        return True


class CheckboxList(SelectMultipleField):
    """Some of several, each with a box to tick."""

    widget = ListWidget(prefix_label=False)
    option_widget = CheckboxInput()

    def offer(self, names: Mapping[str, str]) -> None:
        """What can be ticked: key to name."""
        self.choices = [SelectChoice(key, name) for key, name in names.items()]


def text_value(field: Field) -> str:
    """What was typed into a text field, without spaces around it."""
    return str(field.data or "").strip()


def date_value(field: Field) -> date:
    """The day of a date field that must be filled (the form was validated)."""
    day: date = field.data
    return day


def int_value(field: Field) -> int:
    """The whole number of a field that must be filled (the form was validated)."""
    number: int = field.data
    return number


def prefilled(form_class: type[F], **values: Any) -> F:
    """Return the form as it was sent, or else with ``values`` (``obj=`` or by field) in it.

    WTForms alone would also put them in the place of fields that a POST leaves out.
    """
    form: F = form_class() if request.method == "POST" else form_class(**values)
    return form


def attempt(form: FlaskForm, act: Callable[[], T]) -> T | None:
    """Run ``act``; when a by-law or the input refuses, roll back, keep what was typed and show why on the form.

    Returns what ``act`` returned, or None after a refusal (``form.errors`` is then not empty, so ``page(form=form)``
    answers 422).
    """
    try:
        return act()
    except InputError as refused:
        messages = refused.faults
    except RuleBrokenError as refused:
        messages = [str(refused)]
    release()
    form.form_errors = [*form.form_errors, *messages]
    return None


def accepted(form: FlaskForm, act: Callable[[], object]) -> bool:
    """Whether ``act`` was done; otherwise ``form`` says why not, as after ``attempt``."""
    return attempt(form, lambda: (act(), True)) is not None


def submitted(form: FlaskForm, act: Callable[[], object], done: str) -> bool:
    """Whether the form was sent, is valid and ``act`` went through; then the next page says ``done``."""
    if form.validate_on_submit() and accepted(form, act):
        flash_message(done)
        return True
    return False


def run_and_flash(act: Callable[[], object], done: str, *, kind: str = "ok") -> None:
    """For a button without a page of its own: ``act``, and say on the next page that it is ``done`` or why not."""
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, act):
        flash_message(done, kind=kind)
    elif form.form_errors:
        flash_message(str(form.form_errors[0]), kind="warn")


def flash_message(text: str, *, kind: str = "ok", href: str | None = None, href_text: str | None = None) -> None:
    """Put one message at the top of the next page; it stays until dismissed. ``kind``: ok, info, warn, bad."""
    flash(dumps({"text": str(text), "href": href, "href_text": href_text}), kind)


def countries() -> dict[str, str]:
    """Code -> name of every country, for a list to choose from."""
    return {"": _("Not known"), **country_names(str(get_locale()))}
