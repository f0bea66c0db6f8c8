"""The fields of one row in the table of fees: its amounts, what it counts, and its bands."""

from dataclasses import dataclass, field

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel.speaklater import LazyString
from wtforms import RadioField, StringField, TextAreaField
from wtforms.validators import Optional

from govern.finance.dues.forms import fee_table
from govern.finance.dues.forms.count_labels import Labels
from govern.finance.dues.forms.editor_fields import FieldGroup, Walk
from govern.finance.dues.forms.plain_bands import (
    SPARE_ROWS,
    add_spare_rows,
    count_used,
    has_rates,
    limit_text,
    rate_of,
    take_bands,
)
from govern.finance.dues.forms.prices import Price, price_text
from govern.finance.dues.forms.shapes import ASKED_MODE, COUNT, RULE, UNIT
from govern.tariffs import editing, key_of_label
from govern.tariffs.model import YEAR
from govern.tariffs.parts import MOST_STEPS
from govern.web.amounts import number_for_form
from govern.web.choices import SelectChoice

JOINING = "joining_fee-amount"
FIRST_YEAR = "proration-by"
AMOUNTS = ("fixed", "each", "floor", "cap", JOINING)
LONGEST_LABEL = 60
SAME_COUNT = (("yes", _l("Yes, keep the members' current figures")), ("no", _l("No, ask members for new figures")))


@dataclass(slots=True)
class FeeRow:
    """What the template shows of a rule.

    ``cells``: the name of each field of the table, by column. ``others``: what the rule says besides. ``bands``: the
    place of its table of bands, which has ``band_count`` rows. ``question``: a field that asks about a new label.
    """

    name: str
    title: str
    others: FieldGroup
    cells: dict[str, str] = field(default_factory=dict)
    bands: str = ""
    band_count: int = 0
    has_rates: bool = False
    first_empty_band: int = 1
    question: str = ""
    block_counts: list[str] = field(default_factory=list)
    """The fields that say how an incomplete block of units counts."""
    lacks_label: bool = False


def fee_row(walk: Walk, number: int, labels: Labels) -> FeeRow:
    """Make the fields for the rule with this number, and take in what was typed there."""
    path = f"rules-{number}"
    rule = walk.value(path)
    sent = set(walk.sent or ())
    amounts = {column: f"{path}-{column}" for column in AMOUNTS}
    bands = _place_of_bands(walk, path)
    key = fee_table.count_of(rule)
    # A row that counts by a formula shows that, in place of a label.
    has_label = not key or key.isidentifier()
    if f"{path}-counts" in sent:
        walk.plain.update(amounts.values())
    walk.elsewhere.add(bands)

    shape = RULE if has_label else RULE._replace(spots=(*RULE.spots, UNIT))
    others = walk.group(path, "", shape)
    others.title = _whom(walk, rule)
    row = FeeRow(path, others.title, others, bands=bands)
    cells = amounts | {FIRST_YEAR: f"{path}-{FIRST_YEAR}"}
    row.cells = {column: name for column, name in cells.items() if name in others.fields}
    others.fields = [name for name in dict.fromkeys(others.fields) if name not in cells.values()]
    if rule.get("each_per"):
        _add_block_count(walk, row, path, "each_count", price_text(Price(rule["each"], rule["each_per"])))
    if bands:
        _add_bands(walk, row)
    if has_label and f"{path}-unit" not in sent:
        _add_label(walk, row, labels)
    return row


def _add_block_count(walk: Walk, row: FeeRow, path: str, key: str, price: str = "") -> None:
    """Ask what 8.5 million count as at a price for each million. Statutes differ, so nothing is chosen in advance."""
    # The cell of the table may be too narrow to show the whole price.
    walk.add(path, COUNT._replace(key=key, hint=price))
    name = f"{path}-{key}"
    row.block_counts.append(name)
    if walk.sent is not None and not walk.value(name):
        walk.unread[name] = [_("Choose how to count an incomplete block of units.")]


def _place_of_bands(walk: Walk, path: str) -> str:
    """Return the place of a rule's plain bands, or ""."""
    rule = walk.value(path)
    plain = fee_table.plain_bands_of(rule)
    for number, part in enumerate(rule["components"], 1):
        place = f"{path}-components-{number}"
        # Bands that became plain in a form that was then refused still stand there with a field for each term.
        is_sent_in_full = walk.sent is not None and f"{place}-bands" in walk.sent
        if part is plain and not is_sent_in_full:
            return place
    return ""


def _whom(walk: Walk, rule: editing.Node) -> str:
    """Say to whom a row of the tariff applies: its categories, further conditions and formula."""
    # Each choice reads "CODE Name".
    names = {code: text.partition(" ")[2] for code, text in walk.categories}
    conditions = [names.get(code, code) for code in rule["category"]]
    conditions += [f"{other['name']}: {other['values']}" for other in rule["others"] if other.get("name")]
    if rule.get("when"):
        conditions.append(rule["when"])
    if conditions:
        return ", ".join(conditions)
    return str(_("All members") if len(walk.node["rules"]) == 1 else _("Everybody else"))


def _add_bands(walk: Walk, row: FeeRow) -> None:
    part = walk.value(row.bands)
    is_rate_sent = any(name.startswith(f"{row.bands}-") and name.endswith("-rate") for name in walk.sent or ())
    # No scale has more bands, so only empty rows can go.
    del part["steps"][MOST_STEPS + SPARE_ROWS :]
    row.has_rates = has_rates(part) or is_rate_sent
    if row.has_rates:
        walk.add(row.bands, ASKED_MODE)
    if walk.sent is not None:
        walk.unread |= take_bands(part, row.bands, walk.sent, walk.node.get("period") or YEAR)
    if part.get("per"):
        _add_block_count(walk, row, row.bands, "count")
    add_spare_rows(part["steps"])
    steps = part["steps"]
    row.band_count = len(steps)
    row.first_empty_band = count_used(steps) + 1
    for number, step in enumerate(steps, 1):
        place = f"{row.bands}-steps-{number}"
        walk.fields[f"{place}-limit"] = _cell(_l("Up to and including"), limit_text(step))
        walk.fields[f"{place}-amount"] = _cell(_l("Amount"), number_for_form(step.get("amount", "")))
        if row.has_rates:
            walk.fields[f"{place}-rate"] = _cell(_l("Amount per unit"), price_text(rate_of(step, part)))
    walk.fields[f"{row.bands}-pasted"] = TextAreaField(
        _l("Or paste the table"),
        description=_l(
            "Enter one band per line, with the amount at the end. What you paste will replace the existing rows."
        ),
    )


def _cell(label: str | LazyString, value: str) -> StringField:
    return StringField(label, default=value, render_kw={"autocomplete": "off"})


def _add_label(walk: Walk, row: FeeRow, labels: Labels) -> None:
    """Make the field for what a row counts, and give the row the count that was typed there."""
    rule = walk.value(row.name)
    name = f"{row.name}-counts"
    shown = labels.shown(fee_table.count_of(rule))
    row.cells["counts"] = name
    walk.fields[name] = _cell(_l("Billing unit"), shown)
    if walk.sent is None or name not in walk.sent:
        return
    typed = " ".join(walk.sent[name].split())
    if len(typed) > LONGEST_LABEL:
        walk.unread[name] = [_("Shorten this to %(most)s characters or fewer.", most=LONGEST_LABEL)]
    elif typed and typed != shown:
        _take_label(walk, row, labels, typed)
    has_bands = row.first_empty_band > 1
    row.lacks_label = not typed and bool(rule.get("each") or has_bands)


def _take_label(walk: Walk, row: FeeRow, labels: Labels, label: str) -> None:
    """Give a row the count with a new label. Only the person knows whether that is the old count by another name."""
    rule = walk.value(row.name)
    old = fee_table.count_of(rule)
    key = labels.find(label, old)
    if not key and labels.has_figures(old):
        name = f"{row.name}-same"
        question = _("Is “%(new)s” the same billing unit as “%(old)s”?", new=label, old=labels.shown(old))
        choices = [SelectChoice(*choice) for choice in SAME_COUNT]
        answer = walk.sent.get(name) if walk.sent else None
        if answer not in dict(SAME_COUNT):
            walk.fields[name] = RadioField(question, [Optional()], choices=choices)
            walk.unread[name] = [_("Choose yes or no.")]
            row.question = name
            return
        key = old if answer == "yes" else ""
    key = key or key_of_label(label)
    labels.describe(key, label)
    if key != old:
        labels.give_up(old)
        fee_table.set_count(rule, key)
