"""What the cells of a member file mean, and what becomes of the register by them. Pure."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.people.members.rules import FIRST_YEAR, LAST_YEAR, MOST_UNITS
from govern.people.members.rules.persons import (
    EMAIL,
    PERSON_FIELDS,
    Person,
    Said,
    everybody,
    mailboxes,
    not_known,
    people_in,
)
from govern.tables.days import order_in, read_day, rough_day
from govern.tables.headings import key_of, said_columns, understood_by, words_of
from govern.tables.sheet import Cell, Sheet
from govern.tariffs.payers import ungrouped

# --- What the headings and the cells of a member file mean. Pure.
#
# Nothing is guessed: what cannot be read with certainty is refused with its field and why. An empty cell says nothing.

LONGEST = 300
COUNTED = words_of("counted")
"""What the headings of counts count, in the singular; any other heading names it itself."""
HEADINGS = words_of("members") | {"units": frozenset[str]().union(*COUNTED.values())}
UNKNOWN = frozenset(
    {"unknown", "not known", "not available", "not reported", "n/a", "na", "nan", "null", "none", "-", "?"}
)
"""What files write where a figure is not known; so do -99, -999 and longer rows of nines. It never becomes a 0."""
YES, NO = frozenset({"yes", "y", "true", "1", "x"}), frozenset({"no", "n", "false", "0", "-"})
FLAGS = ("public_body", "start_up", "needs_mandate")
COUNTS = "counts"
"""Beside the figure of a row: what it counts, where the cell says so."""
LEFT = "left_on"
"""The day a former member left: taken for who is new in the register, so that its history is complete."""
JOINED = "joined_on"
DAYS = (JOINED, LEFT)
FORMER, COMING = (words_of("members_cells")[name] for name in ("former", "coming"))
"""What files say in a column of the status of who is no member any more, or not yet."""
EARLIEST = 1850
"""The year of the oldest membership that can be meant."""
MEMBER_FIELDS = ("name", "joined_on", "website", "email", "address", "country", *FLAGS)


@dataclass(frozen=True, slots=True)
class Columns:
    """Field -> index of its column; headings that say nothing to us are left out of the import.

    ``people``: (field, index) of every column about people, of which there may be several of one kind.
    """

    index: Mapping[str, int]
    ignored: tuple[str, ...]
    people: tuple[tuple[str, int], ...] = ()


understood = understood_by(HEADINGS)


def recognise(headers: Sequence[str], given: Mapping[str, str]) -> Columns:
    """Which column holds which field: by its heading, or as ``given`` says (field -> heading, or heading -> field)."""
    said = said_columns(headers, HEADINGS, given)
    index: dict[str, int] = {}
    people: list[tuple[str, int]] = []
    ignored: list[str] = []
    faults: list[str] = []
    for place, heading in enumerate(headers):
        name = said[place] if place in said else _meaning(heading, taken=set(said.values()))
        if not name:
            ignored.append(heading)
        elif name in PERSON_FIELDS:
            people.append((name, place))
            index.setdefault(name, place)
        elif name in index:
            faults.append(
                _(
                    'The columns "%(first)s" and "%(second)s" both mean %(field)s. Choose one.',
                    first=headers[index[name]],
                    second=heading,
                    field=name,
                )
            )
        else:
            index[name] = place
    if "name" not in index:
        faults.append(_('No column holds the name. Give it the heading "name", or choose the column.'))
    if faults:
        raise InputError(faults)
    return Columns(index, tuple(ignored), tuple(people))


def without_running_numbers(columns: Columns, sheet: Sheet) -> Columns:
    """``columns`` without a code that only counts the rows: in next year's list it would stand beside other names."""
    place = columns.index.get("code")
    if place is None or key_of(sheet.headers[place]) not in {"no", "number"}:
        return columns
    said = [str(cells[place]).rstrip(".") for _row, cells in sheet.rows if cells[place] != ""]
    if not all(text in ("1", str(number + 1)) for number, text in _after(said)):
        return columns
    index = {name: at for name, at in columns.index.items() if name != "code"}
    return replace(columns, index=index, ignored=(*columns.ignored, sheet.headers[place]))


def _after(said: Sequence[str]) -> Iterator[tuple[int, str]]:
    """Each text with the number before it, 0 at first: a list may count anew in every group."""
    before = 0
    for text in said:
        yield before, text
        before = int(text) if text.isdecimal() else 0


def counted_in(heading: str) -> str:
    """What a column of counts counts, as categories of members name it; "" when its heading does not say."""
    named = next((name for name, words in COUNTED.items() if key_of(heading) in words), key_of(heading))
    return "" if named == "units" else named


def columns_of(sheet: Sheet, given: Mapping[str, str]) -> dict[int, str]:
    """Column -> field as an import takes them, as far as can be told, for a person to correct; nothing is refused."""
    said = said_columns(sheet.headers, HEADINGS, given)
    found = dict(said)
    for place, heading in enumerate(sheet.headers):
        name = _meaning(heading, taken={*said.values(), *(set(found.values()) - PERSON_FIELDS)})
        if name is not None and place not in found:
            found[place] = name
    if "code" in {*given, *given.values()}:
        return found
    index = without_running_numbers(Columns({name: place for place, name in found.items()}, ()), sheet).index
    return {place: name for place, name in found.items() if name in index}


def _meaning(heading: str, taken: set[str]) -> str | None:
    key = key_of(heading)
    numbered = re.sub(r"^\d |(?<=\D) ?\d$", "", key)  # "Contact 2" is one more contact
    return next(
        (
            name
            for name, words in HEADINGS.items()
            if name not in taken and (key in words or (name in PERSON_FIELDS and numbered in words))
        ),
        None,
    )


def understand(
    cells: Mapping[str, Cell], order: str = "", decimal: str = ""
) -> tuple[dict[str, Any], list[tuple[str, str]]]:
    """Typed values of the cells that say something, and what could not be read as (field, why).

    ``order``: which comes first in the days of the file, see ``read_day``; ``decimal``: its decimal mark, if
    somebody said it.
    """
    values: dict[str, Any] = {}
    faults = []
    for name, cell in cells.items():
        if cell == "" or _says_nothing(name, cell):
            continue
        unit = _unit_in(cell) if name == "units" else ""
        if unit not in {"", "units"}:
            values[COUNTS] = unit
        try:
            values[name] = _read(name, re.sub(r"\s*[^\W\d]+$", "", str(cell)) if unit else cell, order, decimal)
        except InputError as fault:
            faults.append((name, str(fault)))
    return values, faults


def _unit_in(cell: Cell) -> str:
    """What a cell such as "80 rooms" counts, as categories of members name it; "" where it says none."""
    word = re.fullmatch(r".*\d\s*([^\W\d]+)", str(cell))
    return next((name for name, words in COUNTED.items() if word and key_of(word[1]) in {*words, name}), "")


def _says_nothing(name: str, cell: Cell) -> bool:
    """A word for unknown in a column of facts; "NA" is a country, "-" is a no, and names may be any word."""
    if name in {"name", "code", "category", "status"} or (name == "country" and cell == "NA"):
        return False
    return is_unknown(cell) and not (name in FLAGS and str(cell).casefold() in NO)


def is_unknown(cell: Cell) -> bool:
    """Whether a figure is said to be unknown: a word for it, or the -999 of statistical files."""
    text = str(cell).strip().casefold()
    return text in UNKNOWN or re.fullmatch(r"-9{2,}(\.0+)?", text) is not None


def _read(name: str, cell: Cell, order: str, decimal: str) -> Any:
    if name in DAYS:
        rough = rough_day(cell) if name == JOINED else None
        return cell if isinstance(cell, date) else rough or read_day(cell, order)
    text = cell.isoformat() if isinstance(cell, date) else cell
    if name in FLAGS:
        return _read_flag(text)
    if name in {"units", "year"}:
        if decimal:
            whole, _, rest = text.replace("," if decimal == "." else ".", "").partition(decimal)
            text = f"{whole}.{rest}" if rest.strip("0") else whole
        return _read_count(text, *((FIRST_YEAR, LAST_YEAR) if name == "year" else (0, MOST_UNITS)))
    if len(text) > LONGEST:
        raise InputError(_("longer than %(longest)s characters", longest=LONGEST))
    return text


def _read_flag(text: str) -> bool:
    word = text.casefold()
    if word not in YES | NO:
        raise InputError(_('"%(text)s" is neither yes nor no', text=text))
    return word in YES


def _read_count(text: str, least: int, most: int) -> int:
    if re.fullmatch(r"[1-9]\d{0,2}\.000", text):
        raise InputError(_('"%(text)s" has two meanings. Write the number without a point', text=text))
    text = re.sub(r"(?<=\d)\.0+$", "", text)
    digits = re.sub(r"\D", "", text) if re.fullmatch(r"\d{1,3}([,.]\d{3})*", text) else ungrouped(text)
    if not digits.isascii() or not digits.isdigit() or not least <= int(digits) <= most:
        raise InputError(
            _('"%(text)s" is not a whole number from %(least)s to %(most)s', text=text, least=least, most=most)
        )
    return int(digits)


# --- From understood rows to what becomes of the register: what is created, changed, unchanged, refused.

SOME_RENAMED = 4
"""So many may change their names at once; more than half of a list never do."""
NO_CATEGORY = _("Without category")
"""Where new members of a file go that has no column for it; like every new category it has no college."""


@dataclass(frozen=True, slots=True)
class Refused:
    """A row that cannot be taken: which field, and why."""

    row: int
    field: str
    why: str


@dataclass(frozen=True, slots=True)
class Known:
    """A member as the register has it. ``values``: the fields of ``MEMBER_FIELDS``; ``units``: by year.

    ``people``: who acts or acted for it, and whom earlier lists named.
    """

    id: int
    code: str
    category: str
    values: Mapping[str, Any]
    units: Mapping[int, int]
    people: Sequence[Person] = ()


@dataclass(frozen=True, slots=True)
class Change:
    """A member to be created (``member_id`` None) or changed; ``category`` is a code, None to leave it."""

    row: int
    member_id: int | None
    code: str
    category: str | None
    values: Mapping[str, Any]
    units: tuple[int, int] | None
    people: tuple[Person, ...] = ()


@dataclass(slots=True)
class Plan:
    """What an import will do; nothing is written yet."""

    created: list[Change] = field(default_factory=list)
    changed: list[Change] = field(default_factory=list)
    unchanged: int = 0
    refused: list[Refused] = field(default_factory=list)
    warned: list[Refused] = field(default_factory=list)
    new_categories: dict[str, str] = field(default_factory=dict)
    counting: dict[str, str] = field(default_factory=dict)
    """Code of a category with figures in the file -> what they count."""
    ignored_columns: tuple[str, ...] = ()

    def report(self) -> dict[str, Any]:
        """What ``govern import members --json`` prints; programs read it, so its keys stay."""
        return {
            "created": len(self.created),
            "changed": len(self.changed),
            "unchanged": self.unchanged,
            "refused": [{"row": r.row, "field": r.field, "why": r.why} for r in self.refused],
            "new_categories": sorted(self.new_categories.values()),
            "ignored_columns": list(self.ignored_columns),
        } | self._more()

    @property
    def people(self) -> int:
        return sum(bool(one.name) for change in (*self.created, *self.changed) for one in change.people)

    def _more(self) -> dict[str, Any]:
        """People, and rows that are taken although something in them stays unknown; left out where there is none."""
        warned = [{"row": w.row, "field": w.field, "why": w.why} for w in self.warned]
        return ({"people": self.people} if self.people else {}) | ({"warnings": warned} if warned else {})


def plan_import(
    sheet: Sheet,
    given: Mapping[str, Any],
    *,
    members: Sequence[Known],
    categories: Mapping[str, str],
    today: date,
) -> Plan:
    """What importing ``sheet`` does to the register; declared units without a year are for that of ``today``.

    ``categories``: name by code.
    """
    columns = recognise(sheet.headers, given)
    if "code" not in {*given, *given.values()}:
        columns = without_running_numbers(columns, sheet)
    plan = Plan(ignored_columns=columns.ignored)
    planner = _Planner(plan, members, categories, today)
    if "category" not in columns.index:
        planner.spare = NO_CATEGORY
    if "units" in columns.index:
        planner.counted = counted_in(sheet.headers[columns.index["units"]])
    days = [columns.index[name] for name in DAYS if name in columns.index]
    order = given.get("date_order") or order_in(cells[place] for _number, cells in sheet.rows for place in days)
    plan.warned += [
        Refused(each.row, "name", _("'%(text)s' is left out: %(why)s", text=each.text, why=each.why))
        for each in sheet.left_out
    ]
    for number, cells, about in _by_member(sheet, columns):
        own = {name: cells[place] for name, place in columns.index.items() if name not in PERSON_FIELDS}
        values, faults = understand(own, order, given.get("decimal", ""))
        if faults:
            plan.refused.extend(Refused(number, name, why) for name, why in faults)
            continue
        planner.take(number, values, about)
        if JOINED in values and rough_day(cells[columns.index[JOINED]]):
            told = {"value": cells[columns.index[JOINED]], "value2": values[JOINED]}
            plan.warned.append(Refused(number, JOINED, _("'%(value)s' names no day; %(value2)s is taken", **told)))
        if "units" in columns.index and "units" not in values:
            said = cells[columns.index["units"]]
            plan.warned.append(Refused(number, "units", _unknown(str(said))))
    planner.stop_renaming()
    return plan


def _by_member(sheet: Sheet, columns: Columns) -> Iterator[tuple[int, Sequence[Cell], list[Said]]]:
    """Each row with what is said of people; one that only names somebody else of a member is part of that member's.

    It repeats the member, as address books do, or leaves it empty below, as merged cells are.
    """
    facts = [place for name, place in columns.index.items() if name not in PERSON_FIELDS]
    names = [columns.index[name] for name in ("name", "code") if name in columns.index]
    found: dict[int, list[Said]] = {}
    firsts: dict[tuple[str, ...], int] = {}
    above = 0
    for number, cells in sheet.rows:
        said = tuple((name, "" if is_unknown(cells[place]) else str(cells[place])) for name, place in columns.people)
        same = tuple(str(cells[place]) for place in facts)
        first = number
        if people_in(said) and (not any(same) or any(cells[place] != "" for place in names)):
            first = firsts.setdefault(same, number) if any(same) else above
        if first not in found or said in found[first]:  # the same row again is refused, not left out
            first = number
        found.setdefault(first, []).append(said)
        above = first
    return ((number, cells, found[number]) for number, cells in sheet.rows if number in found)


def _unknown(said: str) -> str:
    told = _("'%(said)s' says that the figure is not known", said=said) if said else _("no figure is given")
    return _("%(told)s; it stays unknown, so dues cannot be computed until somebody declares it", told=told)


class _Planner:
    """Compares rows with the register, one after the other."""

    def __init__(self, plan: Plan, members: Sequence[Known], categories: Mapping[str, str], today: date) -> None:
        self.plan, self.today = plan, today
        self.by_code = {key_of(member.code): member for member in members}
        self.by_name: dict[str, list[Known]] = {}
        for member in members:
            self.by_name.setdefault(key_of(member.values["name"]), []).append(member)
        self.categories = {key_of(word): code for code, name in categories.items() for word in (name, code)}
        self.category_codes = set(categories)
        self.seen: dict[str, int] = {}
        self.names: dict[str, int] = {}
        self.spare = self.counted = ""
        self.clashes = False
        self.renamed: dict[int, str] = {}
        """Row -> the name that a known code would lose."""
        self.last, self.width = last_code(member.code for member in members)

    def take(self, row: int, values: dict[str, Any], about: Sequence[Said]) -> None:
        """Plan one understood row; ``about``: what it, and those that repeat its member, say of people."""
        self._reach(row, values, about)
        fault = self._fault(values) or self._status(values)
        known, doubt = (None, None) if fault else self._known(values)
        fault = fault or doubt or self._left(values, known)
        if fault is None and known is None and self.spare:
            values = {"category": self.spare} | values
        if fault is None and known is None and "category" not in values:
            fault = ("category", _("a new member needs a category"))
        if fault is not None:
            self.plan.refused.append(Refused(row, *fault))
            return
        for key in _keys(values):
            self.seen[key] = row
        self._namesake(row, values)
        people = () if LEFT in values else not_known(everybody(about), known.people if known else ())
        for one in people:
            if one.role is not None and not one.email:
                why = _("%(name)s has no e-mail address; type it when you invite", name=one.name)
                self.plan.warned.append(Refused(row, EMAIL, why))
        if known is None:
            self._create(row, values, people)
        else:
            self._change(row, values, people, known)

    def _reach(self, row: int, values: dict[str, Any], about: Sequence[Said]) -> None:
        """The member's own addresses, without the names and signs around them."""
        said = [one for each in about for name, text in each if name == EMAIL for one in mailboxes(text)]
        if addresses := [address for _whose, address in said if address]:
            values[EMAIL] = ", ".join(addresses if len(about) == 1 else addresses[:1])
        for text in (whose for whose, address in said if not address):
            self.plan.warned.append(
                Refused(row, EMAIL, _("'%(text)s' is no e-mail address; it is left out", text=text))
            )

    def _fault(self, values: dict[str, Any]) -> tuple[str, str] | None:
        if "name" not in values and "code" not in values:
            return "name", _("no name")
        earlier = [(key, self.seen[key]) for key in _keys(values)[:1] if key in self.seen]
        if earlier:
            key, first = earlier[0]
            name = key.split(":", 1)[0]
            return name, _("'%(value)s' stands in row %(first)s already", value=values[name], first=first)
        day = values.get(JOINED)
        if day is not None and not EARLIEST <= day.year <= self.today.year + 1:
            return JOINED, _("nobody joined in the year %(year)s. Check the day in the file", year=day.year)
        return None

    def _status(self, values: dict[str, Any]) -> tuple[str, str] | None:
        """Who is said to be no member any more comes in with the day it left, or not at all."""
        said = values.pop("status", "")
        if key_of(said) in COMING:
            return "status", _(
                "'%(said)s': no member yet. Leave this row out, and enter it under Applications", said=said
            )
        if key_of(said) not in FORMER or LEFT in values:
            return None
        return "status", _(
            "'%(said)s': no member any more. Add a column with the day it left, or leave this row out", said=said
        )

    def _left(self, values: dict[str, Any], known: Known | None) -> tuple[str, str] | None:
        """Who has left before is taken as it left; that a present member leaves needs a reason, and a person."""
        day = values.get(LEFT)
        if day is None or (known is not None and known.values[LEFT] == day):
            return None
        if known is not None:
            return LEFT, _("%(code)s is a member; record on its page that it left, with the reason", code=known.code)
        if day > self.today:
            return LEFT, _("%(day)s has not come yet; record on the member's page that it leaves then", day=day)
        return (LEFT, _("it left before it joined")) if day < values.get(JOINED, day) else None

    def _namesake(self, row: int, values: dict[str, Any]) -> None:
        """Two organisations may bear one name where each has its own code: said, not refused."""
        if "code" not in values or "name" not in values:
            return
        first = self.names.setdefault(key_of(values["name"]), row)
        if first != row:
            why = _(
                "'%(value)s' stands in row %(first)s too, under another code; they are two members",
                value=values["name"],
                first=first,
            )
            self.plan.warned.append(Refused(row, "name", why))

    def _known(self, values: dict[str, Any]) -> tuple[Known | None, tuple[str, str] | None]:
        same_name = self.by_name.get(key_of(values.get("name", "")), [])
        if "code" in values:
            found = self.by_code.get(key_of(values["code"]))
            if found is not None and same_name and found not in same_name:
                told = _(
                    "%(code)s is '%(value)s' here, and '%(value2)s' is %(code2)s",
                    code=found.code,
                    value=found.values["name"],
                    value2=values["name"],
                    code2=same_name[0].code,
                )
                self.clashes = True
                return None, ("code", _("%(told)s. Leave the codes out, or correct them", told=told))
            if found is None and same_name:
                return None, (
                    "code",
                    _("'%(value)s' is in the register as %(code)s", value=values["name"], code=same_name[0].code),
                )
            if found is None and "name" not in values:
                return None, (
                    "name",
                    _("nobody has the code '%(value)s', and a new member needs a name", value=values["code"]),
                )
            return found, None
        if len(same_name) > 1:
            codes = ", ".join(member.code for member in same_name)
            return None, (
                "name",
                _("several members have this name (%(codes)s); add a column with the code", codes=codes),
            )
        return (same_name[0] if same_name else None), None

    def stop_renaming(self) -> None:
        """Refuse to give known codes other members' names, as a list numbered anew each year would."""
        renamed = [each for each in self.plan.changed if each.row in self.renamed]
        strangers = sum(not _alike(each.values["name"], self.renamed[each.row]) for each in renamed)
        if not self.clashes and strangers * 2 <= max(len(self.plan.changed) + self.plan.unchanged, SOME_RENAMED):
            return
        for change in renamed:
            self.plan.changed.remove(change)
            why = _(
                "%(code)s is '%(value)s' here. Leave the codes out, or correct them",
                code=change.code,
                value=self.renamed[change.row],
            )
            self.plan.refused.append(Refused(change.row, "code", why))

    def _create(self, row: int, values: dict[str, Any], people: tuple[Person, ...]) -> None:
        code = values.get("code")
        if code is None:
            self.last += 1
            code = f"M{self.last:0{self.width}}"
        kept = {name: values[name] for name in (*MEMBER_FIELDS, LEFT) if name in values}
        category = self._category(values["category"])
        if "units" in values:
            counting = self.plan.counting
            counting[category] = values.get(COUNTS) or counting.get(category) or self.counted
        self.plan.created.append(Change(row, None, code, category, kept, self._units(values), people))

    def _change(self, row: int, values: dict[str, Any], people: tuple[Person, ...], known: Known) -> None:
        kept = {n: values[n] for n in MEMBER_FIELDS if n in values and values[n] != known.values[n]}
        category = self._category(values["category"]) if "category" in values else known.category
        units = self._units(values)
        if units is not None and known.units.get(units[0]) == units[1]:
            units = None
        if not kept and category == known.category and units is None and not people:
            self.plan.unchanged += 1
            return
        if "code" in values and "name" in kept:
            self.renamed[row] = known.values["name"]
        moved = category if category != known.category else None
        self.plan.changed.append(Change(row, known.id, known.code, moved, kept, units, people))

    def _units(self, values: dict[str, Any]) -> tuple[int, int] | None:
        return (values.get("year", self.today.year), values["units"]) if "units" in values else None

    def _category(self, word: str) -> str:
        found = self.categories.get(key_of(word))
        if found is None:
            found = _free_code(word, self.category_codes)
            self.category_codes.add(found)
            self.categories[key_of(word)] = found
            self.plan.new_categories[found] = word
        return found


def _keys(values: Mapping[str, Any]) -> list[str]:
    """What a later row is known by: the code first, which alone must not stand twice, or else the name."""
    return [f"{name}:{key_of(values[name])}" for name in ("code", "name") if name in values]


def _alike(name: str, other: str) -> bool:
    """Whether two names have a word in common: one may be the other, corrected."""
    return not set(key_of(name).split()).isdisjoint(key_of(other).split())


def _free_code(word: str, taken: set[str]) -> str:
    plain = fold(word).encode("ascii", "ignore").decode()
    base = "-".join(re.findall(r"[A-Z0-9]+", plain.upper()))[:36] or "CATEGORY"
    return next(code for code in (base, *(f"{base}-{n}" for n in range(2, len(taken) + 3))) if code not in taken)


def last_code(codes: Iterable[str]) -> tuple[int, int]:
    """The highest number of codes like M024 and how many digits they have; new codes go on from there."""
    numbers = [match[1] for code in codes if (match := re.fullmatch(r"M(\d+)", code))]
    return (max(map(int, numbers)), max(map(len, numbers))) if numbers else (0, 3)
