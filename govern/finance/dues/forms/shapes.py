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
    ("day", _l("By the day")),
    ("month", _l("By the month")),
    ("quarter", _l("By the quarter")),
    ("half_year", _l("By the half-year")),
)
RARE_CHOICES = {"none": _l("Never shared"), "steps": _l("By the dates listed")}
"""Offered only in a scale that has them."""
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
    """One field: its key, its words, and how it is filled in (text, day, choice, categories, months, names).

    ``months`` shows a number of annual fees in months. ``names`` offers the names of units.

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
        ),
        more=(Spot("from", _l("From")), Spot("above", _l("Above"))),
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
MODE = Spot(
    "mode",
    _l("The amount for each is charged"),
    "choice",
    (
        ("", _l("For all units, at the price of the member's band")),
        ("excess", _l("Only for the units above the band before")),
        ("sliced", _l("Band by band, adding up all that the member reaches")),
    ),
)
ASKED_MODE = MODE._replace(choices=(("", _l("Choose")), ("whole", MODE.choices[0][1]), *MODE.choices[1:]))
"""In the table nothing is chosen in advance, because each way gives another fee."""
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
        (Spot("bands", _l("Counts"), "names", hint=COUNT_HINT), MODE),
        (STEPS,),
        (*PER, *COMPONENT_MORE),
    ),
    "table": Shape(
        (
            Spot("table", _l("By"), "names", hint=_l("An attribute such as country.")),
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
JOINING_AMOUNT = Spot("joining_fee-amount", _l("Joining fee"))
JOINING_PERCENT = Spot("joining_fee-percent", _l("Percentage of an annual fee"))
JOINING_FEES = Spot("joining_fee-annual_fees", _l("Annual fees on joining"))
FIRST_YEAR = Spot("proration-by", _l("First year"), "choice", PERIODS)
SHARING = (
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
UNIT = Spot("unit", _l("Unit"), "names", hint=COUNT_HINT, quiet=True)
RULE = Shape(
    (
        Spot("fixed", _l("Fixed amount")),
        Spot("each", _l("Amount for each")),
        Spot("floor", _l("Minimum in total")),
        Spot("cap", _l("Maximum in total")),
        JOINING_AMOUNT,
    ),
    more=(
        Spot("category", _l("For the categories"), "categories", quiet=True),
        Spot("name", _l("Name"), quiet=True),
        UNIT,
        Spot("when", _l("Only when"), hint=_l("A condition, such as beds > 200.")),
        Spot("votes", _l("Votes, regardless of what it pays")),
        Spot("sites-count", _l("Multiplied by the number of sites"), "names"),
        Spot("sites-first", _l("First site pays")),
        Spot("sites-others", _l("Each additional site pays")),
        *ROUNDING,
        Spot("joining_fee-asked", _l("Joining fee"), "choice", ASKED),
        JOINING_FEES,
        JOINING_PERCENT,
        FIRST_YEAR,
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
        Rows("components", _l("Other parts of the fee")),
        SHARES,
        Rows("after_cap", _l("Added after the cap")),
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
                    hint=_l("Leave empty for %(days)s.", days=90),
                ),
            ),
            more=(
                Spot(
                    "exclusion_after",
                    _l("Days overdue before exclusion is proposed"),
                    hint=_l("Leave empty for %(days)s.", days=180),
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
    (
        "joining",
        _l("Joining"),
        Shape(
            (
                JOINING_AMOUNT,
                Spot("joining_months", _l("Or in months of dues"), "months"),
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
                            Spot("percent", _l("Percentage taken off")),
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
"""All but the table of fees. A section without ``spots`` is shown only in a scale that has something of it."""
