"""The question which encoding a table file has. Every import asks it before its columns, at the address of those."""

from collections.abc import Callable
from typing import Any

from flask import Response, request
from flask_babel import lazy_gettext as _l
from wtforms import RadioField
from wtforms.validators import InputRequired

from govern.tables.doubts import Doubt
from govern.web.base_form import FlaskForm
from govern.web.choices import SelectChoice
from govern.web.forms import accepted, text_value
from govern.web.pages import page

ENCODINGS = {
    "": _l("as in the file"),
    "utf-8": "UTF-8",
    "cp1252": _l("Western European"),
    "cp1250": _l("Central European"),
    "cp852": _l("Central European (DOS)"),
    "cp1257": _l("Baltic"),
    "cp1254": _l("Turkish"),
    "cp1253": _l("Greek"),
    "cp1251": _l("Cyrillic"),
    "cp1256": _l("Arabic"),
    "cp1255": _l("Hebrew"),
    "cp874": _l("Thai"),
    "cp949": _l("Korean"),
    "cp932": _l("Japanese"),
    "gb18030": _l("Simplified Chinese"),
    "cp950": _l("Traditional Chinese"),
}


class EncodingForm(FlaskForm):
    encoding = RadioField(_l("Which of these is written correctly?"), [InputRequired(_l("Choose an answer."))])


def answers_encoding() -> bool:
    """Tell whether this request answers the question, and not the page of the columns."""
    return request.form.get("step") == "encoding"


def encoding_page(doubt: Doubt, sent: FlaskForm, **shown: Any) -> Response:
    """Show how the file reads in each encoding. ``shown``: what layouts/encoding.html asks for.

    ``sent``: the form of the columns' address, which holds the reason where an answer was refused.
    """
    form = EncodingForm() if answers_encoding() else EncodingForm(formdata=None)
    readings = (*doubt.likely, *doubt.others)
    form.encoding.choices = [SelectChoice(reading.encoding, reading.sample) for reading in readings]
    if answers_encoding():
        form.validate()
    form.form_errors = list(sent.form_errors)
    return page("layouts/encoding.html", form=form, likely=len(doubt.likely), names=ENCODINGS, **shown)


def save_chosen_encoding(form: FlaskForm, keep: Callable[[str], object]) -> bool:
    """Return whether an encoding was chosen and is kept now; otherwise ``form`` or the question says why not."""
    answer = EncodingForm()
    answer.encoding.choices = [SelectChoice(name, name) for name in ENCODINGS]
    return answer.validate() and accepted(form, lambda: keep(text_value(answer.encoding)))
