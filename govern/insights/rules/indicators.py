"""The 31 indicators of the European label of cluster management, and the list that each is read from.

The names are as published in Foundations of Management 15 (2023), doi 10.2478/fman-2023-0002. The thresholds of the
label are not public, so the cluster sets its own.
"""

from collections.abc import Sequence
from typing import NamedTuple

from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _


class Indicator(NamedTuple):
    """A line of the label; ``source``: the name of its list (queries.sources), "" where a file has to prove it."""

    number: str
    name: Message
    source: str = ""

    @property
    def key(self) -> int:
        """Return the number under which its files are attached: 221 for 2.2.1."""
        return int(self.number.replace(".", ""))


AREAS: Sequence[tuple[Message, Sequence[Indicator]]] = (
    (
        _("Members"),
        (
            Indicator("1.1.0", _("Participant engagement"), "attendance"),
            Indicator("1.1.1", _("Mix of participants"), "kinds"),
            Indicator("1.1.2", _("Number of participants"), "members"),
            Indicator("1.2", _("Geographical concentration"), "territory"),
        ),
    ),
    (
        _("Management and cooperation"),
        (
            Indicator("2.1", _("Maturity of cluster management"), "years"),
            Indicator("2.2.1", _("Cluster management staff"), "secretariat"),
            Indicator("2.2.2", _("Qualifications of the management team")),
            Indicator("2.2.3", _("Training plan for the management team")),
            Indicator("2.2.4", _("Stability of the management team"), "secretariat-kept"),
            Indicator("2.3", _("Stability of participation"), "members-kept"),
            Indicator("2.4", _("Members taking part in decisions"), "turnout"),
            Indicator("2.5", _("Direct contact with participants"), "contacts"),
            Indicator("2.6", _("Cooperation within the cluster"), "own-work"),
            Indicator("2.7", _("Integration into the innovation system")),
        ),
    ),
    (
        _("Finance"),
        (
            Indicator("3.1", _("Funding prospects"), "next-budget"),
            Indicator("3.2", _("Share of private funding"), "own-money"),
        ),
    ),
    (
        _("Strategy and services"),
        (
            Indicator("4.1.1", _("Strategy development process"), "agreed-goals"),
            Indicator("4.1.2", _("Strategy documentation")),
            Indicator("4.1.3", _("Implementation plan"), "planned-tasks"),
            Indicator("4.1.4", _("Financial control"), "closed-years"),
            Indicator("4.1.5", _("Review of strategy and plan"), "judged-goals"),
            Indicator("4.1.6", _("Performance monitoring"), "thresholds"),
            Indicator("4.2", _("Strategic goals"), "goals"),
            Indicator("4.3", _("Activities and services"), "meetings"),
            Indicator("4.4", _("Management effectiveness"), "done-tasks"),
            Indicator("4.5", _("Working groups"), "groups"),
            Indicator("4.6.1", _("Communication within the cluster"), "reached"),
            Indicator("4.6.2", _("Online presence")),
        ),
    ),
    (
        _("Recognition"),
        (
            Indicator("5.1", _("Recognition in the press and publications")),
            Indicator("5.2", _("Success stories")),
            Indicator("5.3", _("Participant satisfaction")),
        ),
    ),
)
INDICATORS = {indicator.key: indicator for _area, indicators in AREAS for indicator in indicators}
