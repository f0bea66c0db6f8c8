"""What a by-law says around its count: who votes, when, how often, what follows. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from fractions import Fraction
from math import floor
from typing import Any, Literal
from unicodedata import decomposition, normalize

from govern.counting.document import Node
from govern.counting.errors import CountingError, Faults
from govern.counting.numbers import MOST_DIGITS, NumberFormatError, share_words, shorten
from govern.counting.parameters import Choice, Declared, Flag, Kind, Part, Parts, Share, Whole, declare
from govern.counting.phrases import everyone, inside
from govern.counting.rule import Quorum, Rule
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import Message, ngettext
from govern.kernel.messages import gettext as _

# --- The closed lists a by-law chooses from: as they are stored, with the words people read.


class ProfileStatus(StrEnum):
    """Where a version of a rule stands: adopted, drafted until its motion is adopted, or dropped with its motion."""

    ADOPTED = "adopted"
    DRAFT = "draft"
    DROPPED = "dropped"


DayKind = Literal["calendar", "working"]
Secrecy = Literal["named", "secret"]
Declaring = Literal["clock", "officer"]
Annulling = Literal["nobody", "chair", "secretariat", "appeal"]

PURPOSES = {
    "ordinary": _("Ordinary decisions"),
    "budget": _("Budget"),
    "statutes": _("Statutes"),
    "admission": _("Admission of members"),
    "election": _("Elections"),
    "sanction": _("Sanctions"),
    "procedure": _("Procedure"),
}
COUNTING = {"heads": _("One each"), "weight": _("By the dues of the year")}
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
HELD = {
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
ONE_SEAT = frozenset({"irv", "schulze", "ranked-pairs"})
RESERVING = frozenset({"plurality", "approval"})
"""Methods that fill a single seat, and those that can reserve seats for a college."""


# --- Shares as by-laws print them, read into exact fractions.

_DIGITS = rf"([0-9]{{1,{MOST_DIGITS}}})"
_DECIMAL = re.compile(rf"{_DIGITS}(?:[.,]{_DIGITS})? ?(%|per ?cent)?")
_FRACTION = re.compile(rf"{_DIGITS} ?/ ?{_DIGITS}")
_MIXED = re.compile(rf"{_DIGITS} {_DIGITS} ?/ ?{_DIGITS} ?(?:%|per ?cent)")
_THIRDS = (Fraction(1, 3), Fraction(2, 3))
_SAID = {share_words(each): each for each in (*_THIRDS, Fraction(1, 2), Fraction(1, 4), Fraction(3, 4), Fraction(1))}


def read_share(text: str) -> Fraction:
    """The fraction that ``75 %``, ``2 / 3``, ``⅔``, ``66 2/3 %``, ``0,5`` or ``two thirds`` stands for.

    It may be above 1. Raises NumberFormatError for what is no share.
    """
    plain = _plain(text)
    if found := _DECIMAL.fullmatch(plain):
        whole, decimals, percent = found.groups()
        return Fraction(f"{whole}.{decimals or 0}") / (100 if percent else 1)
    if (found := _FRACTION.fullmatch(plain)) and int(found[2]):
        return Fraction(int(found[1]), int(found[2]))
    if (found := _MIXED.fullmatch(plain)) and int(found[3]):
        return (int(found[1]) + Fraction(int(found[2]), int(found[3]))) / 100
    if (said := plain.replace("-", " ")) in _SAID:
        return _SAID[said]
    raise NumberFormatError(f"is {shorten(text)}, not a share such as 2/3 or 75 %")


def third_meant(text: str) -> Fraction | None:
    """The third that a rounded or cut number such as ``66.67 %`` or ``0,33`` may stand for; None for all else."""
    found = _DECIMAL.fullmatch(_plain(text))
    if found is None:
        return None
    places = len(found[2] or "") + (2 if found[3] else 0)
    if places < 2:  # noqa: PLR2004 - 0.7 is seven tenths
        return None
    typed, scale = read_share(text) * 10**places, 10**places
    return next((third for third in _THIRDS if typed in {floor(third * scale), round(third * scale)}), None)


def _plain(text: str) -> str:
    """Signs such as ⅔ or a narrow space in the characters of a keyboard."""
    apart = "".join(f" {each} " if decomposition(each).startswith("<fraction>") else each for each in text)
    typed = normalize("NFKC", apart).replace("\N{FRACTION SLASH}", "/").replace("\N{DIVISION SLASH}", "/")
    return " ".join(typed.casefold().split())


# --- What a by-law says around its count: who votes, when, how often, what follows.
#
# The count itself (criteria, quorum, colleges, tie, caps, silence) is the ``rule`` object of a motion file; these terms
# stand beside it under the format ``govern-terms/1``, described in docs/reference/by-law-rule.md.

FORMAT = "govern-terms/1"
ALL = "all"
ELECTORATES = ("college:", "category:", "class:")
MOST_DAYS = 3650
MOST_SEATS = 1000
DAYS = Whole(least=0, most=MOST_DAYS)


def days(count: int) -> Message:
    """``14 days``."""
    return ngettext("%(num)s day", "%(num)s days", count)


def days_of(count: int, terms: "Terms") -> Message:
    """The same as the rule counts them: ``14 working days``."""
    working = terms.day_kind == "working"
    return ngettext("%(num)s working day", "%(num)s working days", count) if working else days(count)


@dataclass(frozen=True, slots=True)
class SecondCall(Declared):
    """What follows a first call without quorum: the same text again, ``after_days`` later, with another quorum.

    ``after_minutes``: so long after its start a meeting may be opened on second call instead.
    ``times``: how many further calls there may be. An empty ``quorum``: whoever takes part decides.
    """

    after_days: int = declare(DAYS, _("Days after the first closing"), default=14)
    opening_days: int = declare(Whole(most=MOST_DAYS), _("Days of voting then"), default=14)
    quorum: tuple[Quorum, ...] = declare(Parts(Quorum), _("Quorum then"), default=())
    times: int = declare(Whole(most=10), _("How often"), default=1)
    after_minutes: int = declare(
        Whole(least=0, most=24 * 60),
        _("Or minutes after the start of the meeting"),
        default=0,
        hint=_("For a vote held in a meeting. The days above do not count then."),
        rare=True,
    )

    def sentences(self, noun: str) -> list[str]:
        """When the same text is put to the vote again, and what it needs then."""
        if self.after_minutes:
            wait = ngettext("%(num)s minute", "%(num)s minutes", self.after_minutes)
            again = _("Without quorum a meeting can be opened on second call, %(wait)s after its start.", wait=wait)
        else:
            figures = {"wait": days(self.after_days), "days": days(self.opening_days)}
            again = _("Without quorum the vote is repeated %(wait)s after closing, for %(days)s.", **figures)
        often = [_("It is repeated up to %(times)s times.", times=self.times)] if self.times > 1 else []
        quorum = [_("Repeated vote. %(quorum)s", quorum=each.sentence(noun)) for each in self.quorum]
        return [again, *often, *(quorum or [_("A repeated vote needs no quorum.")])]


def _electorate(electorate: str, of: Any) -> Message:
    kind, _sep, code = electorate.partition(":")
    who = everyone(of.noun)
    if kind == "college":
        who = inside(who, electorate)
    elif kind == "category":
        who = _("%(who)s of category %(category)s", who=who, category=code)
    elif kind == "class":
        who = _("%(who)s of class %(name)s", who=who, name=code)
    return _("Who can vote (%(body)s): %(who)s in good standing on the record date.", body=of.body, who=who)


def reserved_words(reserved: Sequence[tuple[str, int]], _of: Any) -> list[Message]:
    """What it means that only members of a college may fill a seat."""
    return [
        ngettext(
            "%(num)s seat is reserved for college %(college)s. Without a candidate it stays vacant.",
            "%(num)s seats are reserved for college %(college)s. Without candidates they stay vacant.",
            seats,
            college=college,
        )
        for college, seats in reserved
    ]


def majority_words(majority: str, _of: Any = None) -> list[Message]:
    """What is needed to be elected, and what follows without it."""
    if majority == "none":
        return []
    return [
        _("To win needs %(needed)s.", needed=MAJORITIES[majority]),
        _("Seats that stay open go to a run-off between the best, two for each seat. There the most votes win."),
    ]


class Reserved(Kind):
    """Seats by the college that alone may fill them."""

    told = "list of `college` and `seats`"

    def read(self, node: Node, key: str, _default: Any) -> Any:
        """(college, seats) each."""
        return tuple((inner.name("college"), inner.whole("seats")) for inner in node.nodes(key, []))

    def write(self, value: Sequence[tuple[str, int]]) -> object:
        return [{"college": college, "seats": seats} for college, seats in value]


@dataclass(frozen=True, slots=True)
class Terms(Declared):
    """The parameters of a by-law beside its count. Days of 0 mean that nothing is asked.

    ``electorate``: all in good standing, or ``college:II``, ``category:HOS``, ``class:GUEST``. ``least_days`` and
    ``most_days`` bound the time a vote stays open; ``day_kind`` says which days count there and for the notice.
    ``reserved``: (college, seats) of an election. ``contest_days``: how long a declared result may be contested before
    it is final. ``proxies``: how many proxies one holder may carry. ``voters_stand``: only persons whose
    members may all vote themselves can be elected.
    """

    purpose: str = declare(
        Choice(PURPOSES),
        _("Used for"),
        lambda purpose, _of: _("Used for: %(purpose)s.", purpose=PURPOSES[purpose]),
        default="ordinary",
        part="who",
    )
    electorate: str = declare(Kind(), _("Who can vote"), _electorate, default=ALL, part="who")
    binding: bool = declare(
        Flag(),
        _("The result is binding"),
        lambda binding, _of: None if binding else _("The result is advice and not binding."),
        default=True,
        part="who",
    )
    member_cap: Fraction | None = declare(
        Share(null=True),
        _("Most votes of one member"),
        lambda cap, _of: cap and _("No member may have more than %(share)s of the votes.", share=share_words(cap)),
        default=None,
        hint=_("Above it no vote can open."),
        part="who",
    )
    notice_days: int = declare(
        DAYS,
        _("Days of notice before the vote"),
        lambda n, of: n and _("Notice is given at least %(days)s before the vote opens.", days=days_of(n, of.terms)),
        default=0,
        part="when",
    )
    least_days: int = declare(
        DAYS,
        _("Open at least (days)"),
        lambda n, of: n and _("A vote is open at least %(days)s.", days=days_of(n, of.terms)),
        default=0,
        part="when",
    )
    most_days: int = declare(
        DAYS,
        _("Open at most (days)"),
        lambda n, of: n and _("A vote is open at most %(days)s.", days=days_of(n, of.terms)),
        default=0,
        part="when",
    )
    day_kind: DayKind = declare(
        Choice(DAY_KINDS),
        _("Days are"),
        default="calendar",
        hint=_("Of the notice and of the two limits."),
        part="when",
    )
    consultation_days: int = declare(
        DAYS,
        _("Days for comments before the vote"),
        lambda n, _of: n and _("Comments are possible for at least %(days)s before the vote opens.", days=days(n)),
        default=0,
        part="when",
    )
    mandate_number: bool = declare(
        Flag(),
        _("A member that needs a resolution of its own organ gives its number with the ballot"),
        lambda given, _of: (
            _("A member that needs a resolution of its own organ gives its number with the ballot.") if given else None
        ),
        default=False,
        part="ballot",
    )
    second_call: SecondCall | None = declare(
        Part(SecondCall, null=True),
        _("Without quorum the vote is repeated"),
        lambda call, of: call.sentences(of.noun) if call else _("Without quorum the vote is not repeated."),
        default=None,
        part="again",
    )
    secrecy: Secrecy = declare(
        Choice(SECRECY), _("Ballots are"), lambda kept, _of: BALLOTS[kept], default="named", part="ballot"
    )
    may_change: bool = declare(
        Flag(),
        _("A ballot can be changed until closing"),
        lambda may, _of: (
            _("A ballot can be changed until the vote closes.") if may else _("A ballot is final once it is cast.")
        ),
        default=True,
        part="ballot",
    )
    ends_early: bool = declare(
        Flag(),
        _("The vote ends when all have voted"),
        lambda ends, _of: _("The vote ends when all have voted, none of them by proxy.") if ends else None,
        default=False,
        hint=_("Only where a ballot cannot be changed, and not before the least days have passed."),
        part="ballot",
        rare=True,
    )
    voters_stand: bool = declare(
        Flag(),
        _("Only persons whose members may all vote themselves can be elected"),
        lambda asked, _of: _("Only persons whose members may all vote themselves can be elected.") if asked else None,
        default=False,
        part="election",
    )
    proxies: int = declare(
        Whole(least=0, most=1000),
        _("Proxies one person may hold"),
        lambda n, _of: (
            [
                ngettext("One person may hold %(num)s proxy.", "One person may hold %(num)s proxies.", n),
                _("A member's own ballot replaces its proxy's."),
            ]
            if n
            else _("Proxies are not allowed.")
        ),
        default=0,
        part="ballot",
    )
    method: str = declare(Choice(METHODS), _("Method"), default="motion", part="election")
    seats: int = declare(Whole(most=MOST_SEATS), _("Seats"), default=1, part="election")
    reserved: tuple[tuple[str, int], ...] = declare(
        Reserved(), _("Reserved seats"), reserved_words, default=(), part="election"
    )
    majority: str = declare(
        Choice(MAJORITIES),
        _("Needed to be elected"),
        majority_words,
        default="none",
        hint=_("Without more than half a run-off is prepared."),
        part="election",
        rare=True,
    )
    repeat_tie: bool = declare(
        Flag(),
        _("A tie is put to the vote once more before the lot"),
        lambda again, _of: REPEATED_TIE if again else None,
        default=False,
        part="election",
        rare=True,
    )
    declaring: Declaring = declare(
        Choice(DECLARING), _("The result is declared"), lambda who, _of: DECLARED[who], default="clock", part="after"
    )
    annulling: Annulling = declare(
        Choice(ANNULLING),
        _("A declared result can be annulled by"),
        lambda who, _of: ANNULLED[who],
        default="nobody",
        part="after",
    )
    contest_days: int = declare(
        DAYS,
        _("Final after (days)"),
        lambda n, _of: n and _("The result is final %(days)s after closing.", days=days(n)),
        default=0,
        part="after",
    )

    @property
    def has_further_ballots(self) -> bool:
        return self.majority != "none" or self.repeat_tie

    def to_dict(self) -> dict[str, object]:
        """The stored document, which ``parse_terms`` reads back to an equal value."""
        return {"format": FORMAT} | Declared.to_dict(self)


def parse_terms(data: dict[str, Any]) -> Terms:
    """Read the stored document; {} gives the terms of rules adopted before there were any. InputError on faults."""
    if not data:
        return Terms()
    faults = Faults("terms")
    node = Node(data, "terms", faults)
    node.choice("format", (FORMAT,))
    found = Terms.read(Node({key: value for key, value in data.items() if key != "format"}, "terms", faults))
    try:
        faults.check()
    except CountingError as refused:
        raise InputError([str(fault) for fault in refused.faults]) from refused
    check_terms(found)
    return found


def check_terms(terms: Terms) -> None:
    """InputError with every contradiction, each saying what to change."""
    faults = [*_days_faults(terms), *_election_faults(terms)]
    if terms.electorate != ALL and not any(
        terms.electorate.startswith(kind) and terms.electorate != kind for kind in ELECTORATES
    ):
        faults.append(_("Who can vote: choose all in good standing, or name a college, a category or a class."))
    if terms.member_cap is not None and not 0 < terms.member_cap <= 1:
        faults.append(_("The limit for one member is a share above 0 and at most 1."))
    if terms.ends_early and terms.may_change:
        faults.append(_("A vote ends when all have voted only if ballots cannot be changed. Untick one of the two."))
    if terms.second_call and terms.second_call.after_minutes and terms.second_call.after_days:
        faults.append(_("A vote is repeated days or minutes after the first. Enter 0 for one of them."))
    if faults:
        raise InputError(faults)


def check_body(rule: Rule, terms: Terms, *, by_seats: bool) -> None:
    """InputError for what the rule promises and its body cannot hold. ``by_seats``: seats vote there, not members."""
    faults: list[str] = []
    if rule.tie == "casting_vote" and not by_seats:
        faults.append(_("In an assembly nobody has a casting vote. Let a tie reject the motion."))
    if terms.proxies and by_seats:
        faults.append(_("In a body with seats nobody votes by proxy. Set the number of proxies to 0."))
    if by_seats and terms.electorate.startswith(("category:", "class:")):
        faults.append(_("Seats have no category and no class. Let all in good standing vote, or one college."))
    if rule.weight_cap is not None and (terms.purpose == "election" or terms.method != "motion"):
        faults.append(_("Elections do not limit what one member counts for. Leave that limit out."))
    if faults:
        raise InputError(faults)


def _days_faults(terms: Terms) -> list[str]:
    faults: list[str] = []
    if terms.most_days and terms.least_days > terms.most_days:
        figures = {"least": terms.least_days, "most": terms.most_days}
        faults.append(_("A vote cannot be open at least %(least)s and at most %(most)s days. Change one.", **figures))
    asked = (terms.notice_days, terms.least_days, terms.consultation_days)
    faults += [
        _("%(days)s days are more than %(most)s. Enter fewer.", days=n, most=MOST_DAYS) for n in asked if n > MOST_DAYS
    ]
    return faults


def _election_faults(terms: Terms) -> list[str]:
    faults: list[str] = []
    if terms.seats > MOST_SEATS:
        faults.append(_("There are more than %(most)s seats. Enter fewer.", most=MOST_SEATS))
    if terms.method == "motion" and (terms.seats > 1 or terms.reserved):
        faults.append(_("Only elections have seats. Choose a method of election, or leave one seat and none reserved."))
    elif sum(seats for _college, seats in terms.reserved) > terms.seats:
        faults.append(_("More seats are reserved than the %(seats)s there are.", seats=terms.seats))
    return faults


def rule_of_call(rule: Rule, terms: Terms, call: int) -> Rule:
    """The rule by which the ``call``-th vote on a text is counted: from the second on with the reduced quorum."""
    if call == 1 or terms.second_call is None:
        return rule
    return replace(rule, quorum=terms.second_call.quorum)


def method_faults(method: str, seats: int, *, reserved: bool) -> list[str]:
    """Why no election with so many seats could be held by this method."""
    faults: list[str] = []
    if seats > 1 and method in ONE_SEAT:
        faults.append(
            _(
                "This method fills one seat. For %(seats)s choose plurality, approval, score or single transferable "
                "vote.",
                seats=seats,
            )
        )
    if reserved and method not in RESERVING:
        faults.append(_("Seats can be reserved with plurality and approval. Choose one of them, or reserve none."))
    return faults


def further_faults(method: str, terms: Terms) -> list[str]:
    """Why the method cannot hold the run-off or the repeat that the by-law asks for."""
    if not terms.has_further_ballots or method in RESERVING:
        return []
    return [_("This rule has a run-off or repeats a tie. That needs the method plurality or approval.")]


def check_method(terms: Terms) -> None:
    """InputError for a by-law no election could be held by: its method cannot fill its seats."""
    faults = method_faults(terms.method, terms.seats, reserved=bool(terms.reserved))
    if terms.method != "motion" and (faults := faults + further_faults(terms.method, terms)):
        raise InputError(faults)


# --- Who reads by-laws, and who writes them.


def may_read(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the by-laws, with every version."""
    return actor.capacity is not Capacity.NONE


def may_write(actor: Actor, *_objects: object) -> bool:
    """The secretariat may record by-laws that were adopted, and draft new versions with a motion."""
    return actor.is_staff


def may_confirm(actor: Actor, *_objects: object) -> bool:
    """The secretariat and chairs may confirm a vote on paper that somebody else entered, or drop it."""
    return actor.is_staff or actor.has(Role.CHAIR)
