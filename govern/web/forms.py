"""What every form shares."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date, time
from json import dumps
from typing import Any, Self

from flask import flash, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from flask_babel.speaklater import LazyString
from wtforms import (
    BooleanField,
    Field,
    FieldList,
    FileField,
    HiddenField,
    IntegerField,
    SelectField,
    SelectMultipleField,
)
from wtforms.form import BaseForm
from wtforms.validators import InputRequired, StopValidation, ValidationError
from wtforms.widgets import CheckboxInput, ListWidget, TextInput

from govern.kernel.canonical import digest
from govern.kernel.countries import country_names
from govern.kernel.emails import is_email
from govern.kernel.errors import InputError, QuestionError, RuleBrokenError, StepMissingError
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.shell import is_own_mail_waiting
from govern.web.transaction import release


class Required(InputRequired):
    """Refuses a field that is empty or holds only spaces, and names it by its label."""

    def __call__(self, form: BaseForm, field: Field) -> None:  # noqa: ARG002 - as WTForms calls it
        given = field.raw_data[0] if field.raw_data else None
        if isinstance(given, str):
            given = given.strip()
        if given:
            return
        field.errors = []
        label = field.label.text
        if isinstance(field, SelectField):
            raise StopValidation(_("%(label)s: choose one.", label=label))
        raise StopValidation(_("%(label)s: fill in this field.", label=label))


def an_email(form: BaseForm, field: Field) -> None:
    """Refuse anything but one email address."""
    if not is_email(text_value(field)) and not is_unchanged(form, field):
        raise ValidationError(_("Enter an email address like name@example.org."))


def is_unchanged(form: BaseForm, field: Field) -> bool:
    """Return whether a field holds what is stored. What an earlier release took must not stop other changes."""
    return isinstance(form, EditForm) and form.stored_values.get(field.name) == _value(field)


class PlainForm(FlaskForm):
    """A form of one button: only the token."""


class EditForm(FlaskForm):
    """A form that changes something stored: once guarded, it does not save over a change that its writer never saw.

    ``ui.form(..., edits=form)`` sends ``mark``, a fingerprint of each value as the page showed it, and after a refusal
    shows ``meanwhile``, what the other one wrote. That page has the new mark, so saving once more replaces it.
    """

    mark_name = "seen"
    mark = ""
    stored_values: Mapping[str, str] = frozendict()
    _unseen: Sequence[tuple[str, Field]] = ()
    _unseen_texts: Sequence[tuple[str, str]] = ()

    def guard(self, stored: Iterable[Field] = (), texts: Mapping[str, str] | None = None) -> Self:
        """Compare with ``stored``, this form filled with what is stored now. A post without a mark has seen nothing.

        ``texts``: by label, what the form replaces as well and has no field for.
        """
        stored_fields = list(_inputs(stored))
        self.stored_values = {field.name: _value(field) for _label, field in stored_fields}
        texts = texts or {}
        field_marks = [_fingerprint(field.name, _value(field)) for _label, field in stored_fields]
        text_marks = [_fingerprint("", text) for text in texts.values()]
        self.mark = "".join(field_marks + text_marks)

        if not self.is_submitted():
            return self
        seen = request.form.get(self.mark_name, "")
        typed = {field.name: _value(field) for _label, field in _inputs(self)}
        unseen = []
        for (label, field), mark in zip(stored_fields, field_marks, strict=True):
            # Two people who wrote the same do not conflict.
            if mark not in seen and _value(field) != typed.get(field.name, ""):
                unseen.append((label, field))
        self._unseen = unseen
        self._unseen_texts = [(label, text) for label, text in texts.items() if _fingerprint("", text) not in seen]
        return self

    @property
    def meanwhile(self) -> list[tuple[str, str]]:
        """Label and words of each value that somebody else has saved and this form would replace."""
        mine = {field.name: field for _label, field in _inputs(self)}
        changed = [(label, _in_words(field, mine.get(field.name, field))) for label, field in self._unseen]
        return [*changed, *self._unseen_texts]

    def check_seen(self) -> None:
        """Raise InputError where the form would replace such a value."""
        if self.meanwhile:
            raise InputError(
                _(
                    "Somebody else has changed this text since you opened it. "
                    "Save again to replace their version with yours."
                )
            )

    def validate(self, extra_validators: Mapping[str, Sequence[Any]] | None = None) -> bool:
        """Validate the fields, and refuse a second writer."""
        valid: bool = super().validate(extra_validators)
        return accepted(self, self.check_seen) and valid


def _inputs(fields: Iterable[Field], row: str = "") -> Iterator[tuple[str, Field]]:
    """Yield the fields that people fill in, those in rows too, each with its label."""
    for field in fields:
        if isinstance(field, FieldList):
            for number, entry in enumerate(field, 1):
                yield from _inputs(entry.form, _("Row %(number)s", number=number) + ", ")
        elif not isinstance(field, HiddenField | FileField):
            yield f"{row}{field.label.text}", field


def _value(field: Field) -> str:
    """Return the same text for the same value, whether it was stored or typed."""
    if isinstance(field.data, list):
        return ",".join(sorted(map(str, field.data)))
    if isinstance(field.data, time):
        return field.data.isoformat("minutes")
    if field.data is None or field.data is False:
        return ""
    # Browsers send line ends as CR LF, whatever the page held.
    return str(field.data).replace("\r\n", "\n").strip()


def _fingerprint(name: str, value: str) -> str:
    return digest([name, value])[:12]


def _in_words(stored: Field, shown: Field) -> str:
    """Return a stored value as people read it; the field that is ``shown`` knows the names of the choices."""
    if isinstance(stored, BooleanField):
        return str(_("Yes") if stored.data else _("No"))
    if isinstance(shown, SelectField) and shown.choices:
        names = {str(option.data): str(option.label.text) for option in shown}
        keys = stored.data if isinstance(stored.data, list) else [_value(stored)]
        return ", ".join(names.get(str(key), str(key)) for key in keys)
    return _value(stored)


class PercentField(IntegerField):
    """A whole percentage, with or without its sign. Turkish writes that first."""

    widget = TextInput()

    def process_formdata(self, valuelist: list[Any]) -> None:
        super().process_formdata([text.strip().strip("%").strip() for text in valuelist])


class CheckboxList(SelectMultipleField):
    """Some of several, each with a box to tick."""

    widget = ListWidget(prefix_label=False)
    option_widget = CheckboxInput()

    def offer(self, names: Mapping[str, str | LazyString]) -> None:
        self.choices = [SelectChoice(key, name) for key, name in names.items()]


def text_value(field: Field) -> str:
    """What was typed into a text field, without spaces around it."""
    return str(field.data or "").strip()


def date_value(field: Field) -> date:
    day: date = field.data
    return day


def int_value(field: Field) -> int:
    number: int = field.data
    return number


def prefilled[F: FlaskForm](form_class: type[F], **values: Any) -> F:
    """Return the form as it was sent, or else with ``values`` (``obj=`` or by field) in it.

    WTForms alone would also put them in the place of fields that a POST leaves out.
    """
    form: F = form_class() if request.method == "POST" else _filled(form_class, values)
    return form


def _filled[F: FlaskForm](form_class: type[F], values: Mapping[str, Any]) -> F:
    """Return the form with ``values``; one given by field wins over an attribute of ``obj`` of the same name."""
    form: F = form_class(formdata=None, **values)
    for name in values:
        if "obj" in values and name in form:
            form[name].process(None, values[name])
    return form


def sent_or(data: Mapping[str, Any] | None) -> dict[str, Any]:
    """Return the arguments of a form that holds ``data`` whatever was sent; without any, what was sent."""
    return {"formdata": None, "data": data} if data else {}


def editing[E: EditForm](form_class: type[E], **stored: Any) -> E:
    """Return the form ``prefilled`` with what is ``stored``, and guarded against a second writer."""
    return prefilled(form_class, **stored).guard(_filled(form_class, stored))


class LinkedRefusal(str):
    """The reason of a refusal, which the summary of errors shows with a link to the way out."""

    __slots__ = ("href", "label")
    href: str
    label: str

    def __str__(self) -> str:
        """Keep the link where messages are turned into text."""
        return self


class Question(str):
    """What a form asks before it goes on. A page with nothing else to say does not call it a problem."""

    __slots__ = ()
    is_question = True

    def __str__(self) -> str:
        """Stay a question where messages are turned into text."""
        return self


def _with_link(refused: StepMissingError) -> LinkedRefusal:
    message = LinkedRefusal(refused)
    values: dict[str, Any] = dict(refused.link.values)
    message.href = url_for(refused.link.endpoint, **values)
    message.label = refused.label
    return message


def attempt[T](form: FlaskForm, act: Callable[[], T]) -> T | None:
    """Run ``act``; when a by-law or the input refuses, roll back, keep what was typed and show why on the form.

    Returns what ``act`` returned, or None after a refusal (``form.errors`` is then not empty, so ``page(form=form)``
    answers 422).
    """
    try:
        return act()
    except QuestionError as asked:
        messages: list[str] = [Question(fault) for fault in asked.faults]
    except InputError as refused:
        messages = refused.faults
    except StepMissingError as refused:
        messages = [_with_link(refused)]
    except RuleBrokenError as refused:
        messages = [str(refused)]
    release()
    form.form_errors = [*form.form_errors, *messages]
    return None


def accepted(form: FlaskForm, act: Callable[[], object]) -> bool:
    """Return whether ``act`` was done; otherwise ``form`` says why not, as after ``attempt``."""

    def act_and_confirm() -> bool:
        act()
        return True

    return bool(attempt(form, act_and_confirm))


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
        why = form.form_errors[0]
        if isinstance(why, LinkedRefusal):
            flash_message(why, kind="warn", href=why.href, href_text=str(why.label))
        else:
            flash_message(str(why), kind="warn")


def flash_message(
    text: str | LazyString, *, kind: str = "ok", href: str | None = None, href_text: str | None = None
) -> None:
    """Put one message at the top of the next page; it stays until dismissed. ``kind``: ok, info, warn, bad."""
    if kind == "ok" and is_own_mail_waiting():
        kind = "warn"
        text = _("%(done)s No email has been sent yet.", done=text)
    flash(dumps({"text": str(text), "href": href, "href_text": href_text and str(href_text)}), kind)


def countries() -> dict[str, str]:
    """Code -> name of every country, for a list to choose from."""
    return {"": _("Not known"), **country_names(str(get_locale()))}


def choices_to_pick(prompt: str | LazyString, options: Iterable[tuple[str, str]]) -> list[SelectChoice]:
    """Return the choices of a select in which none is chosen beforehand, unless there is only one."""
    choices = [SelectChoice(key, text) for key, text in options]
    if len(choices) == 1:
        return choices
    return [SelectChoice("", prompt), *choices]
