"""Make a field for each value of a tariff document, named by its place, and take in what was typed there."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from fractions import Fraction
from typing import Any

from werkzeug.datastructures import MultiDict
from wtforms import Field, SelectField, SelectMultipleField, StringField
from wtforms.widgets import CheckboxInput, ListWidget

from govern.finance.dues.forms.numbers import read_formula_field, read_plain_amount
from govern.finance.dues.forms.prices import Price, price_text, read_price
from govern.finance.dues.forms.shapes import COMPONENTS, KIND_NAMES, RARE_CHOICES, Rows, Shape, Spot
from govern.finance.dues.rules.year_days import day_in_words, due_in_period, read_year_day, split_due
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.services.cluster.queries import country_here
from govern.tariffs import editing
from govern.tariffs.model import YEAR
from govern.tariffs.parts import PERCENT
from govern.tariffs.places import Faults, read_formula
from govern.tariffs.rounding import plain
from govern.tariffs.years import IN_A_YEAR, MONTHS
from govern.web.amounts import number_for_form
from govern.web.choices import SelectChoice

MOST_ROWS = 200
MONTH_DIGITS = 3
LAST_DAY = 31
DUE = ("due_day", "due_month")
FLAT = 5
"""So many fields fit in one line."""
TEXTS = frozenset({"name", "label", "plural", "source", "reason", "approved_by", "value", "values", "until"})
"""The keys whose values are kept as they are typed, even where they look like numbers."""
SMALL_NUMBERS = frozenset({"percent", "discount", "surcharge", "share", "annual_fees", "times", "variable"})


@dataclass(slots=True)
class FieldGroup:
    """What a template shows of one object: names of fields and lists of groups; ``more``: some are not shown."""

    name: str
    title: Any = ""
    fields: list[str] = field(default_factory=list)
    lists: list[Listing] = field(default_factory=list)
    more: bool = False

    @property
    def flat(self) -> bool:
        has_boxes = any(name.endswith("-category") for name in self.fields)
        return not (self.lists or has_boxes) and len(self.fields) <= FLAT


@dataclass(slots=True)
class Listing:
    """A list in the form; ``add``: the words of its button for another row, if it has one."""

    name: str
    title: Any
    add: Any
    groups: list[FieldGroup]


class Walk:
    """Goes through a document along the shapes, takes in what was typed and makes the fields."""

    def __init__(self, node: editing.Node, categories: Sequence[Any], sent: MultiDict[str, str] | None) -> None:
        self.node = node
        self.sent = sent
        self.categories = [(category.code, f"{category.code} {category.name}") for category in categories]
        self.fields: dict[str, Field] = {}
        self.unread: dict[str, list[str]] = {}
        self.doubts: list[str] = []
        self.plain: set[str] = set()
        """The fields that take only a number."""
        self.elsewhere: set[str] = set()
        """The rows of lists for which the table of fees makes the fields."""
        self.due = dict(zip(DUE, split_due(str(node.get("due", "")), self.count_months()), strict=True))

    def group(self, path: str, title: Any, shape: Shape, name: str = "") -> FieldGroup:
        """Make the fields for the part of the tariff at ``path``, and return them as a group for the editor's template.

        ``shape`` lists its usual fields and lists, and rarer ones (``more``). Those appear only if they are filled in
        or the group was opened. A top-level section has no path, and is known by its ``name``.
        """
        section_opened = "yes" if name and name in self.node.get(editing.OPENED, "").split() else ""
        opened = (self.value(path) or {}).get(editing.OPENED, "") if path else section_opened
        shows_all = opened == "yes"
        group = FieldGroup(path or name, title)
        more = [spot for spot in shape.more if shows_all or (opened and spot.quiet) or self.said(path, spot)]
        more_rows = [
            rows for rows in shape.more_rows if shows_all or (self.value(_joined(path, rows.key)) and not rows.quiet)
        ]
        group.fields = list(self.spots(path, (*shape.spots, *more)))
        listings = [self.listing(path, rows) for rows in (*shape.rows, *more_rows)]
        group.lists = [listing for listing in listings if listing.groups or listing.add]
        group.more = len(more) + len(more_rows) < len(shape.more) + len(shape.more_rows)
        return group

    def said(self, path: str, spot: Spot) -> bool:
        """Whether a field that is seldom needed is filled in, or was shown already."""
        name = _joined(path, spot.key)
        return (bool(self.value(name)) and not spot.quiet) or (self.sent is not None and name in self.sent)

    def spots(self, path: str, spots: Sequence[Spot]) -> Iterator[str]:
        """Make the editor's field for each of these values (``spots``) under ``path``, and yield its name."""
        for spot in spots:
            name = _joined(path, spot.key)
            # A nested value does not fit into one field, and stays in the document untouched.
            if isinstance(self.value(name), dict) or (isinstance(self.value(name), list) and spot.kind != "categories"):
                continue
            self.add(path, spot)
            yield name

    def add(self, path: str, spot: Spot) -> None:
        name = _joined(path, spot.key)
        # What was typed goes into the document first, so that the field shows it.
        self.take(name, spot)
        self.fields[name] = self.made(name, spot)

    def value(self, name: str) -> Any:
        return editing.at(self.node, name)

    def take(self, name: str, spot: Spot) -> None:
        """Write what was typed in the editor's field ``name`` into the tariff document, if the form was sent.

        The name is the value's path, joined by dashes, such as "rules-1-fixed".
        """
        parent, _dash, key = name.rpartition("-")
        holder = editing.at(self.node, parent)
        if not isinstance(holder, dict):
            # The object that holds this value is not in the document yet, so it is created.
            above, _dash, last = parent.rpartition("-")
            holder = editing.at(self.node, above)[last] = {}
        if self.sent is None:
            return
        if spot.kind == "categories":
            holder[key] = self.sent.getlist(name)
        elif name in self.sent:
            try:
                self.write(holder, name, spot, self.sent[name].strip())
            except InputError as unclear:
                self.unread[name] = list(unclear.faults)

    def write(self, holder: editing.Node, name: str, spot: Spot, typed: str) -> None:
        """Put a typed value into the object that holds it, as documents write it; InputError where it is unclear."""
        key = name.rpartition("-")[2]
        if spot.kind == "months":
            self.write_months(typed)
        elif spot.kind in DUE:
            self.write_due(spot.kind, typed)
        elif spot.kind == "price" and name in self.plain:
            holder["each"], holder["each_per"] = read_price(typed, _price_of(holder))
        elif name.endswith("proration-by") and typed not in {"", "none"} and not holder.get("by"):
            # Half a year costs half the fee, also for a member that pays the minimum or the maximum.
            holder |= {"by": typed, "apply": holder.get("apply") or "after_cap"}
        elif spot.kind == "day":
            holder[key] = self.read_day(typed)
        elif key in TEXTS or not typed:
            holder[key] = typed
        elif number_for_form(str(holder.get(key))) == typed:
            # What nobody touched is a number already.
            return
        elif name in self.plain:
            holder[key] = read_plain_amount(typed, may_be_percentage=name == "joining_fee-amount")
        elif key == "share" and "%" in typed:
            holder[key] = read_plain_amount(typed, may_be_percentage=True)
        else:
            if key in PERCENT:
                # The field counts in percent already. Turkish writes the sign first.
                typed = typed.strip("%").strip()
            holder[key] = read_formula_field(typed, is_small=key in SMALL_NUMBERS)

    def months(self) -> str:
        """Return the annual fees that are asked on joining as a number of months, or ""."""
        fees = read_formula(self.value("joining_fee-annual_fees") or "0", "", Faults()).number
        return plain(fees * IN_A_YEAR) if fees else ""

    def write_months(self, typed: str) -> None:
        if typed == self.months():
            return
        if typed and not (typed.isascii() and typed.isdigit() and len(typed) <= MONTH_DIGITS):
            raise InputError(_("Enter a whole number."))
        self.node["joining_fee"]["annual_fees"] = plain(Fraction(int(typed), IN_A_YEAR)) if typed else ""

    def count_months(self) -> int:
        """Return how many months the amounts are for."""
        return MONTHS.get(self.node.get("period") or YEAR, IN_A_YEAR)

    def write_due(self, key: str, typed: str) -> None:
        """Change the day or the month on which the dues of a period are due. A yearly scale hides both fields."""
        months = self.count_months()
        if months == IN_A_YEAR or (months == 1 and key == "due_month"):
            return
        most = LAST_DAY if key == "due_day" else months
        if typed and typed.removeprefix("0") not in map(str, range(1, most + 1)):
            raise InputError(
                _('"%(text)s" is not a whole number from %(least)s to %(most)s', text=typed[:40], least=1, most=most)
            )
        self.due[key] = typed
        month = 1 if months == 1 else int(self.due["due_month"] or 1)
        self.node["due"] = due_in_period(int(self.due["due_day"] or 1), month, months)

    def read_day(self, typed: str) -> str:
        day = read_year_day(typed, country_here())
        if day.is_ambiguous:
            doubt = _(
                "%(text)s has been interpreted as %(day)s. If you meant a different date, write the month as a word.",
                text=typed,
                day=day_in_words(day.stored),
            )
            self.doubts.append(doubt)
        return day.stored

    def made(self, name: str, spot: Spot) -> Field:
        """Return the editor's field for the tariff's value ``name``: tick boxes for categories, a list, or a text.

        A stored value that is not among the choices is added to them, so that saving does not lose it.
        """
        value = self.value(name)
        if spot.kind == "categories":
            # A document may name a category by its code or by its name. Each text here reads "CODE Name".
            codes = {caseless(code): code for code, _text in self.categories} | {
                caseless(text).partition(" ")[2]: code for code, text in self.categories
            }
            chosen = [codes.get(caseless(choice), choice) for choice in value or []]
            extra = [(choice, choice) for choice in chosen if choice not in dict(self.categories)]
            return SelectMultipleField(
                spot.label,
                choices=[SelectChoice(*choice) for choice in [*self.categories, *extra]],
                default=chosen,
                option_widget=CheckboxInput(),
                widget=ListWidget(prefix_label=False),
                description=spot.hint,
            )
        if spot.kind == "choice":
            known = dict(spot.choices)
            other = [(value, RARE_CHOICES.get(value, value))] if value and value not in known else []
            choices = [SelectChoice(*choice) for choice in [*spot.choices, *other]]
            return SelectField(spot.label, choices=choices, default=value or "", description=spot.hint)
        if spot.kind == "months":
            value = self.months()
        if spot.kind in DUE:
            value = self.due[spot.kind]
        if spot.kind == "price":
            value = price_text(_price_of(self.value(name.rpartition("-")[0])))
        elif spot.kind == "day" and value:
            value = day_in_words(str(value))
        elif value and name.rpartition("-")[2] not in TEXTS:
            value = number_for_form(str(value))
        # The browser suggests the known names of units and attributes from the page's list "names".
        offers = {"list": "names"} if spot.kind == "names" else {}
        return StringField(
            spot.label, default=value or "", description=spot.hint, render_kw={"autocomplete": "off"} | offers
        )

    def listing(self, path: str, rows: Rows) -> Listing:
        """Return one list of the tariff for the editor, with a group of fields for each of its rows."""
        name = _joined(path, rows.key)
        found = self.value(name)
        listed = found if isinstance(found, list) else []
        groups = []
        for number, row in enumerate(listed[:MOST_ROWS], 1):
            if f"{name}-{number}" not in self.elsewhere:
                groups.append(self.row(f"{name}-{number}", row, rows, number))
        return Listing(name, rows.title, rows.add, groups)

    def row(self, path: str, row: Any, rows: Rows, number: int) -> FieldGroup:
        """Return the group of fields for row ``number`` of a list in the tariff editor."""
        # The parts of a fee each have the fields of their kind: fixed, per unit, bands and so on.
        if rows.shape is None:
            kind = editing.kind_of(row)
            return self.group(path, KIND_NAMES.get(kind, kind), COMPONENTS.get(kind, COMPONENTS["fixed"]))
        return self.group(path, f"{rows.row} {number}", rows.shape)


def _price_of(rule: editing.Node) -> Price:
    return Price(str(rule.get("each", "")), rule.get("each_per", ""))


def _joined(path: str, key: str) -> str:
    return f"{path}-{key}" if path else key
