"""Which values of a tariff the editor shows, in which order, with what words."""

from typing import Any, NamedTuple

from flask_babel import lazy_gettext as _l

MODES = (
    ("", _l("Round to the smallest currency unit (halves round up)")),
    ("half_up", _l("Round to nearest (halves round up)")),
    ("half_even", _l("Round to nearest (halves round to even)")),
    ("half_down", _l("Round to nearest (halves round down)")),
    ("up", _l("Round up")),
    ("down", _l("Round down")),
)
PERIODS = (
    ("", _l("Charge the full fee (not pro rata)")),
    ("day", _l("By the day")),
    ("month", _l("By the month")),
    ("quarter", _l("By the quarter")),
    ("half_year", _l("In six-month periods")),
)
RARE_CHOICES = {"none": _l("Never charge pro rata"), "steps": _l("According to the dates listed")}
"""Offered only in a scale that has them."""
FEE_PERIODS = (
    ("", _l("A year")),
    ("half_year", _l("Six months")),
    ("quarter", _l("Three months")),
    ("month", _l("A month")),
)
ASKED = (("", _l("As stated in the fee scale")), ("no", _l("None")), ("yes", _l("As stated here")))
NO_YES = (("", _l("No")), ("yes", _l("Yes")))
YES_NO = (("", _l("Yes")), ("no", _l("No")))
ENDS = (("below", _l("under")), ("to", _l("up to and including")))
EDGES = (("after", _l("joining after")), ("from", _l("joining on or after")))


class Spot(NamedTuple):
    """One field: its key, its words, and how it is filled in (text, day, choice, categories, months, names, price).

    ``months`` shows a number of annual fees in months. ``names`` offers the names of units. ``price`` is the amount
    per unit of a row. ``due_day`` and ``due_month`` show when dues are due in their month, quarter or half-year.

    ``quiet``: what it says is read elsewhere on the page, so it alone shows no field.
    """

    key: str
    label: Any
    kind: str = "text"
    choices: tuple[tuple[str, Any], ...] = ()
    hint: Any = ""
    quiet: bool = False


class Rows(NamedTuple):
    """A list of like things, without a shape the parts of a fee. ``quiet``: as of a field."""

    key: str
    title: Any
    add: Any = ""
    shape: Shape | None = None
    row: Any = ""
    quiet: bool = False


class Shape(NamedTuple):
    """What an object shows: at once, its lists, and what is shown where it is filled in or asked for."""

    spots: tuple[Spot, ...] = ()
    rows: tuple[Rows, ...] = ()
    more: tuple[Spot, ...] = ()
    more_rows: tuple[Rows, ...] = ()


ROUNDING = (
    Spot("rounding-mode", _l("Rounding"), "choice", MODES),
    Spot("rounding-to", _l("Rounded to"), hint=_l("For example, enter 10 to round to a multiple of 10.")),
)
COUNT_HINT = _l("A unit such as beds, or a formula.")
STEPS = Rows(
    "steps",
    _l("Bands"),
    _l("Add a band"),
    Shape(
        (
            Spot("end", _l("Band boundary"), "choice", ENDS),
            Spot("limit", _l("Limit")),
            Spot("amount", _l("Amount")),
            Spot("rate", _l("Per unit")),
        ),
        more=(Spot("from", _l("From")), Spot("above", _l("Above"))),
    ),
    _l("Band"),
)
COMPONENT_MORE = (
    Spot("label", _l("Text on the invoice")),
    Spot("when", _l("Applies only if"), hint=_l("A condition, such as category == 'HOS'.")),
    Spot("times", _l("Multiplied by"), "names"),
    Spot("floor", _l("At least")),
    Spot("cap", _l("At most")),
    *ROUNDING,
    Spot(
        "part",
        _l("How concessions apply to this part"),
        "choice",
        (("", _l("Default")), ("fixed", _l("Fixed part")), ("variable", _l("Variable part"))),
    ),
    Spot("indexed", _l("Index-linked"), "choice", YES_NO),
    Spot("prorated", _l("Charge pro rata in the first year"), "choice", YES_NO),
)
COUNTS = (
    ("", _l("Choose")),
    ("exact", _l("Do not round")),
    ("started", _l("Round up to whole blocks")),
    ("completed", _l("Round down to whole blocks")),
)
MODE = Spot(
    "mode",
    _l("How the amount per unit applies"),
    "choice",
    (
        ("", _l("To all units, at the rate of the member's band")),
        ("excess", _l("Only to units above the previous band")),
        ("sliced", _l("To the units in each band, at that band's rate")),
    ),
)
ASKED_MODE = MODE._replace(choices=(("", _l("Choose")), ("whole", MODE.choices[0][1]), *MODE.choices[1:]))
"""In the table nothing is chosen in advance, because each way gives another fee."""
COUNT = Spot("count", _l("How to count an incomplete block of units"), "choice", COUNTS)
PER = (Spot("per", _l("Charged per")), COUNT)
PERCENT = Spot(
    "of", _l("Of"), "names", hint=_l("Enter a billing unit, or leave this empty to use the fee calculated so far.")
)
COMPONENTS = {
    "fixed": Shape((Spot("fixed", _l("Amount")),), more=COMPONENT_MORE),
    "per_unit": Shape(
        (Spot("per_unit", _l("Billing unit"), "names", hint=COUNT_HINT), Spot("amount", _l("Price per unit"))),
        more=(
            Spot("free", _l("Units free of charge")),
            *PER,
            Spot("most_units", _l("Maximum units charged")),
            *COMPONENT_MORE,
        ),
    ),
    "bands": Shape(
        (Spot("bands", _l("Billing unit"), "names", hint=COUNT_HINT), MODE),
        (STEPS,),
        (*PER, *COMPONENT_MORE),
    ),
    "table": Shape(
        (
            Spot("table", _l("Based on"), "names", hint=_l("A detail recorded for each member, such as “country”.")),
            Spot("otherwise", _l("Everybody else")),
        ),
        (
            Rows(
                "amounts",
                _l("Amounts"),
                _l("Add a value"),
                Shape((Spot("value", _l("Value")), Spot("amount", _l("Amount")))),
                _l("Value"),
            ),
        ),
        COMPONENT_MORE,
    ),
    "percent": Shape((Spot("percent", _l("Percentage")), PERCENT), more=COMPONENT_MORE),
    "discount": Shape((Spot("discount", _l("Discount percentage")), PERCENT), more=COMPONENT_MORE),
    "surcharge": Shape((Spot("surcharge", _l("Surcharge percentage")), PERCENT), more=COMPONENT_MORE),
    "share_of": Shape(
        (
            Spot("share_of", _l("Total to be divided among members")),
            Spot(
                "by",
                _l("Divide according to"),
                "names",
                hint=_l("Enter a billing unit, a formula or the word “votes”. Leave empty for equal shares."),
            ),
            Spot(
                "label",
                _l("Text on the invoice"),
                hint=_l(
                    "If you use the same text in more than one place, all the members concerned will share a "
                    "single total."
                ),
            ),
        ),
        more=tuple(spot for spot in COMPONENT_MORE if spot.key in ("when", "part", "indexed", "prorated")),
    ),
    "formula": Shape((Spot("formula", _l("Formula"), "names"),), more=COMPONENT_MORE),
}
KIND_NAMES = {
    "fixed": _l("Fixed amount"),
    "per_unit": _l("Per unit"),
    "bands": _l("Bands by number of units"),
    "table": _l("Amounts by member attribute"),
    "percent": _l("Percentage"),
    "discount": _l("Discount"),
    "surcharge": _l("Surcharge"),
    "share_of": _l("Share of a total"),
    "formula": _l("Formula"),
}
OTHERS = Rows(
    "others",
    _l("Other conditions that members must meet"),
    _l("Add a condition"),
    Shape(
        (
            Spot("name", _l("Attribute"), "names", hint=_l("For example, kind, class or country.")),
            Spot("values", _l("Is one of"), hint=_l("Separate the values with commas.")),
        )
    ),
    _l("Condition"),
)
JOINING_AMOUNT = Spot("joining_fee-amount", _l("Joining fee"))
JOINING_PERCENT = Spot("joining_fee-percent", _l("Percentage of an annual fee"))
JOINING_FEES = Spot("joining_fee-annual_fees", _l("Joining fee as a multiple of the annual fee"))
FIRST_YEAR = Spot("proration-by", _l("First year"), "choice", PERIODS)
SHARING = (
    Spot(
        "proration-apply",
        _l("Apply the pro rata calculation to"),
        "choice",
        (
            ("", _l("Each component, before the cap")),
            ("after_cap", _l("The whole fee, after the cap")),
        ),
    ),
    Spot("proration-until_day", _l("Cut-off day for counting a month")),
    Spot("proration-started", _l("Count partial periods"), "choice", YES_NO),
    Spot("proration-on_leaving", _l("Charge pro rata in the last year too"), "choice", NO_YES),
)
SHARES = Rows(
    "proration-steps",
    _l("Days"),
    _l("Add a date"),
    Shape(
        (
            Spot("edge", _l("Who"), "choice", EDGES),
            Spot("day", _l("Date"), "day", hint=_l("For example, 1 March.")),
            Spot("share", _l("Pays"), hint=_l("For example, half or 3/4.")),
        )
    ),
    _l("Date"),
)
UNIT = Spot("unit", _l("Unit"), "names", hint=COUNT_HINT, quiet=True)
RULE = Shape(
    (
        Spot("fixed", _l("Fixed amount")),
        Spot("each", _l("Amount per unit"), "price"),
        Spot("floor", _l("Minimum total")),
        Spot("cap", _l("Maximum total")),
        JOINING_AMOUNT,
        FIRST_YEAR._replace(choices=(ASKED[0], ("none", PERIODS[0][1]), *PERIODS[1:])),
    ),
    more=(
        Spot("category", _l("Applies to these categories"), "categories", quiet=True),
        Spot("name", _l("Name"), quiet=True),
        UNIT,
        Spot("when", _l("Applies only if"), hint=_l("A condition, such as beds > 200.")),
        Spot("votes", _l("Number of votes, regardless of dues paid")),
        Spot("sites-count", _l("Multiplied by the number of sites"), "names"),
        Spot("sites-first", _l("Share of the fee for the first site")),
        Spot("sites-others", _l("Share of the fee for each additional site")),
        *ROUNDING,
        Spot("joining_fee-asked", _l("Joining fee"), "choice", ASKED),
        JOINING_FEES,
        JOINING_PERCENT,
        *SHARING,
        Spot(
            "exempt-as",
            _l("Exempt"),
            "choice",
            (("", _l("No, dues are payable")), ("zero", _l("Pays nothing")), ("in_kind", _l("Contributes in kind"))),
        ),
        Spot("exempt-reason", _l("Reason for exemption")),
        Spot("exempt-approved_by", _l("Exemption approved by")),
    ),
    more_rows=(
        OTHERS,
        Rows("components", _l("Other fee components")),
        SHARES,
        Rows("after_cap", _l("Added after the cap")),
    ),
)
RELIEF = Shape(
    (
        Spot("name", _l("Name")),
        Spot("annual_fees", _l("Number of annual fees covered"), hint=_l("The year of joining is the first.")),
        Spot("share", _l("Share of the fee to pay"), hint=_l("For example, 1/2 or 0.")),
        Spot("amount", _l("Amount to pay instead of the usual fee")),
        Spot("category", _l("Applies to these categories"), "categories"),
    ),
    more=(
        Spot("when", _l("Applies only if"), hint=_l("A condition, such as start_up.")),
        Spot("months", _l("Duration in months")),
        Spot("until", _l("Until"), hint=_l("The concession ends when this condition is met.")),
        Spot("fixed", _l("Proportion of the fixed part payable")),
        Spot("variable", _l("Proportion of the variable part payable")),
        Spot("votes", _l("Number of votes while the concession applies")),
        Spot("joining_fee-asked", _l("Joining fee"), "choice", ASKED),
        Spot("joining_fee-amount", _l("Joining fee amount")),
    ),
    more_rows=(OTHERS,),
)
KINDS_OF_UNIT = (("", _l("A whole number")), ("yes", _l("A decimal number")))
SECTIONS: tuple[tuple[str, Any, Shape], ...] = (
    (
        "terms",
        _l("Fee scale"),
        Shape(
            (
                Spot("period", _l("Period covered by the amounts"), "choice", FEE_PERIODS),
                Spot("name", _l("Name")),
                Spot("due", _l("Due"), "day", hint=_l("For example, 1 March.")),
                Spot("due_day", _l("Due on this day of the month"), "due_day", hint=_l("For example, 10.")),
                Spot("due_month", _l("In this month of each period"), "due_month", hint=_l("1 is its first month.")),
                Spot(
                    "vote_suspended_after",
                    _l("Days overdue before voting rights are suspended"),
                    hint=_l("Leave empty to use %(days)s days.", days=90),
                ),
            ),
            more=(
                Spot(
                    "exclusion_after",
                    _l("Days overdue before exclusion is proposed"),
                    hint=_l("Leave empty to use %(days)s days.", days=180),
                ),
                Spot("source", _l("Source")),
                *ROUNDING,
            ),
        ),
    ),
    (
        "starting",
        _l("Temporary concessions"),
        Shape(more_rows=(Rows("reliefs", "", _l("Add a concession"), RELIEF, _l("Concession")),)),
    ),
    (
        "joining",
        _l("Joining"),
        Shape(
            (
                JOINING_AMOUNT,
                Spot("joining_months", _l("Or enter it as a number of months' dues"), "months"),
                FIRST_YEAR,
            ),
            more=(JOINING_FEES._replace(quiet=True), JOINING_PERCENT, *SHARING),
            more_rows=(SHARES,),
        ),
    ),
    (
        "paying",
        _l("Instalments"),
        Shape(
            more=(
                Spot(
                    "instalments-from_amount",
                    _l("Minimum fee for instalments"),
                    hint=_l("Leave empty to apply to all fees."),
                ),
            ),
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
                            Spot("until", _l("If paid in full by"), "day", hint=_l("For example, 1 March.")),
                            Spot("days", _l("Or within this many days of the invoice date")),
                            Spot("percent", _l("Discount percentage")),
                            Spot("amount", _l("Or a fixed discount amount")),
                        )
                    ),
                    _l("Discount"),
                ),
            ),
        ),
    ),
    (
        "rising",
        _l("Fee increases"),
        Shape(
            more=(
                Spot(
                    "indexation-of",
                    _l("Increase applies to"),
                    "choice",
                    (("", _l("Each individual amount")), ("fee", _l("The fee as a whole"))),
                ),
                Spot("indexation-caps", _l("Also increase the minimum and maximum"), "choice", YES_NO),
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
                            Spot("from_year", _l("Start year")),
                            Spot("percent", _l("Percentage")),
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
        _l("Votes based on dues"),
        Shape(
            more=(
                Spot(
                    "votes-category_cap",
                    _l("Maximum per category"),
                    hint=_l("A share of the total votes, such as 1/3."),
                ),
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
        _l("Billing units and member attributes"),
        Shape(
            more_rows=(
                Rows(
                    "units",
                    _l("Units"),
                    _l("Add a unit"),
                    Shape(
                        (Spot("name", _l("Name"), "names"), Spot("label", _l("Singular"))),
                        more=(
                            Spot("plural", _l("Plural")),
                            Spot("fractions", _l("Type"), "choice", KINDS_OF_UNIT),
                            Spot("least", _l("Minimum value")),
                            Spot("most", _l("Maximum value")),
                        ),
                    ),
                    _l("Unit"),
                    quiet=True,
                ),
                Rows(
                    "attributes",
                    _l("Attributes"),
                    _l("Add an attribute"),
                    Shape((Spot("name", _l("Name"), "names"), Spot("default", _l("Default value")))),
                    _l("Attribute"),
                    quiet=True,
                ),
            ),
        ),
    ),
)
"""All but the table of fees. A section without ``spots`` is shown only in a scale that has something of it."""
