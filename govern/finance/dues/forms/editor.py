"""The form of a tariff: a table of who pays what, and below it the other terms that the tariff has."""

import json
import re
from collections.abc import Collection, Sequence
from typing import Any

from flask_babel import lazy_gettext as _l
from werkzeug.datastructures import MultiDict
from wtforms import Field, IntegerField
from wtforms.validators import NumberRange

from govern.finance.dues.forms import fee_table
from govern.finance.dues.forms.count_labels import Labels
from govern.finance.dues.forms.editor_fields import MOST_ROWS, FieldGroup, Walk
from govern.finance.dues.forms.editor_rows import JOINING, FeeRow, fee_row
from govern.finance.dues.forms.shapes import SECTIONS
from govern.finance.dues.forms.small_amount import small_amount_field
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tariffs import editing
from govern.tariffs.places import load
from govern.web.forms import EditForm, Required

YEARS = (1900, 2200)
RELIEVED = ("share", "fixed", "variable", "amount", "votes")
RULE_FIELD = re.compile(r"^rules-(\d+)")


class EditorForm(EditForm):
    """``from_year`` and, beside it, a field for each value of ``node``; ``sections`` says where they stand."""

    from_year = IntegerField(_l("Start year"), [Required(), NumberRange(*YEARS)])
    small_amount = small_amount_field()
    node: editing.Node
    rows: list[FeeRow]
    sections: list[FieldGroup]
    unread: dict[str, list[str]]
    """By field, why what was typed there is not in ``node``."""
    doubts: list[str]
    """How each typed day was read that could also be another."""

    def section(self, name: str) -> FieldGroup:
        return next(section for section in self.sections if section.name == name)

    def own_terms(self, key: str) -> list[tuple[str, Field]]:
        """Return (whom, field) for each row's own joining fee or first year. A single row seldom has one."""
        fields = [(row.title, self[row.cells[key]]) for row in self.rows if key in row.cells]
        return fields if len(fields) > 1 or any(field.data for _whom, field in fields) else []

    def has_row_for_others(self) -> bool:
        return len(self.rows) > 1 and any(map(fee_table.is_for_all, self.node["rules"]))

    def has_one_vote_each(self) -> bool:
        return bool(editing.closed(self.node).get("votes") == {"bands": [{"votes": 1}]})

    def document(self) -> str:
        saved, _numbers = fee_table.to_save(self.node)
        return editing.document_text(saved)

    def check_rows(self) -> None:
        """Note what a table needs before it can be saved, though not while rows are being added."""
        for row in self.rows:
            if row.lacks_label:
                self.unread[row.cells["counts"]] = [_("Enter the unit to count, such as beds or employees.")]
        for number, relief in enumerate(self.node["reliefs"][:MOST_ROWS], 1):
            if not any(map(relief.get, RELIEVED)) and not relief["joining_fee"].get("asked"):
                self.unread[f"reliefs-{number}-share"] = [_("Enter the share of the fee, or the amount to pay.")]

    def refuse(self, faults: Sequence[str]) -> None:
        """Put each fault of the tariff at the field whose place it names, and the others above the form."""
        for name, reasons in self.unread.items():
            self[name].errors = [str(reason) for reason in reasons]
        # Faults count the rules that are saved, and the page has empty rows between them.
        saved, numbers = fee_table.to_save(self.node)
        places = {row: place for place, row in enumerate(numbers, 1)}
        fields = {_renumbered(str(found.name), places): found for found in self}
        for name, message in editing.sorted_faults(faults, saved, fields):
            if name:
                fields[name].errors = [*fields[name].errors, message]
            else:
                self.form_errors: list[str] = [*self.form_errors, message]


def _renumbered(name: str, places: dict[int, int]) -> str:
    return RULE_FIELD.sub(lambda rule: f"rules-{places.get(int(rule[1]), 0)}", name)


def node_of(text: str, categories: Sequence[Any]) -> editing.Node:
    """The document ``text`` in the shape of the form; InputError when it is no JSON object."""
    found = load(text)
    if not isinstance(found, dict):
        raise InputError(_("A fee scale must be a JSON object, enclosed in curly brackets."))
    return fee_table.lay_out(editing.opened(found), categories)


def editor(
    node: editing.Node,
    categories: Sequence[Any],
    sent: MultiDict[str, str] | None = None,
    with_figures: Collection[str] = (),
) -> EditorForm:
    """Build the form that edits a tariff, with a field for each value of its document ``node``.

    ``sent`` is what the browser sent; it replaces the values in ``node``. ``with_figures``: the keys of the counts for
    which members have figures.
    """
    walk = Walk(node, categories, sent)
    walk.plain.add(JOINING)
    # The sections come first, because pasted bands are checked against the period.
    sections = [walk.group("", title, shape, name) for name, title, shape in SECTIONS]
    labels = Labels(node, categories, with_figures)
    rows = [fee_row(walk, number, labels) for number in fee_table.in_order(node["rules"])[:MOST_ROWS]]
    # WTForms takes its fields from the class, so a class is made for the fields of this document.
    form: EditorForm = type("TariffEditor", (EditorForm,), walk.fields)(formdata=sent)
    form.node = node
    form.unread = walk.unread
    form.doubts = walk.doubts
    form.rows = rows
    form.sections = sections
    return form


def sent_node(sent: MultiDict[str, str]) -> editing.Node:
    """Return the tariff document that the editor was shown with, from the form's hidden field; InputError if broken."""
    try:
        node: editing.Node = json.loads(sent.get("base", ""))
        # Converting it back only proves that it still has the shape of a tariff.
        editing.closed(node)
        fee_table.to_save(node)
    except ValueError, KeyError, TypeError, AttributeError:
        raise InputError(_("The form could not be read. Open the draft again.")) from None
    return node
