"""A list of members as `govern dues preview` reads it: strict with what it does not understand. Pure."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.days import order_in, read_day, rough_day
from govern.tables.headings import columns_by, understood_by
from govern.tables.sheet import Cell, Sheet, read_sheet
from govern.tariffs.payers import CONTINENTAL, POINTS, UNKNOWN, Payer, with_decimal_point
from govern.tariffs.places import slug
from govern.tariffs.reading import is_money
from govern.words import words_of

COLUMNS = words_of("roster")
DAYS = ("joined", "left", "founded")
understood = understood_by(COLUMNS)


def read_roster(content: bytes) -> tuple[list[Payer], tuple[str, ...]]:
    """Return the members in the order of the file, and what is left out. Refuse with every faulty row."""
    sheet = read_sheet(content, understood)
    names = [slug(heading) for heading in sheet.headers]
    if twice := sorted({name for name in names if names.count(name) > 1}):
        raise InputError([_("The column %(name)s appears twice.", name=repr(name)) for name in twice])
    columns = columns_by(sheet.headers, COLUMNS, {})
    if not {"code", "name"} & set(columns.values()):
        raise InputError(_('The file needs a "code" or "name" column.'))
    order = order_in(cells[place] for _row, cells in sheet.rows for place, name in columns.items() if name in DAYS)
    payers = list[Payer]()
    seen = dict[str, int]()
    faults = list[str]()
    for row, cells in sheet.rows:
        by_field = {columns.get(place, names[place]): cell for place, cell in enumerate(cells)}
        try:
            payers.append(_payer(by_field, order, row))
        except InputError as fault:
            faults += fault.faults
            continue
        first = seen.setdefault(payers[-1].code, row)
        if first != row:
            faults.append(
                _(
                    "Line %(row)s: %(code)s is already on line %(first)s.",
                    row=row,
                    code=payers[-1].code,
                    first=first,
                )
            )
    if faults or not payers:
        raise InputError(faults or _("The file contains no members."))
    for name in filter(is_money, names):
        payers = _with_plain_amounts(payers, name)
    return payers, _left_out(sheet)


def _with_plain_amounts(payers: list[Payer], name: str) -> list[Payer]:
    """Read 760.000 as thousands if another amount of its column, such as 10.000.000, shows that it is."""
    if not any(CONTINENTAL.fullmatch(payer.facts.get(name, "")) for payer in payers):
        return payers
    plain = []
    for payer in payers:
        facts = dict(payer.facts)
        if POINTS.fullmatch(facts[name]):
            facts[name] = with_decimal_point(facts[name])
        plain.append(replace(payer, facts=facts))
    return plain


def _left_out(sheet: Sheet) -> tuple[str, ...]:
    return tuple(
        _("Line %(row)s: %(text)s is left out: %(why)s.", row=row, text=repr(text), why=why)
        for row, text, why in sheet.left_out
    )


def _payer(by_field: Mapping[str, Cell], order: str, row: int) -> Payer:
    """Return the member of a row. Without a code, its name serves as one. Every unknown column is a fact about it."""
    texts = {name: str(cell) for name, cell in by_field.items()}
    code, name, category = (texts.get(field, "") for field in ("code", "name", "category"))
    if not code and not name:
        raise InputError(_("Line %(row)s: the member has no code or name.", row=row))
    joined, left, founded = (_day(by_field.get(field, ""), order, f"Line {row}, {field}") for field in DAYS)
    return Payer(
        code=code or name,
        name=name if code else "",
        category=(category,) if category else (),
        kind=texts.get("class", ""),
        joined_on=joined,
        left_on=left,
        founded_on=founded,
        facts={key: text for key, text in texts.items() if key not in COLUMNS},
    )


def _day(cell: Cell, order: str, where: str) -> date | None:
    """Return a day in any spelling, or None where it is unknown. A year or a month alone is its first day."""
    if isinstance(cell, date):
        return cell
    if cell.casefold() in UNKNOWN:
        return None
    try:
        return rough_day(cell) or read_day(cell, order)
    except InputError as fault:
        raise InputError(_("%(label)s: %(text)s", label=where, text=fault)) from None
