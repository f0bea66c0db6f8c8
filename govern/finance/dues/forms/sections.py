"""The cards of the tariff editor, in order, with what each shows."""

from typing import Any

from flask_babel import lazy_gettext as _l

from govern.finance.dues.forms.shapes import (
    ENDS,
    JOINING,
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

KINDS_OF_UNIT = (("", _l("A count, whole")), ("yes", _l("Money or parts, with fractions")))
SECTIONS: tuple[tuple[str, Any, Shape], ...] = (
    (
        "terms",
        _l("Tariff"),
        Shape(
            (Spot("name", _l("Name")), Spot("due", _l("Due"), hint=_l("Month and day, such as 02-28."))),
            (Rows("rules", _l("Who pays what"), _l("Add a row"), RULE, _l("Row")),),
            (
                Spot("vote_suspended_after", _l("Vote suspended after so many days late"), hint=_l("Empty for 90.")),
                Spot("exclusion_after", _l("Exclusion proposed after so many days late"), hint=_l("Empty for 180.")),
                Spot("source", _l("Source")),
                *ROUNDING,
            ),
        ),
    ),
    (
        "starting",
        _l("Reliefs for a time"),
        Shape((), (), (), (Rows("reliefs", "", _l("Add a relief"), RELIEF, _l("Relief")),)),
    ),
    ("joining", _l("Joining"), Shape((), (), (*JOINING, *SHARING), (SHARES,))),
    (
        "paying",
        _l("Instalments"),
        Shape(
            (),
            (),
            (Spot("instalments-from_amount", _l("For fees from"), hint=_l("Empty for all.")),),
            (
                Rows(
                    "instalments-parts",
                    "",
                    _l("Add an instalment"),
                    Shape((Spot("share", _l("Share"), hint=_l("Such as 1/2.")), Spot("due", _l("Due")))),
                    _l("Instalment"),
                ),
            ),
        ),
    ),
    (
        "early",
        _l("Less for who pays early"),
        Shape(
            (),
            (),
            (),
            (
                Rows(
                    "early_payment",
                    "",
                    _l("Add a discount"),
                    Shape(
                        (
                            Spot("until", _l("All paid by"), hint=_l("Month and day, such as 01-31.")),
                            Spot("days", _l("Or days after the invoice")),
                            Spot("percent", _l("Percent off")),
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
        _l("How amounts rise"),
        Shape(
            (),
            (),
            (
                Spot(
                    "indexation-of",
                    _l("What rises"),
                    "choice",
                    (("", _l("Every amount")), ("fee", _l("The fee as a whole"))),
                ),
                Spot("indexation-caps", _l("Least and most rise too"), "choice", YES_NO),
                Spot("indexation-rounding-mode", _l("Rounding"), "choice", MODES),
                Spot("indexation-rounding-to", _l("Rounded to")),
            ),
            (
                Rows(
                    "indexation-rises",
                    "",
                    _l("Add a rise"),
                    Shape(
                        (
                            Spot("from_year", _l("From year")),
                            Spot("percent", _l("Percent")),
                            Spot("every_year", _l("Again each year"), "choice", NO_YES),
                        )
                    ),
                    _l("Rise"),
                ),
            ),
        ),
    ),
    (
        "weights",
        _l("Votes by dues"),
        Shape(
            (),
            (),
            (
                Spot("votes-category_cap", _l("No category above"), hint=_l("A share of all votes, such as 1/3.")),
                Spot("votes-member_cap", _l("No member above")),
                Spot("votes-formula", _l("Formula instead of bands"), hint=_l("Such as ceil(paid^0.7/1000).")),
            ),
            (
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
        _l("What members count and are"),
        Shape(
            (),
            (),
            (),
            (
                Rows(
                    "units",
                    _l("Units"),
                    _l("Add a unit"),
                    Shape(
                        (Spot("name", _l("Name"), "names"), Spot("label", _l("In the singular"))),
                        (),
                        (
                            Spot("plural", _l("In the plural")),
                            Spot("fractions", _l("Kind"), "choice", KINDS_OF_UNIT),
                            Spot("least", _l("Least possible")),
                            Spot("most", _l("Most possible")),
                        ),
                    ),
                    _l("Unit"),
                    quiet=True,
                ),
                Rows(
                    "attributes",
                    _l("Attributes"),
                    _l("Add an attribute"),
                    Shape((Spot("name", _l("Name"), "names"), Spot("default", _l("When nothing is known")))),
                    _l("Attribute"),
                    quiet=True,
                ),
            ),
        ),
    ),
)
"""The first is the table; the others are shown when something is filled in or they are asked for."""
