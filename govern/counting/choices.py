"""What a rule chooses from: as it is stored, with the words people read."""

from typing import Literal

from govern.kernel.messages import gettext as _

Count = Literal["heads", "weight"]
Base = Literal["cast", "present", "entitled"]
Comparison = Literal["at_least", "more_than", "at_most"]
Answer = Literal["yes", "no", "abstain", "blank"]
TieRule = Literal["rejected", "casting_vote", "casting_vote_of_present"]
Silence = Literal["none", "abstention", "consent"]

COUNTS = {"heads": _("members or seats"), "weight": _("votes by dues")}
BASES = {
    "cast": _("votes for and against"),
    "present": _("votes for, against and abstentions"),
    "entitled": _("everybody entitled to vote"),
}
COMPARISONS = {"at_least": _("at least"), "more_than": _("more than"), "at_most": _("at most")}
LEAST = {name: COMPARISONS[name] for name in ("at_least", "more_than")}
ANSWERS = {"yes": _("in favour"), "no": _("against"), "abstain": _("abstentions"), "blank": _("blank")}
WHICHEVER = {"greater": _("the greater"), "less": _("the lesser")}
TIES = {
    "rejected": _("the motion is rejected"),
    "casting_vote": _("the chair's vote decides"),
    "casting_vote_of_present": _("the chair's vote decides, even under a majority of those present"),
}
SILENCES = {
    "none": _("took no part"),
    "abstention": _("abstains (written procedure)"),
    "consent": _("agrees (written procedure)"),
}
