"""The closed lists that a by-law chooses from: as they are stored, with the words that people read."""

from enum import StrEnum
from typing import Literal

from govern.kernel.messages import gettext as _


class ProfileStatus(StrEnum):
    """Where a version of a rule stands: adopted, drafted until its motion is adopted, or dropped with its motion."""

    ADOPTED = "adopted"
    DRAFT = "draft"
    DROPPED = "dropped"


DayKind = Literal["calendar", "working"]
Secrecy = Literal["named", "secret"]
Declaring = Literal["clock", "officer"]
Annulling = Literal["nobody", "chair", "secretariat", "appeal"]
OutsideMeeting = Literal["same", "majority_of_all", "all_vote", "all_agree", "advice"]
PURPOSES = {
    "ordinary": _("Ordinary decisions"),
    "budget": _("Budget"),
    "statutes": _("Statutes"),
    "admission": _("Admission of members"),
    "election": _("Elections"),
    "sanction": _("Sanctions"),
    "procedure": _("Procedure"),
    "standard": _("Standards"),
    "other": _("Other matters"),
}
OF_WHOLE_CLUSTER = frozenset({"standard", "budget", "sanction"})
"""A rule for one of these purposes takes the matter from every other body."""
WITH_SEVERAL_RULES = frozenset({"election", "other"})
"""For any other purpose Govern picks the rule itself, so a body has only one."""
COUNTING = {"heads": _("One each"), "weight": _("Weighted by the year's dues")}
WEIGHED = {
    "heads": _("Each has one vote."),
    "weight": _("Each has the number of votes that its dues of the year give."),
}
DAY_KINDS = {"calendar": _("calendar days"), "working": _("working days")}
SECRECY = {"named": _("named, shown after closing"), "secret": _("secret, never shown by name")}
BALLOTS = {
    "named": _("Ballots are named and shown after the vote closes."),
    "secret": _("Ballots are secret."),
}
DECLARING = {
    "clock": _("at closing, or earlier by an officer"),
    "officer": _("by an officer only"),
}
DECLARED = {
    "clock": _("The result is declared when the vote closes."),
    "officer": _("An officer declares the result."),
}
ANNULLING = {
    "nobody": _("nobody"),
    "chair": _("the chair"),
    "secretariat": _("the secretariat"),
    "appeal": _("the chair of an appeal body"),
}
ANNULLED = {
    "nobody": _("A declared result cannot be annulled."),
    "chair": _("The chair may annul a declared result, with a reason."),
    "secretariat": _("The secretariat may annul a declared result, with a reason."),
    "appeal": _("The chair of an appeal body may annul a declared result, with a reason."),
}
OUTSIDE_MEETING = {
    "same": _("the same rule applies"),
    "majority_of_all": _("a majority of all is needed"),
    "all_vote": _("everybody must vote"),
    "all_agree": _("everybody must agree"),
    "advice": _("a vote is only advice"),
}
STRICTER = {
    "majority_of_all": _("Outside a meeting, more than half of all votes that could be cast must be in favour."),
    "all_vote": _("Outside a meeting, everybody who may vote must take part."),
    "all_agree": _("Outside a meeting, everybody who may vote must vote in favour."),
}
ELECTIONS = {
    "plurality": _("Plurality: one mark, most marks win"),
    "approval": _("Approval: several marks, most marks win"),
    "stv-scottish": _("Single transferable vote, Scottish rules: ranked, several seats"),
    "irv": _("Instant run-off: ranked, one seat"),
    "score": _("Score: points for each, most points win"),
    "stv-meek": _("Single transferable vote, Meek: ranked, several seats"),
    "schulze": _("Schulze: ranked, every pair compared, one seat"),
    "ranked-pairs": _("Ranked pairs: ranked, every pair compared, one seat"),
    "equal-shares": _("Equal shares: projects within a budget"),
}
"""The methods of ``govern count`` for elections, the three usual ones first."""
MAJORITIES = {
    "none": _("the most votes"),
    "valid": _("more than half of the ballots that are not blank"),
    "all": _("more than half of the ballots, blank ones included"),
}
REPEATED_TIE = _("A tie is put to the vote once more. Then the lot decides.")
METHODS = {"motion": _("Yes or no; each election sets its own")} | ELECTIONS
_RANKED = _(
    "Ballots rank the names. What one does not need for a seat, and the ballots of those who drop out, go on to the "
    "next name."
)
_PAIRS = _("Ballots rank the names, and every two of them are compared.")
METHOD_EXPLANATIONS = {
    "plurality": _("Each ballot has one mark, and those with the most marks win."),
    "approval": _("Each ballot may have several marks, and those with the most marks win."),
    "score": _("Each ballot gives points to the names, and those with the most points win."),
    "irv": _(
        "Ballots rank the names. The last drops out and its ballots go on to their next name, until one has more than "
        "half."
    ),
    "stv-scottish": _RANKED,
    "stv-meek": _RANKED,
    "schulze": _PAIRS,
    "ranked-pairs": _PAIRS,
    "equal-shares": _("Each ballot marks projects, and every voter has an equal share of the budget to pay for them."),
}
"""How an election is held, for whoever has never heard the name of its method."""
WITH_MAJORITY = {
    "plurality": (_("Plurality: one mark"), _("Each ballot has one mark.")),
    "approval": (_("Approval: several marks"), _("Each ballot may have several marks.")),
}
"""Name and explanation of a method where the most marks alone do not win."""
ONE_SEAT = frozenset({"irv", "schulze", "ranked-pairs"})
RESERVING = frozenset({"plurality", "approval"})
"""Methods that fill a single seat, and those that can reserve seats for a college."""
