"""The form of a tariff: as many fields as its document has values, each named by its place, on cards."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from flask_babel import lazy_gettext as _l
from werkzeug.datastructures import MultiDict
from wtforms import Field, IntegerField, SelectField, SelectMultipleField, StringField
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3
from wtforms.validators import NumberRange
from wtforms.widgets import CheckboxInput, ListWidget

from govern.finance.dues.forms.shapes import (
    COMPONENTS,
    ENDS,
    FEE_PERIODS,
    JOINING,
    KIND_NAMES,
    MODES,
    NO_YES,
    RELIEF,
    ROUNDING,
    RULE,
    SHARES,
    SHARING,
    YES_NO,
    Rows,
    Shape,
    Spot,
)
from govern.finance.dues.forms.small_amount import small_amount_field
from govern.finance.dues.rules.year_days import day_in_words, read_year_day
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.services.cluster.queries import country_here, get_cluster
from govern.tariffs import editing
from govern.tariffs.parts import PERCENT
from govern.tariffs.places import load
from govern.tariffs.reading import unit_called
from govern.web.amounts import read_number
from govern.web.forms import EditForm, Required

KINDS_OF_UNIT = (("", _l("A whole number")), ("yes", _l("A decimal number")))
SECTIONS: tuple[tuple[str, Any, Shape], ...] = (
    (
        "terms",
        _l("Fee scale"),
        Shape(
            (
                Spot("period", _l("The amounts are for"), "choice", FEE_PERIODS),
                Spot("name", _l("Name")),
                Spot("due", _l("Due"), "day", hint=_l("For example, 1 March. For monthly dues, a day such as 10.")),
                Spot(
                    "vote_suspended_after",
                    _l("Days overdue before the vote is suspended"),
                    hint=_l("Leave empty for 90."),
                ),
            ),
            (Rows("rules", _l("Who pays what"), _l("Add a row"), RULE, _l("Row")),),
            (
                Spot(
                    "exclusion_after", _l("Days overdue before exclusion is proposed"), hint=_l("Leave empty for 180.")
                ),
                Spot("source", _l("Source")),
                *ROUNDING,
            ),
        ),
    ),
    (
        "starting",
        _l("Temporary reliefs"),
        Shape(more_rows=(Rows("reliefs", "", _l("Add a relief"), RELIEF, _l("Relief")),)),
    ),
    ("joining", _l("Joining"), Shape(more=(*JOINING, *SHARING), more_rows=(SHARES,))),
    (
        "paying",
        _l("Instalments"),
        Shape(
            more=(Spot("instalments-from_amount", _l("For fees from"), hint=_l("Leave empty for all.")),),
            more_rows=(
                Rows(
                    "instalments-parts",
                    "",
                    _l("Add an instalment"),
                    Shape(
                        (
                            Spot("share", _l("Share"), hint=_l("For example, 1/2.")),
                            Spot("due", _l("Due"), "day", hint=_l("For example, 1 March.")),
                        )
                    ),
                    _l("Instalment"),
                ),
            ),
        ),
    ),
    (
        "early",
        _l("Early payment discount"),
        Shape(
            more_rows=(
                Rows(
                    "early_payment",
                    "",
                    _l("Add a discount"),
                    Shape(
                        (
                            Spot("until", _l("All paid by"), "day", hint=_l("For example, 1 March.")),
                            Spot("days", _l("Or days after the bill date")),
                            Spot("percent", _l("Percentage off")),
                            Spot("amount", _l("Or an amount off")),
                        )
                    ),
                    _l("Discount"),
                ),
            ),
        ),
    ),
    (
        "rising",
        _l("How amounts increase"),
        Shape(
            more=(
                Spot(
                    "indexation-of",
                    _l("What increases"),
                    "choice",
                    (("", _l("Every amount")), ("fee", _l("The fee as a whole"))),
                ),
                Spot("indexation-caps", _l("The minimum and maximum also increase"), "choice", YES_NO),
                Spot("indexation-rounding-mode", _l("Rounding"), "choice", MODES),
                Spot("indexation-rounding-to", _l("Rounded to")),
            ),
            more_rows=(
                Rows(
                    "indexation-rises",
                    "",
                    _l("Add an increase"),
                    Shape(
                        (
                            Spot("from_year", _l("From year")),
                            Spot("percent", _l("Percent")),
                            Spot("every_year", _l("Repeat each year"), "choice", NO_YES),
                        )
                    ),
                    _l("Increase"),
                ),
            ),
        ),
    ),
    (
        "weights",
        _l("Votes by dues"),
        Shape(
            more=(
                Spot("votes-category_cap", _l("No category above"), hint=_l("A share of all votes, such as 1/3.")),
                Spot("votes-member_cap", _l("Maximum per member")),
                Spot("votes-formula", _l("Formula instead of bands"), hint=_l("For example, ceil(paid^0.7/1000).")),
            ),
            more_rows=(
                Rows(
                    "votes-bands",
                    _l("Bands"),
                    _l("Add a band"),
                    Shape(
                        (
                            Spot("end", _l("Dues"), "choice", ENDS),
                            Spot("limit", _l("Limit")),
                            Spot("votes", _l("Votes")),
                        )
                    ),
                    _l("Band"),
                ),
            ),
        ),
    ),
    (
        "counted",
        _l("Facts and figures about members"),
        Shape(
            more_rows=(
                Rows(
                    "units",
                    _l("Units"),
                    _l("Add a unit"),
                    Shape(
                        (Spot("name", _l("Name"), "names"), Spot("label", _l("In the singular"))),
                        more=(
                            Spot("plural", _l("In the plural")),
                            Spot("fractions", _l("Kind"), "choice", KINDS_OF_UNIT),
                            Spot("least", _l("Lowest possible")),
                            Spot("most", _l("Highest possible")),
                        ),
                    ),
                    _l("Unit"),
                    quiet=True,
                ),
                Rows(
                    "attributes",
                    _l("Attributes"),
                    _l("Add an attribute"),
                    Shape((Spot("name", _l("Name"), "names"), Spot("default", _l("If no information is available")))),
                    _l("Attribute"),
                    quiet=True,
                ),
            ),
        ),
    ),
)
"""The first is the table; the others are shown when something is filled in or they are asked for."""


YEARS = (1900, 2200)
MOST_ROWS = 200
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
    note: str = ""
    fields: list[str] = field(default_factory=list)
    lists: list["Listing"] = field(default_factory=list)
    more: bool = False

    @property
    def flat(self) -> bool:
        return not self.lists and len(self.fields) <= FLAT


@dataclass(slots=True)
class Listing:
    """A list in the form; ``kinds`` are the parts of a fee one may add."""

    name: str
    title: Any
    add: Any
    groups: list[FieldGroup]
    kinds: dict[str, Any]


class EditorForm(EditForm):
    """``from_year`` and, beside it, a field for each value of ``node``; ``sections`` says where they stand."""

    from_year = IntegerField(_l("From year"), [Required(), NumberRange(*YEARS)])
    small_amount = small_amount_field()
    node: editing.Node
    sections: list[FieldGroup]
    unread: dict[str, list[str]]
    """By field, why what was typed there is not in ``node``."""
    doubts: list[str]
    """How each typed day was read that could also be another."""

    @property
    def rules(self) -> Listing:
        return self.sections[0].lists[0]

    def document(self) -> str:
        return editing.document_text(self.node)

    def refuse(self, faults: Sequence[str]) -> None:
        """Put each fault of the tariff at the field whose place it names, and the others above the form."""
        for name, reasons in self.unread.items():
            self[name].errors = [" ".join(reasons)]
        names = [str(found.name) for found in self]
        for name, message in editing.sorted_faults(faults, self.node, names):
            if name:
                self[name].errors = [*self[name].errors, message]
            else:
                self.form_errors: list[str] = [*self.form_errors, message]


def node_of(text: str) -> editing.Node:
    """The document ``text`` in the shape of the form; InputError when it is no JSON object."""
    found = load(text)
    if not isinstance(found, dict):
        raise InputError(_("A fee scale must be an object in braces."))
    return editing.opened(found)


def editor(node: editing.Node, categories: Sequence[Any], sent: MultiDict[str, str] | None = None) -> EditorForm:
    """Build the form that edits a tariff, with a field for each value of its document ``node``.

    ``sent`` is what the browser sent; it replaces the values in ``node``.
    """
    walk = _Walk(node, categories, sent)
    sections = [walk.group("", title, shape, name) for name, title, shape in SECTIONS]
    # WTForms takes its fields from the class, so a class is made for the fields of this document.
    form: EditorForm = type("TariffEditor", (EditorForm,), walk.fields)(formdata=sent)
    form.node = node
    form.unread = walk.unread
    form.doubts = walk.doubts
    form.sections = sections
    return form


def sent_node(sent: MultiDict[str, str]) -> editing.Node:
    """Return the tariff document that the editor was shown with, from the form's hidden field; InputError if broken."""
    try:
        node: editing.Node = json.loads(sent.get("base", ""))
        # Converting it back only proves that it still has the shape of a tariff.
        editing.closed(node)
    except (ValueError, KeyError, TypeError, AttributeError):
        raise InputError(_("The form could not be read. Open the draft again.")) from None
    return node


class _Walk:
    """Goes through a document along the shapes, takes in what was typed and makes the fields."""

    def __init__(self, node: editing.Node, categories: Sequence[Any], sent: MultiDict[str, str] | None) -> None:
        self.node = node
        self.sent = sent
        self.categories = [(category.code, f"{category.code} {category.name}") for category in categories]
        self.fields: dict[str, Field] = {}
        self.unread: dict[str, list[str]] = {}
        self.doubts: list[str] = []

    def group(self, path: str, title: Any, shape: Shape, name: str = "") -> FieldGroup:
        """Make the fields for the part of the tariff at ``path``, and return them as a group for the editor's template.

        ``shape`` lists its usual fields and lists, and rarer ones (``more``). Those appear only if they are filled in
        or the user has opened the group. A top-level section has no path, and is known by its ``name``.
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
        group.lists = [self.listing(path, rows) for rows in (*shape.rows, *more_rows)]
        # Something is still left out, so the page offers to show all.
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
            # What was typed goes into the document first, so that the field shows it.
            self.take(name, spot)
            self.fields[name] = self.made(name, spot)
            yield name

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
        if self.sent is not None:
            typed = self.sent.get(name, "").strip()
            if spot.kind == "categories":
                holder[key] = self.sent.getlist(name)
            elif spot.kind == "day":
                holder[key] = self.read_day(typed)
            elif key in TEXTS:
                holder[key] = typed
            elif holder.get(key) != typed:  # what nobody touched is a number already
                if key in PERCENT:
                    # The field counts in percent already. Turkish writes the sign first.
                    typed = typed.strip("%").strip()
                try:
                    holder[key] = read_number(typed, get_cluster().currency, is_small=key in SMALL_NUMBERS)
                except InputError as unclear:
                    self.unread[name] = list(unclear.faults)

    def read_day(self, typed: str) -> str:
        if typed.isascii() and typed.isdigit() and self.node.get("period"):
            # A day without a month is that day of the first month of each period.
            return f"01-{typed:0>2}"
        day = read_year_day(typed, country_here())
        if day.is_ambiguous:
            doubt = _(
                "%(text)s was read as %(day)s. If you meant another day, write the month as a word.",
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
            other = [(value, value)] if value and value not in known else []
            choices = [SelectChoice(*choice) for choice in [*spot.choices, *other]]
            return SelectField(spot.label, choices=choices, default=value or "", description=spot.hint)
        if spot.kind == "day" and value:
            value = day_in_words(str(value))
        # The browser suggests the known names of units and attributes from the page's list "names".
        offers = {"list": "names"} if spot.kind == "names" else {}
        return StringField(
            spot.label, default=value or "", description=spot.hint, render_kw={"autocomplete": "off"} | offers
        )

    def listing(self, path: str, rows: Rows) -> Listing:
        """Return one list of the tariff for the editor, with a group of fields for each of its rows.

        A list without a shape holds the parts of a fee, and offers their kinds to add.
        """
        name = _joined(path, rows.key)
        found = self.value(name)
        listed = found if isinstance(found, list) else []
        groups = [self.row(f"{name}-{number}", row, rows, number) for number, row in enumerate(listed[:MOST_ROWS], 1)]
        return Listing(name, rows.title, rows.add, groups, KIND_NAMES if rows.shape is None else {})

    def row(self, path: str, row: Any, rows: Rows, number: int) -> FieldGroup:
        """Return the group of fields for row ``number`` of a list in the tariff editor."""
        # The parts of a fee each have the fields of their kind: fixed, per unit, bands and so on.
        if rows.shape is None:
            kind = editing.kind_of(row)
            return self.group(path, KIND_NAMES.get(kind, kind), COMPONENTS.get(kind, COMPONENTS["fixed"]))
        group = self.group(path, f"{rows.row} {number}", rows.shape)
        # A rule is headed by whom it applies to, and what it counts.
        if rows.key == "rules":
            group.title = self.whom(row)
            group.note = self.unit(row.get("unit", ""))
        return group

    def whom(self, row: editing.Node) -> str:
        """Say to whom a row of the tariff applies: its categories, further conditions and formula."""
        # Each choice reads "CODE Name".
        names = {code: text.partition(" ")[2] for code, text in self.categories}
        conditions = [names.get(code, code) for code in row["category"]]
        conditions += [f"{other['name']}: {other['values']}" for other in row["others"] if other.get("name")]
        if row.get("when"):
            conditions.append(row["when"])
        return ", ".join(conditions) or row.get("name") or _("Everybody else")

    def unit(self, name: str) -> str:
        known = next((one.get("label") for one in self.node["units"] if name and one.get("name") == name), "")
        return known or (unit_called(name).label if name.isidentifier() else name)


def _joined(path: str, key: str) -> str:
    return f"{path}-{key}" if path else key
