"""Compare the rows of a member file with the register: what is created, changed, left alone or refused."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from govern.kernel.emails import is_email
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.people.members.rules.addresses import PostalAddress
from govern.people.members.rules.duplicates import Likeness, Lookalikes
from govern.people.members.rules.import_cells import DAYS, FLAGS, JOINED, LEFT, understand
from govern.people.members.rules.import_columns import (
    MANY,
    NOTES,
    Columns,
    names_code_column,
    recognise,
    with_turnover,
    without_running_numbers,
)
from govern.people.members.rules.import_counts import (
    Figure,
    NewFigure,
    commonest_label,
    is_other_count,
    is_same_count,
    list_count_columns,
    read_figures,
)
from govern.people.members.rules.import_fees import names_fee, read_fees
from govern.people.members.rules.import_notes import LONGEST_NOTES, add_notes, read_notes
from govern.people.members.rules.import_rows import group_rows, read_people_cells
from govern.people.members.rules.import_turnover import Amounts
from govern.people.members.rules.persons import (
    EMAIL,
    Mailbox,
    Person,
    PersonCells,
    known_at_other_address,
    list_faulty_addresses,
    mailboxes,
    new_people,
    people_in_rows,
    with_delegate,
)
from govern.tables.days import needs_order, order_in, rough_day
from govern.tables.headings import key_of
from govern.tables.sheet import Cell, Sheet
from govern.tariffs.reading import is_money
from govern.words import words_of

FORMER = words_of("members_cells")["former"]
"""What a column of statuses says of an organisation that is no longer a member."""

COMING = words_of("members_cells")["coming"]
"""What it says of one that is not a member yet."""
LIMITED = words_of("members_cells")["limited"]
"""What it says of a member without all rights. Only a decision with its day and reason gives such a status."""
EXCLUDED = words_of("members_cells")["excluded"]
"""What it says of one that had to leave. That status, too, needs its decision."""
EARLIEST = 1850
"""The year of the oldest membership that can be meant."""
PLACE_FIELDS = ("address", "street", "postcode", "town")
TEXT_FIELDS = ("website", "email", *PLACE_FIELDS, "country", "tax_number", "tax_exemption", "buyer_reference")
MEMBER_FIELDS = ("name", "joined_on", *TEXT_FIELDS, *FLAGS, NOTES)
DECISIVE = frozenset({"name", "code", "category", "status", LEFT})
"""The fields that say who a row means, and whether it is a member. A bad cell in any other is only left out."""
FIGURES = "figures"
"""Among the values of a row: what it has in the columns of counts."""
LISTED_NOTES = "listed_notes"
"""Among the values of a row: what it has in the columns of notes, before that is added to the stored ones."""
SOME_RENAMED = 4
"""A list counts as at least this long when its renamings are judged, so that a short one may rename two members."""
NO_CATEGORY = _("Without category")
"""The category of new members when the file has no column for it. Like every new category it has no college."""


@dataclass(frozen=True, slots=True)
class RowFault:
    """What is wrong with one field of a row: the reason of a refusal, or a warning.

    A warning that ``is_left_out`` tells of something in the file that will not be stored.
    """

    row: int
    field: str
    why: str
    is_left_out: bool = False

    def as_json(self) -> dict[str, Any]:
        return {"row": self.row, "field": self.field, "why": self.why}


@dataclass(frozen=True, slots=True)
class KnownMember:
    """A member as the register has it, for comparison with a row.

    ``category``: its code. ``values``: the fields of ``MEMBER_FIELDS`` and the day it left. ``units``: by year.
    ``people``: everybody who acts or acted for it, and those whom earlier lists named. ``declared``: by (year, key).
    """

    id: int
    code: str
    category: str
    values: Mapping[str, Any]
    units: Mapping[int, int]
    people: Sequence[Person] = ()
    is_mistaken: bool = False
    declared: Mapping[tuple[int, str], str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class MemberChange:
    """A member to be created (``member_id`` is None) or changed.

    ``category``: a code, or None to leave it as it is.
    """

    row: int
    member_id: int | None
    code: str
    category: str | None
    values: Mapping[str, Any]
    figures: tuple[NewFigure, ...]
    people: tuple[Person, ...] = ()

    @property
    def units(self) -> tuple[int, int] | None:
        """The year and the figure that the register keeps."""
        return next(((figure.year, figure.value) for figure in self.figures if figure.is_own), None)


@dataclass(slots=True)
class Plan:
    """What an import will do; nothing is written yet."""

    created: list[MemberChange] = field(default_factory=list)
    changed: list[MemberChange] = field(default_factory=list)
    unchanged: int = 0
    refused: list[RowFault] = field(default_factory=list)
    warned: list[RowFault] = field(default_factory=list)
    new_categories: dict[str, str] = field(default_factory=dict)
    counting: dict[str, str] = field(default_factory=dict)
    """Code of a category that counts nothing yet -> the label of what it will count."""
    ignored_columns: tuple[str, ...] = ()
    duplicates: dict[int, Likeness] = field(default_factory=dict)
    """Row of a member to be created -> the member, or the earlier row, that it is likely to repeat."""
    left_out: list[RowFault] = field(default_factory=list)
    """The rows that somebody has confirmed to be duplicates."""
    names: dict[int, str] = field(default_factory=dict)
    """Row -> the name of its member, or else its code."""
    needs_date_order: bool = False
    fees: dict[str, str] = field(default_factory=dict)
    """Code of a category -> the annual fee that the file gives all its new members."""

    @property
    def unused_columns(self) -> list[str]:
        """The columns that fill neither a member's record nor the first fee scale."""
        return [heading for heading in self.ignored_columns if not (self.fees and names_fee(heading))]

    @property
    def leaves_out_dues(self) -> bool:
        """Tell whether a column that was left out seems to hold what each member pays."""
        return any(map(names_fee, self.ignored_columns))

    def report(self) -> dict[str, Any]:
        """Return what ``govern import members --json`` prints. Programs read it, so its keys must stay."""
        report: dict[str, Any] = {
            "created": len(self.created),
            "changed": len(self.changed),
            "unchanged": self.unchanged,
            "refused": [fault.as_json() for fault in self.refused],
            "new_categories": sorted(self.new_categories.values()),
            "ignored_columns": list(self.ignored_columns),
        }
        if self.people:
            report["people"] = self.people
        if self.warned:
            report["warnings"] = [fault.as_json() for fault in self.warned]
        if self.duplicates:
            likely = [RowFault(row, "name", likeness.text) for row, likeness in self.duplicates.items()]
            report["likely_duplicates"] = [fault.as_json() for fault in likely]
        return report

    @property
    def people(self) -> int:
        """Count the people whom the import adds. A phone number without a name is nobody."""
        count = 0
        for change in (*self.created, *self.changed):
            count += len([person for person in change.people if person.name])
        return count


def plan_import(  # noqa: PLR0913 - the file, the register, and what was said about them
    sheet: Sheet,
    given: Mapping[str, Any],
    *,
    members: Sequence[KnownMember],
    categories: Mapping[str, str],
    today: date,
    leave_out: Collection[int] = (),
    units: Mapping[str, str] | None = None,
    currency: str = "",
) -> Plan:
    """Work out what importing ``sheet`` would do to the register. Units without a year are for that of ``today``.

    ``given``: what a person has said about the columns and formats. ``categories``: their names by code.
    ``leave_out``: the rows that are duplicates, and so create no member. ``units``: what each category counts.
    """
    columns = _find_columns(sheet, given)
    plan = Plan(ignored_columns=columns.ignored)
    planner = _Planner(plan, members, categories, today)
    planner.leave_out = frozenset(leave_out)
    if "category" not in columns.index:
        planner.default_category = NO_CATEGORY
    planner.category_units = dict(units or {})
    counts = list_count_columns(sheet, columns, given.get("decimal", ""), currency, planner.category_units.values())
    planner.has_several_counts = len(counts) > 1
    dates = _list_dates(sheet, columns)
    order = given.get("date_order") or order_in(dates)
    plan.needs_date_order = not order and needs_order(dates)
    for line in sheet.left_out:
        why = _("'%(text)s' is left out: %(why)s", text=line.text, why=line.why)
        plan.warned.append(RowFault(line.row, "name", why, is_left_out=True))

    readable = []
    bad_cells = {}
    for row, rows_of_member in group_rows(sheet, columns).items():
        cells = rows_of_member[0]
        people_cells = [read_people_cells(one, columns) for one in rows_of_member]
        member_cells = {name: cells[place] for name, place in columns.index.items() if name not in MANY}
        values, faults = understand(member_cells, order, given.get("decimal", ""))
        plan.names[row] = values.get("name") or values.get("code", "")
        faults += _take_impossible_joining(values, today)
        # A date that could be two is no fault of its cell: the file's order has to be said, or all of them are lost.
        decisive = DECISIVE | {JOINED} if plan.needs_date_order else DECISIVE
        if refusals := [RowFault(row, name, why) for name, why in faults if name in decisive]:
            plan.refused += refusals
            continue
        values[FIGURES], unread = read_figures(cells, counts)
        if any(name == "year" for name, _why in faults):
            values[FIGURES] = []  # they would count for the wrong year
        bad_cells[row] = [RowFault(row, name, why, is_left_out=True) for name, why in (*faults, *unread)]
        _join_street(values, columns)
        values[LISTED_NOTES] = [note for one in rows_of_member for note in read_notes(one, sheet.headers, columns)]
        readable.append((row, cells, people_cells, values))
    planner.choose_counts([values for *_row, values in readable])

    without_figure = {}
    for row, cells, people_cells, values in readable:
        if not planner.plan_row(row, values, people_cells):
            continue
        plan.warned += bad_cells[row]
        if JOINED in values and rough_day(cells[columns.index[JOINED]]):
            why = _(
                "'%(value)s' does not specify a day; %(value2)s will be used",
                value=cells[columns.index[JOINED]],
                value2=values[JOINED],
            )
            plan.warned.append(RowFault(row, JOINED, why))
        is_named_already = any(fault.field in {"units", "year"} for fault in bad_cells[row])
        if not values[FIGURES] and not is_named_already:
            without_figure[row] = values
    planner.warn_of_missing_figures(without_figure, [values for *_row, values in readable if values[FIGURES]])
    plan.refused.sort(key=lambda fault: fault.row)
    planner.refuse_mass_renaming()
    category_of_row = {
        change.row: change.category for change in plan.created if change.category and LEFT not in change.values
    }
    plan.fees = read_fees(sheet, columns.ignored, category_of_row, Amounts(given.get("decimal", ""), currency))
    return plan


def _find_columns(sheet: Sheet, given: Mapping[str, Any]) -> Columns:
    columns = with_turnover(recognise(sheet.headers, given), sheet, given)
    return columns if names_code_column(given) else without_running_numbers(columns, sheet)


def _join_street(values: dict[str, Any], columns: Columns) -> None:
    """Put a house number that has its own column before or after the street, as the columns stand in the file."""
    more = values.pop("street_more", "")
    if not more:
        return
    name = "address" if "address" in columns.index and "street" not in columns.index else "street"
    parts = [values.get(name, ""), more]
    if columns.index["street_more"] < columns.index.get(name, 0):
        parts.reverse()
    values[name] = " ".join(parts).strip()


def _list_dates(sheet: Sheet, columns: Columns) -> list[Cell]:
    """Return all dates of the file, which together tell whether the day or the month comes first."""
    places = [columns.index[name] for name in DAYS if name in columns.index]
    dates: list[Cell] = []
    for _row, cells in sheet.rows:
        dates += [cells[place] for place in places]
    return dates


def _take_impossible_joining(values: dict[str, Any], today: date) -> list[tuple[str, str]]:
    """Take a day on which nobody can have joined out of ``values``, and return it as (field, reason)."""
    day = values.get(JOINED)
    if day is None or EARLIEST <= day.year <= today.year + 1:
        return []
    del values[JOINED]
    return [(JOINED, _("%(year)s is not a valid joining year. Check the date in the file", year=day.year))]


class _RowRefusedError(Exception):
    """A row cannot be imported because of this field."""

    def __init__(self, field: str, why: str) -> None:
        super().__init__(field)
        self.field = field
        self.why = why


class _Planner:
    """Compares the rows of a file with the register, one after the other, and fills ``plan``."""

    def __init__(self, plan: Plan, members: Sequence[KnownMember], categories: Mapping[str, str], today: date) -> None:
        self.plan = plan
        self.today = today
        self.by_code = {key_of(member.code): member for member in members}
        self.by_name: dict[str, list[KnownMember]] = {}
        self.lookalikes = Lookalikes()
        self.leave_out: frozenset[int] = frozenset()
        for member in members:
            if member.is_mistaken:  # only its code stays taken
                continue
            self.lookalikes.add(member.code, member.values, member.people)
            self.by_name.setdefault(key_of(member.values["name"]), []).append(member)
        self.category_by_word: dict[str, str] = {}
        """The code of each category, under its name and under its code."""
        for code, name in categories.items():
            self.category_by_word[key_of(name)] = code
            self.category_by_word[key_of(code)] = code
        self.category_codes = set(categories)
        self.planned_rows: dict[tuple[str, str], int] = {}
        """("code" or "name", its value) -> the row that had it."""
        self.first_row_by_name: dict[str, int] = {}
        self.known_by_row: dict[int, KnownMember] = {}
        self.default_category = ""
        self.has_several_counts = False
        self.category_units: dict[str, str] = {}
        self.with_figures = {member.category for member in members if member.units}
        """The codes of the categories of which the register has figures."""
        self.new_units: dict[str, str] = {}
        """The code or else the name of a category -> the label that the file gives its count."""
        self.has_code_of_other_member = False
        self.old_names: dict[int, str] = {}
        """Row -> the name that the member with this row's code would lose."""
        self.last_number, self.code_width = last_code(member.code for member in members)

    def choose_counts(self, rows: Iterable[Mapping[str, Any]]) -> None:
        """Find for each category the count that most of its rows have, before any row is planned by it."""
        figures: dict[str, list[Figure]] = {}
        for values in rows:
            figures.setdefault(self._category_of(values), []).extend(values[FIGURES])
        for category, found in figures.items():
            self.new_units[category] = commonest_label(found, stand_alone=not self.has_several_counts)

    def _category_of(self, values: Mapping[str, Any]) -> str:
        """Return the code of the row's category, or the name as it is compared if the category is new."""
        if "category" not in values:
            known = [self.by_code[key]] if (key := key_of(values.get("code", ""))) in self.by_code else []
            known += self.by_name.get(key_of(values.get("name", "")), [])
            if known:
                return known[0].category
        word = key_of(values.get("category", self.default_category))
        return self.category_by_word.get(word, word)

    def plan_row(self, row: int, values: dict[str, Any], people_cells: Sequence[PersonCells]) -> bool:
        """Add one member's row to the plan, as a creation, a change or a refusal. Return whether it is accepted."""
        self._add_email(values, people_cells)
        try:
            self._check_identity(values)
            self._check_status(values)
            known = self._find_member(values)
            self._check_left(values, known)
            if known is None and "category" not in values:
                values = values | {"category": self._category_for_new_member()}
        except _RowRefusedError as refusal:
            self.plan.refused.append(RowFault(row, refusal.field, refusal.why))
            return False
        for name in ("code", "name"):
            if name in values:
                self.planned_rows[name, key_of(values[name])] = row
        self._add_notes(row, values, known)
        self._warn_of_namesake(row, values)
        self._warn_of_faulty_addresses(row, values, people_cells, known)
        people = self._people_to_add(row, values, people_cells, known)
        if known is None:
            self._plan_creation(row, values, people)
        else:
            self.plan.names[row] = values.get("name", known.values["name"])
            self.known_by_row[row] = known
            self._plan_change(row, values, people, known)
        return True

    def warn_of_missing_figures(
        self, rows: Mapping[int, Mapping[str, Any]], with_figures: Sequence[Mapping[str, Any]]
    ) -> None:
        """Name those of ``rows`` that lack a figure which the file gives for others of their category.

        A column that is empty for a whole category says nothing: practices have no beds, and a flat fee needs none.
        """
        counted = {self._category_of(values) for values in with_figures}
        why = _("no figure is given. You only need one if the member's dues depend on it")
        for row, values in rows.items():
            known = self.known_by_row.get(row)
            has_one = known is not None and values.get("year", self.today.year) in known.units
            if self._category_of(values) in counted and LEFT not in values and not has_one:
                self.plan.warned.append(RowFault(row, "units", why))

    def _add_email(self, values: dict[str, Any], people_cells: Sequence[PersonCells]) -> None:
        """Put the member's own e-mail addresses into ``values``, without the names and signs around them."""
        found: list[Mailbox] = []
        for cells in people_cells:
            for name, text in cells:
                if name == EMAIL:
                    found += mailboxes(text)
        addresses = [address for _owner, address in found if address]
        if len(people_cells) > 1:
            # The addresses in further rows are those of the people named there.
            addresses = addresses[:1]
        addresses = [address for address in addresses if is_email(address)]
        if addresses:
            values[EMAIL] = ", ".join(addresses)

    def _add_notes(self, row: int, values: dict[str, Any], known: KnownMember | None) -> None:
        """Put the member's notes, as they would be after the import, into ``values``."""
        if not values[LISTED_NOTES]:
            return
        notes = add_notes(known.values[NOTES] if known else "", values[LISTED_NOTES])
        if len(notes) > LONGEST_NOTES:
            why = _("longer than %(longest)s characters", longest=LONGEST_NOTES)
            self.plan.warned.append(RowFault(row, NOTES, why, is_left_out=True))
        else:
            values[NOTES] = notes

    def _warn_of_faulty_addresses(
        self, row: int, values: dict[str, Any], people_cells: Sequence[PersonCells], known: KnownMember | None
    ) -> None:
        """Name what is no address. One that an earlier release stored for the member stays in the register."""
        stored = known.values.get(EMAIL, "") if known else ""
        for cells in people_cells:
            for column, text in list_faulty_addresses(cells):
                if column == EMAIL and "@" in text and text in stored:
                    values.pop(EMAIL, None)
                why = _("'%(text)s' is not an email address; it will be left out", text=text)
                self.plan.warned.append(RowFault(row, column, why, is_left_out=True))

    def _check_identity(self, values: Mapping[str, Any]) -> None:
        """Refuse a row that names no member, or one that an earlier row has named."""
        if "name" not in values and "code" not in values:
            raise _RowRefusedError("name", _("no name"))
        # Where there is a code, it alone must be unique: two members may have the same name.
        name = "code" if "code" in values else "name"
        earlier_row = self.planned_rows.get((name, key_of(values[name])))
        if earlier_row is not None:
            why = _("'%(value)s' is already in row %(first)s", value=values[name], first=earlier_row)
            raise _RowRefusedError(name, why)

    def _check_status(self, values: Mapping[str, Any]) -> None:
        """Refuse an applicant, and a former member without the day it left. Either would become an active member."""
        status = values.get("status", "")
        if key_of(status) in COMING:
            why = _("'%(said)s': not yet a member. Leave this row out, and enter it under Applications", said=status)
            raise _RowRefusedError("status", why)
        if key_of(status) in FORMER and LEFT not in values:
            why = _(
                "'%(said)s': no longer a member. Add a column with the date it left, or leave this row out", said=status
            )
            raise _RowRefusedError("status", why)

    def _find_member(self, values: Mapping[str, Any]) -> KnownMember | None:
        """Return the member of the register that the row means, or None for a new one. Refuse the row if in doubt."""
        same_name = self.by_name.get(key_of(values.get("name", "")), [])
        if "code" in values:
            return self._find_by_code(values, same_name)
        if len(same_name) > 1:
            codes = ", ".join(member.code for member in same_name)
            why = _("several members have this name (%(codes)s); add a column with the code", codes=codes)
            raise _RowRefusedError("name", why)
        return same_name[0] if same_name else None

    def _find_by_code(self, values: Mapping[str, Any], same_name: Sequence[KnownMember]) -> KnownMember | None:
        member = self.by_code.get(key_of(values["code"]))
        if member is None:
            if same_name:
                why = _("'%(value)s' is in the register as %(code)s", value=values["name"], code=same_name[0].code)
                raise _RowRefusedError("code", why)
            if "name" not in values:
                why = _("no member has the code '%(value)s', and a new member needs a name", value=values["code"])
                raise _RowRefusedError("name", why)
        elif member.is_mistaken:
            raise _RowRefusedError("code", _("%(code)s was entered by mistake. Leave this row out", code=member.code))
        elif same_name and member not in same_name:
            self.has_code_of_other_member = True
            clash = _(
                "in the register, %(code)s is '%(value)s' and '%(value2)s' is %(code2)s",
                code=member.code,
                value=member.values["name"],
                value2=values["name"],
                code2=same_name[0].code,
            )
            raise _RowRefusedError("code", _("%(told)s. Leave the codes out, or correct them", told=clash))
        return member

    def _check_left(self, values: Mapping[str, Any], known: KnownMember | None) -> None:
        """Accept a day of leaving only as history. That a present member leaves is recorded by hand, with a reason."""
        day = values.get(LEFT)
        if day is None:
            return
        if known is not None:
            if known.values[LEFT] == day:
                return
            why = _("%(code)s is a member; record its departure and the reason on its page", code=known.code)
            raise _RowRefusedError(LEFT, why)
        if day > self.today:
            why = _("%(day)s is in the future; record the leaving date on the member's page", day=day)
            raise _RowRefusedError(LEFT, why)
        if day < values.get(JOINED, day):
            raise _RowRefusedError(LEFT, _("the leaving date is before the joining date"))

    def _category_for_new_member(self) -> str:
        """Return the category of a new member whose row names none; refuse the row if the file has such a column."""
        if not self.default_category:
            raise _RowRefusedError("category", _("a new member needs a category"))
        return self.default_category

    def _warn_of_namesake(self, row: int, values: Mapping[str, Any]) -> None:
        """Warn when two rows have one name and different codes. That is allowed, but it may be a mistake."""
        if "code" not in values or "name" not in values:
            return
        first_row = self.first_row_by_name.setdefault(key_of(values["name"]), row)
        if first_row != row:
            why = _(
                "'%(value)s' is also in row %(first)s, under another code; they count as two separate members",
                value=values["name"],
                first=first_row,
            )
            self.plan.warned.append(RowFault(row, "name", why))

    def _people_to_add(
        self, row: int, values: Mapping[str, Any], people_cells: Sequence[PersonCells], known: KnownMember | None
    ) -> tuple[Person, ...]:
        """Return the people of the row who are new to the register, and warn of those who cannot be invited yet."""
        if LEFT in values:  # nobody is invited for a former member
            return ()
        known_people = known.people if known else ()
        people = new_people(people_in_rows(people_cells), known_people)
        invited = people if known else with_delegate(people)
        for person in invited:
            if person.role is not None and not person.email:
                why = _("%(name)s has no email address; enter it when you send the invitation", name=person.name)
                self.plan.warned.append(RowFault(row, EMAIL, why))
        if known is not None:
            self._warn_of_other_addresses(row, people_in_rows(people_cells), known)
        return people

    def _warn_of_other_addresses(self, row: int, people: Sequence[Person], known: KnownMember) -> None:
        """Say so where a list corrects a person's address. That is the key to an office, so no import changes it."""
        for person in people:
            if stored := known_at_other_address(person, known.people):
                why = _(
                    "emails for %(name)s will still go to %(email)s; to change that, use “Edit” beside the name on"
                    " the member's page",
                    name=person.name,
                    email=stored,
                )
                self.plan.warned.append(RowFault(row, EMAIL, why))

    def refuse_mass_renaming(self) -> None:
        """Refuse all renamings if the file's codes seem not to be ours, as in a list that is numbered anew each year.

        That is assumed when a row paired one member's code with another's name, or when more than half of the known
        members would get a name that has nothing in common with their old one.
        """
        renamings = [change for change in self.plan.changed if change.row in self.old_names]
        unrelated = [
            change for change in renamings if not _share_word(change.values["name"], self.old_names[change.row])
        ]
        known_rows = len(self.plan.changed) + self.plan.unchanged
        most_are_unrelated = len(unrelated) * 2 > max(known_rows, SOME_RENAMED)
        if not (self.has_code_of_other_member or most_are_unrelated):
            return
        for change in renamings:
            self.plan.changed.remove(change)
            why = _(
                "%(code)s is '%(value)s' in the register. Leave the codes out, or correct them",
                code=change.code,
                value=self.old_names[change.row],
            )
            self.plan.refused.append(RowFault(change.row, "code", why))

    def _plan_creation(self, row: int, values: Mapping[str, Any], people: tuple[Person, ...]) -> None:
        if row in self.leave_out:
            why = _("'%(name)s' was left out as a duplicate", name=values["name"])
            self.plan.left_out.append(RowFault(row, "name", why))
            return
        code = values.get("code")
        if code is None:
            self.last_number += 1
            code = f"M{self.last_number:0{self.code_width}}"
        category = self._category_code(values["category"])
        creation = MemberChange(
            row=row,
            member_id=None,
            code=code,
            category=category,
            values={name: values[name] for name in (*MEMBER_FIELDS, LEFT) if name in values},
            figures=self._figures(row, values, category),
            people=people,
        )
        self.plan.created.append(creation)
        if likeness := self.lookalikes.find(values, people):
            self.plan.duplicates[row] = likeness
        self.lookalikes.add(code, values, people)
        self._warn_of_unused_address(row, creation.values, before={})
        if key_of(values.get("status", "")) in LIMITED and LEFT not in values:
            why = _("'%(said)s': it will be imported as active. Change the status on its page", said=values["status"])
            self.plan.warned.append(RowFault(row, "status", why))
        if key_of(values.get("status", "")) in EXCLUDED and LEFT in values:
            why = _("'%(said)s': it will be imported as a former member, shown as resigned", said=values["status"])
            self.plan.warned.append(RowFault(row, "status", why))

    def _warn_of_unused_address(self, row: int, new: Mapping[str, Any], before: Mapping[str, Any]) -> None:
        """Warn when the row brings an address that invoices will not show, because another one counts."""
        after = {**dict.fromkeys(PLACE_FIELDS, ""), **before, **new}
        postal = PostalAddress(after["street"], after["postcode"], after["town"], typed=after["address"])
        brings_fields = not new.keys().isdisjoint({"street", "postcode", "town"})
        if brings_fields and postal.is_unsplit:
            why = _(
                "the street or town is missing, so bills will show the address as one block of text. "
                "Complete it on the member's page"
            )
        elif "address" in new and postal.is_complete and not brings_fields:
            why = _(
                "bills will still show its street and town, not this text. If it has moved, change them on its page"
            )
        else:
            return
        self.plan.warned.append(RowFault(row, "address", why))

    def _plan_change(self, row: int, values: Mapping[str, Any], people: tuple[Person, ...], known: KnownMember) -> None:
        """Plan whatever the row says differently from the register; count the row as unchanged if there is nothing."""
        differing = {}
        for name in MEMBER_FIELDS:
            if name in values and not _is_same(values[name], known.values[name]):
                differing[name] = values[name]
        new_category = None
        if "category" in values:
            category = self._category_code(values["category"])
            if category != known.category:
                new_category = category
        listed = self._figures(row, values, new_category or known.category)
        # The same number may count something else in the new category.
        units = {} if new_category else known.units
        figures = tuple(figure for figure in listed if not figure.is_among(units, known.declared))

        if not differing and new_category is None and not figures and not people:
            self.plan.unchanged += 1
            return
        self._warn_of_unused_address(row, differing, before=known.values)
        if "code" in values and "name" in differing:
            self.old_names[row] = known.values["name"]
        change = MemberChange(
            row=row,
            member_id=known.id,
            code=known.code,
            category=new_category,
            values=differing,
            figures=figures,
            people=people,
        )
        self.plan.changed.append(change)

    def _count_of(self, category: str) -> str:
        """Return the label of what a category counts. One that counts nothing yet takes it from the file."""
        if category not in self.plan.new_categories:
            label = self.new_units.get(category, "")
            # Figures that the register has without a label may count something else.
            if self.category_units.get(category) or category in self.with_figures or not label:
                return self.category_units.get(category, "")
            # A list of turnovers alone does not say that a category with a flat fee is to declare one.
            if not self.has_several_counts and is_money(label):
                return ""
        else:
            label = self.new_units.get(key_of(self.plan.new_categories[category]), "")
        self.plan.counting[category] = label
        return label

    def _figures(self, row: int, values: Mapping[str, Any], category: str) -> tuple[NewFigure, ...]:
        """Return the figures of the row, each under the label of its own column unless that is the category's count."""
        if not values[FIGURES]:
            return ()
        counted = self._count_of(category)
        figures = []
        for figure in values[FIGURES]:
            if self.has_several_counts:
                is_own = is_same_count(figure.label, counted)
            else:
                is_own = not is_other_count(figure.label, counted, self.category_units.values())
            value = round(figure.value)
            # A figure without a label can only be its category's count.
            if not figure.fits(counted if is_own else figure.label) or not (is_own or figure.label):
                why = _(
                    "%(figure)s is left out, because it does not fit what category %(code)s counts. "
                    "To import it, change the category first",
                    figure=value,
                    code=category,
                )
                self.plan.warned.append(RowFault(row, "units", why, is_left_out=True))
                continue
            if value != figure.value:
                self.plan.warned.append(RowFault(row, "units", _("rounded to %(figure)s", figure=value)))
            label = counted if is_own else figure.label
            figures.append(NewFigure(values.get("year", self.today.year), label, value, is_own))
        if counted and figures and not any(figure.is_own for figure in figures):
            why = _("its category counts %(what)s, and this row has no such figure", what=counted)
            self.plan.warned.append(RowFault(row, "units", why))
        return tuple(figures)

    def _category_code(self, word: str) -> str:
        """Return the code of the category with this name or code; plan a new category if there is none."""
        code = self.category_by_word.get(key_of(word))
        if code is None:
            code = _free_code(word, self.category_codes)
            self.category_codes.add(code)
            self.category_by_word[key_of(word)] = code
            self.plan.new_categories[code] = word
        return code


def _is_same(cell: Any, stored: Any) -> bool:
    """Tell whether a cell says what is stored. Line breaks count only where the stored text has none yet."""
    if isinstance(cell, str) and isinstance(stored, str):
        if "\n" in cell and "\n" not in stored:
            return False
        return cell.split() == stored.split()
    return bool(cell == stored)


def _share_word(name: str, other: str) -> bool:
    """Tell whether two names have a word in common, so that one may be a correction of the other."""
    return not set(key_of(name).split()).isdisjoint(key_of(other).split())


def _free_code(name: str, taken: set[str]) -> str:
    """Make a code that is not ``taken`` from the name of a category, such as DAY-CLINICS or DAY-CLINICS-2."""
    ascii_name = fold(name).encode("ascii", "ignore").decode()
    words = re.findall(r"[A-Z0-9]+", ascii_name.upper())
    base = "-".join(words)[:36] or "CATEGORY"
    code = base
    number = 1
    while code in taken:
        number += 1
        code = f"{base}-{number}"
    return code


def last_code(codes: Iterable[str]) -> tuple[int, int]:
    """Return the highest number among codes like M024, and their number of digits. New codes continue from there."""
    numbers = [code.removeprefix("M") for code in codes if re.fullmatch(r"M\d+", code)]
    if not numbers:
        return 0, 3
    return max(map(int, numbers)), max(map(len, numbers))
