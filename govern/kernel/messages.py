"""Sentences with named values, written in English and shown in the reader's language. Pure.

Code that knows nothing of the web (rules, actions, files) imports ``gettext`` and ``ngettext`` from here and passes
values as they are: a day as a ``date``, an amount as ``Money``, several things as a list, a sentence as a ``Message``.
"""

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from gettext import NullTranslations
from typing import Any

from babel import Locale
from markupsafe import Markup, escape

from govern.kernel.conventions import Style, style_of
from govern.kernel.currency import Money
from govern.kernel.periods import Period
from govern.kernel.writing import Writer
lazy from govern.kernel.catalogues import SOURCE, catalogue


def written(pattern: str, values: Mapping[str, Any], writer: Writer) -> str:
    """``pattern`` with its values; without any, a percent sign in it is one."""
    if not values:
        return pattern
    return pattern % {name: writer.value(value) for name, value in values.items()}


class Message(str):
    """An English sentence that becomes the reader's when it is shown.

    Its own characters are the English ones: so it is compared, written to JSON and stored. ``str(message)``, and with
    it ``"%s"``, an f-string and a template, gives what the reader sees; outside an application, an English reader.
    ``"".join`` takes the characters: join ``map(str, messages)``.
    """

    __slots__ = ("context", "many", "one", "values")

    one: str
    many: str
    context: str
    values: dict[str, Any]

    def __new__(cls, one: str, many: str, values: dict[str, Any], context: str = "") -> Message:
        """``one`` and ``many``: the pattern, and that of the plural ("" without), chosen by the value ``num``."""
        is_plural = many and values["num"] != 1
        pattern = many if is_plural else one
        message = super().__new__(cls, written(pattern, values, ENGLISH))
        message.one = one
        message.many = many
        message.values = values
        message.context = context
        return message

    def __str__(self) -> str:
        return _show(self)

    def __format__(self, how: str) -> str:
        return format(_show(self), how)

    def __html__(self) -> Markup:
        return escape(_show(self))

    def __reduce__(self) -> tuple[type[Message], tuple[str, str, dict[str, Any], str]]:
        return Message, (self.one, self.many, self.values, self.context)


class _Source(Writer):
    """Writes what is stored: sentences inside sentences stay English, too."""

    __slots__ = ()

    @property
    def style(self) -> Style:
        """Ignore the country: stored sentences are compared and hashed."""
        return style_of(self.locale, "")

    def value(self, value: Any) -> str:
        return str.__str__(value) if isinstance(value, Message) else super().value(value)


ENGLISH = _Source(Locale("en"))


def gettext(text: str, /, **values: Any) -> Message:
    """``gettext("Choose a day after %(day)s.", day=due_on)``."""
    return Message(text, "", values)


def pgettext(context: str, text: str, /, **values: Any) -> Message:
    """A text that has several meanings: ``pgettext("task", "Open")``. Only translators see the context."""
    return Message(text, "", values, context)


def shown(value: Any) -> str:
    """A day, an amount or a list alone, as the reader of this moment sees it."""
    return str(Message("%(value)s", "", {"value": value}))


def ngettext(one: str, many: str, num: int, /, **values: Any) -> Message:
    """``ngettext("%(num)s member", "%(num)s members", 3)``."""
    return Message(one, many, {"num": num, **values})


def translate(message: Message, texts: NullTranslations, writer: Writer) -> str:
    """Return ``message`` in the words of the catalogue ``texts``, with its values as ``writer`` writes them."""
    if message.many:
        pattern = texts.ngettext(message.one, message.many, message.values["num"])
    elif message.context:
        pattern = texts.pgettext(message.context, message.one)
    else:
        pattern = texts.gettext(message.one)
    return written(pattern, message.values, writer)


_ENGLISH_READER = Writer(Locale("en"))


def in_english(message: Message) -> str:
    """Return what an English reader sees, as in a command's output. It may be worded better than what is stored."""
    return translate(message, catalogue(SOURCE), _ENGLISH_READER)


_show: Callable[[Message], str] = in_english


def shown_by(show: Callable[[Message], str]) -> None:
    """Let ``show`` write messages for readers: the web does, and knows who reads."""
    global _show  # noqa: PLW0603 - set once, while the application is built
    _show = show


def packed(value: Any) -> Any:
    """A message or one of its values as plain JSON data; days are dates, not instants."""
    if isinstance(value, Message):
        data = {"one": value.one, "many": value.many, "values": {key: packed(one) for key, one in value.values.items()}}
        return data | {"context": value.context} if value.context else data
    if isinstance(value, Decimal):
        return {"number": str(value)}
    if isinstance(value, Money):
        return {"minor": value.minor, "currency": value.currency}
    if isinstance(value, Period):
        return {"start": value.start.isoformat(), "end": value.end.isoformat()}
    if isinstance(value, date):
        return {"day": value.isoformat()}
    if isinstance(value, Sequence) and not isinstance(value, str):
        return [packed(one) for one in value]
    return value if isinstance(value, int) else str(value)


def unpacked(data: Any) -> Any:
    """What ``packed`` was given."""
    if isinstance(data, list):
        return [unpacked(one) for one in data]
    if not isinstance(data, dict):
        return data
    if "one" in data:
        values = {key: unpacked(one) for key, one in data["values"].items()}
        return Message(data["one"], data["many"], values, data.get("context", ""))
    if "number" in data:
        return Decimal(data["number"])
    if "start" in data:
        return Period(date.fromisoformat(data["start"]), date.fromisoformat(data["end"]))
    if "day" in data:
        return date.fromisoformat(data["day"])
    return Money(data["minor"], data["currency"])
