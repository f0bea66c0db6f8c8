"""Show the messages of business code in the reader's language."""

from flask import Flask, has_app_context
from flask_babel import get_translations

from govern.kernel.messages import Message, shown_by, written
from govern.web import formats


def _show(message: Message) -> str:
    if not has_app_context():
        return str.__str__(message)
    known = get_translations()
    if message.many:
        pattern = known.ungettext(message.one, message.many, message.values["num"])
    else:
        pattern = known.ugettext(message.one)
    return written(pattern, message.values, formats.current())


def init_app(_app: Flask) -> None:
    shown_by(_show)
