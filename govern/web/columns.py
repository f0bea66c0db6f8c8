"""The page on which a person says what the columns of a table hold; members, payments, balances and banks share it."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from flask import Response, request
from flask_babel import lazy_gettext as _l

from govern.bankfiles.cells import decimal_of, figure_of
from govern.kernel.errors import InputError
from govern.tables.days import WHICH_ORDER, order_in
from govern.tables.sheet import Sheet
from govern.web.base_form import FlaskForm
from govern.web.forms import accepted
from govern.web.pages import page

DAYS = frozenset({"date", "value_date", "due_on", "joined_on", "left_on"})
AMOUNTS = frozenset({"amount", "debit", "credit", "balance", "units"})
"""Fields whose cells tell how days and numbers are written."""
ORDERS = {"": _l("detect automatically"), "dmy": _l("day first: 31/12/2026"), "mdy": _l("month first: 12/31/2026")}
DECIMALS = {"": _l("detect automatically"), ",": _l("comma: 1.234,50"), ".": _l("point: 1,234.50")}
ENCODINGS = {
    "": _l("detect automatically"),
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
ROWS_SHOWN = 3
LONGEST_NAME = 80


def columns_page(
    form: FlaskForm, sheet: Sheet, taken: Mapping[int, str], given: Mapping[str, Any], **shown: Any
) -> Response:
    """The page for a table whose columns are ``taken`` for fields now, with all that is decided preset.

    ``shown``: what layouts/columns.html asks for. ``given``: the map so far.
    """
    days = [cells[place] for _row, cells in sheet.rows for place, name in taken.items() if name in DAYS]
    figures = [str(cells[place]) for _row, cells in sheet.rows for place, name in taken.items() if name in AMOUNTS]
    choices = [
        (_l("Order of day and month"), "date_order", ORDERS, given.get("date_order") or order_in(days)),
        (_l("Decimal separator"), "decimal", DECIMALS, given.get("decimal") or _decimal_in(figures)),
        *shown.pop("choices", ()),
    ]
    if shown.get("keeps") or shown.get("has_file"):  # the file is here as it came
        choices.append((_l("Character encoding"), "encoding", ENCODINGS, given.get("encoding", "")))
    return page(
        "layouts/columns.html",
        form=form,
        names=_names(sheet.headers),
        rows=sheet.rows[:ROWS_SHOWN],
        taken=taken,
        choices=choices,
        asks_order=list(shown.get("unclear") or ()) == [WHICH_ORDER],
        **shown,
    )


def _decimal_in(texts: Iterable[str]) -> str:
    """Return the decimal sign that the amounts show; "" where they show none or contradict each other."""
    numbers = []
    for text in texts:
        figure = figure_of(text)
        if figure and ("," in figure.body or "." in figure.body):
            numbers.append(figure.body)
    if not numbers:
        return ""
    try:
        return decimal_of(numbers, "")
    except InputError:
        return ""


def _names(headers: Sequence[str]) -> list[str]:
    """Return what each column is called in the map: its heading, or its number where an earlier one has the same."""
    names = []
    for position, heading in enumerate(headers):
        is_repeated = heading in headers[:position]
        names.append(f"column {position + 1}" if is_repeated else heading)
    return names


def read_chosen_columns() -> tuple[dict[str, str], str]:
    """The map that was chosen on the page, heading -> field with "" for what is left out, and the name to keep it."""
    given = dict(zip(request.form.getlist("heading"), request.form.getlist("field"), strict=False))
    settings = {name: request.form.get(name, "") for name in ("date_order", "decimal")}
    said = {setting: value for setting, value in settings.items() if value}
    return given | said, request.form.get("name", "")[:LONGEST_NAME]


def save_chosen_columns(
    form: FlaskForm,
    keep: Callable[[dict[str, str], str], object],
    headers: Callable[[Mapping[str, str]], Sequence[str]],
) -> bool:
    """Whether the map that was chosen on the page is kept now; ``keep`` takes it, and the name for the next files.

    ``headers``: the headings of the file under a map; in another encoding they are others than the page showed.
    """

    def act() -> None:
        given, name = read_chosen_columns()
        encoding = request.form.get("encoding")
        if encoding in ENCODINGS:
            written = {"encoding": encoding} if encoding else {}
            anew = dict(zip(request.form.getlist("heading"), _names(headers(written)), strict=False))
            given = {anew.get(heading, heading): said for heading, said in given.items()} | written
        keep(given, name)

    return form.validate_on_submit() and accepted(form, act)
