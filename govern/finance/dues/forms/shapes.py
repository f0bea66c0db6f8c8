"""Which values of a tariff the editor shows, in which order, with what words."""

from typing import Any, NamedTuple

from flask_babel import lazy_gettext as _l

MODES = (
    ("", _l("To the minor unit, half up")),
    ("half_up", _l("Nearest, half up")),
    ("half_even", _l("Nearest, half even")),
    ("half_down", _l("Nearest, half down")),
    ("up", _l("Round up")),
    ("down", _l("Round down")),
)
PERIODS = (
    ("", _l("Not pro rata: the whole fee")),
    ("none", _l("Never shared")),
    ("day", _l("By the day")),
    ("month", _l("By the month")),
    ("quarter", _l("By the quarter")),
    ("half_year", _l("By the half-year")),
    ("steps", _l("By the dates listed")),
)
FEE_PERIODS = (
    ("", _l("A year")),
    ("half_year", _l("A half-year")),
    ("quarter", _l("A quarter")),
    ("month", _l("A month")),
)
ASKED = (("", _l("As stated in the fee scale")), ("no", _l("None")), ("yes", _l("As stated here")))
NO_YES = (("", _l("No")), ("yes", _l("Yes")))
YES_NO = (("", _l("Yes")), ("no", _l("No")))
ENDS = (("below", _l("under")), ("to", _l("up to and including")))
EDGES = (("after", _l("joining after")), ("from", _l("joining on or after")))


class Spot(NamedTuple):
    """One field: its key, its words, and how it is filled in (text, day, choice, categories; ``names``: offers units).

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
    add: Any
    shape: "Shape | None" = None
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
    Spot("rounding-to", _l("Rounded to"), hint=_l("An increment, such as 10.")),
)
COUNT_HINT = _l("A unit such as beds, or a formula.")
STEPS = Rows(
    "steps",
    _l("Bands"),
    _l("Add a band"),
    Shape(
        (
            Spot("end", _l("Ends"), "choice", ENDS),
            Spot("limit", _l("Limit")),
            Spot("amount", _l("Amount")),
            Spot("rate", _l("Per unit")),
        )
    ),
    _l("Band"),
)
COMPONENT_MORE = (
    Spot("label", _l("Text on the bill")),
    Spot("when", _l("Only when"), hint=_l("A condition, such as category == 'HOS'.")),
    Spot("times", _l("Times"), "names"),
    Spot("floor", _l("At least")),
    Spot("cap", _l("At most")),
    *ROUNDING,
    Spot(
        "part",
        _l("For reliefs"),
        "choice",
        (("", _l("As usual")), ("fixed", _l("Fixed part")), ("variable", _l("Variable part"))),
    ),
    Spot("indexed", _l("Increases with the index"), "choice", YES_NO),
    Spot("prorated", _l("Pro rata in the first year"), "choice", YES_NO),
)
COUNTS = (("", _l("Exactly")), ("started", _l("Started blocks")), ("completed", _l("Completed blocks")))
WHOLE = (
    ("", _l("By the band for the total count")),
    ("excess", _l("The amount for the band, plus the excess over the previous band")),
    ("sliced", _l("Each portion at the rate for its band")),
)
PER = (
    Spot("per", _l("Charged per"), hint=_l("For example, 1000.")),
    Spot("count", _l("How these are counted"), "choice", COUNTS),
)
PERCENT = Spot("of", _l("Of"), "names", hint=_l("A unit; leave empty for the fee so far."))
COMPONENTS = {
    "fixed": Shape((Spot("fixed", _l("Amount")),), more=COMPONENT_MORE),
    "per_unit": Shape(
        (Spot("per_unit", _l("Counts"), "names", hint=COUNT_HINT), Spot("amount", _l("Price per unit"))),
        more=(
            Spot("free", _l("Free units")),
            *PER,
            Spot("most_units", _l("Maximum units charged")),
            *COMPONENT_MORE,
        ),
    ),
    "bands": Shape(
        (Spot("bands", _l("Counts"), "names", hint=COUNT_HINT), Spot("mode", _l("Charged"), "choice", WHOLE)),
        (STEPS,),
        (*PER, *COMPONENT_MORE),
    ),
    "table": Shape(
        (
            Spot("table", _l("By"), "names", hint=_l("An attribute such as country.")),
            Spot("otherwise", _l("All others")),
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
    "discount": Shape((Spot("discount", _l("Percentage taken off")), PERCENT), more=COMPONENT_MORE),
    "surcharge": Shape((Spot("surcharge", _l("Percentage added")), PERCENT), more=COMPONENT_MORE),
    "share_of": Shape(
        (
            Spot("share_of", _l("Total that members share")),
            Spot("by", _l("Shared by"), "names", hint=_l("A unit, a formula, or votes; leave empty for equal shares.")),
            Spot("label", _l("Text on the bill"), hint=_l("Shares with the same text belong to the same total.")),
        ),
        more=tuple(spot for spot in COMPONENT_MORE if spot.key in ("when", "part", "indexed", "prorated")),
    ),
    "formula": Shape((Spot("formula", _l("Formula"), "names"),), more=COMPONENT_MORE),
}
KIND_NAMES = {
    "fixed": _l("Fixed amount"),
    "per_unit": _l("Per unit"),
    "bands": _l("Bands by count"),
    "table": _l("Table by attribute"),
    "percent": _l("Percentage"),
    "discount": _l("Discount"),
    "surcharge": _l("Surcharge"),
    "share_of": _l("Share of a total"),
    "formula": _l("Formula"),
}
OTHERS = Rows(
    "others",
    _l("Other conditions for members"),
    _l("Add a condition"),
    Shape(
        (
            Spot("name", _l("Attribute"), "names", hint=_l("For example, kind, class or country.")),
            Spot("values", _l("Is one of"), hint=_l("Separate them with commas.")),
        )
    ),
    _l("Condition"),
)
JOINING = (
    Spot("joining_fee-annual_fees", _l("Annual fees on joining")),
    Spot("joining_fee-percent", _l("Percentage of an annual fee")),
    Spot("joining_fee-amount", _l("Amount on joining")),
)
SHARING = (
    Spot("proration-by", _l("First year"), "choice", PERIODS),
    Spot(
        "proration-apply",
        _l("Shared"),
        "choice",
        (
            ("", _l("Reduce each part first, then apply the highest amount")),
            ("after_cap", _l("The whole fee, after the cap")),
        ),
    ),
    Spot("proration-until_day", _l("Last day of a month that counts")),
    Spot("proration-started", _l("A part period is counted"), "choice", YES_NO),
    Spot("proration-on_leaving", _l("The last year is pro rata too"), "choice", NO_YES),
)
SHARES = Rows(
    "proration-steps",
    _l("Days"),
    _l("Add a date"),
    Shape(
        (
            Spot("edge", _l("Who"), "choice", EDGES),
            Spot("day", _l("Day"), "day", hint=_l("For example, 1 March.")),
            Spot("share", _l("Pays"), hint=_l("For example, half or 3/4.")),
        )
    ),
    _l("Day"),
)
RULE = Shape(
    (Spot("fixed", _l("Fixed")), Spot("each", _l("Per unit")), Spot("cap", _l("At most"))),
    more=(
        Spot("category", _l("For the categories"), "categories", quiet=True),
        Spot("name", _l("Name"), quiet=True),
        Spot("unit", _l("Unit"), "names", hint=COUNT_HINT, quiet=True),
        Spot("floor", _l("At least")),
        Spot("when", _l("Only when"), hint=_l("A condition, such as beds > 200.")),
        Spot("votes", _l("Votes, regardless of what it pays")),
        Spot("sites-count", _l("Multiplied by the number of sites"), "names"),
        Spot("sites-first", _l("First site pays")),
        Spot("sites-others", _l("Each additional site pays")),
        *ROUNDING,
        Spot("joining_fee-asked", _l("Joining fee"), "choice", ASKED),
        *JOINING,
        *SHARING,
        Spot(
            "exempt-as",
            _l("Exempt"),
            "choice",
            (("", _l("No, it pays")), ("zero", _l("Pays nothing")), ("in_kind", _l("Contributes in kind"))),
        ),
        Spot("exempt-reason", _l("Why it is exempt")),
        Spot("exempt-approved_by", _l("Exemption approved by")),
    ),
    more_rows=(
        OTHERS,
        Rows("components", _l("Other parts of the fee"), _l("Add")),
        SHARES,
        Rows("after_cap", _l("Added after the cap"), _l("Add")),
    ),
)
RELIEF = Shape(
    (
        Spot("name", _l("Name")),
        Spot("when", _l("Only when"), hint=_l("A condition, such as start_up.")),
        Spot("annual_fees", _l("For this many annual fees")),
        Spot("share", _l("Share of the fee to pay"), hint=_l("For example, 1/2 or 0.")),
    ),
    more=(
        Spot("category", _l("For the categories"), "categories"),
        Spot("months", _l("For this many months")),
        Spot("until", _l("Until"), hint=_l("A condition that ends it.")),
        Spot("fixed", _l("Share of the fixed part to pay")),
        Spot("variable", _l("Share of the variable part to pay")),
        Spot("amount", _l("Pays instead")),
        Spot("votes", _l("Votes in the meantime")),
        Spot("joining_fee-asked", _l("Joining fee"), "choice", ASKED),
        Spot("joining_fee-amount", _l("Amount on joining")),
    ),
    more_rows=(OTHERS,),
)
