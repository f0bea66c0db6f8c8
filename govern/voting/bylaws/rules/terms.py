"""What a by-law says beside its count: who votes, when, how often, and what follows.

The count itself (criteria, quorum, colleges, tie, caps, silence) is the ``rule`` object of a motion file. These terms
are stored beside it in the format ``govern-terms/1``, described in docs/reference/by-law-rule.md.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Any

from govern.counting.document import Node
from govern.counting.errors import CountingError, Faults
from govern.counting.numbers import share_words
from govern.counting.parameters import Choice, Declared, Flag, Kind, Part, Parts, Share, Whole, declare
from govern.counting.phrases import everyone, inside
from govern.counting.rule import Quorum, Rule
from govern.kernel.errors import InputError
from govern.kernel.messages import Message, ngettext
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.choices import (
    ANNULLED,
    ANNULLING,
    BALLOTS,
    DAY_KINDS,
    DECLARED,
    DECLARING,
    MAJORITIES,
    METHODS,
    ONE_SEAT,
    OUTSIDE_MEETING,
    PURPOSES,
    REPEATED_TIE,
    RESERVING,
    SECRECY,
    STRICTER,
    Annulling,
    DayKind,
    Declaring,
    OutsideMeeting,
    Secrecy,
)

FORMAT = "govern-terms/1"
ALL = "all"
ELECTORATES = ("college:", "category:", "class:")
MOST_DAYS = 3650
MOST_SEATS = 1000
MOST_PROXIES = 1000
"""Stands for "no limit"."""
DAYS = Whole(least=0, most=MOST_DAYS)


def days(count: int) -> Message:
    """``14 days``."""
    return ngettext("%(num)s day", "%(num)s days", count)


def days_of(count: int, terms: Terms) -> Message:
    """Write a number of days as the rule counts them: ``14 days`` or ``14 working days``."""
    if terms.day_kind == "working":
        return ngettext("%(num)s working day", "%(num)s working days", count)
    return days(count)


@dataclass(frozen=True, slots=True)
class SecondCall(Declared):
    """What follows a first call without quorum: the same text again, ``after_days`` later, with another quorum.

    ``after_minutes``: so long after its start a meeting may be opened on second call instead.
    ``times``: how many further calls there may be. An empty ``quorum``: whoever takes part decides.
    """

    after_days: int = declare(DAYS, _("Days after the first vote closes"), default=14)
    opening_days: int = declare(Whole(most=MOST_DAYS), _("Repeat voting period (days)"), default=14)
    quorum: tuple[Quorum, ...] = declare(Parts(Quorum), _("Quorum for the repeat vote"), default=())
    times: int = declare(Whole(most=10), _("How often"), default=1)
    after_minutes: int = declare(
        Whole(least=0, most=24 * 60),
        _("Or minutes after the start of the meeting"),
        default=0,
        hint=_("For a vote held in a meeting. The days above do not count then."),
        rare=True,
    )

    def sentences(self, noun: str) -> list[str]:
        """Say when the same text is put to the vote again, and which quorum it needs then."""
        lines: list[str] = []
        if self.after_minutes:
            wait = ngettext("%(num)s minute", "%(num)s minutes", self.after_minutes)
            lines.append(
                _("Without quorum a meeting can be opened on second call, %(wait)s after its start.", wait=wait)
            )
        else:
            figures = {"wait": days(self.after_days), "days": days(self.opening_days)}
            lines.append(_("Without quorum the vote is repeated %(wait)s after closing, for %(days)s.", **figures))
        if self.times > 1:
            lines.append(_("It is repeated up to %(times)s times.", times=self.times))
        for quorum in self.quorum:
            lines.append(_("Repeat vote. %(quorum)s", quorum=quorum.sentence(noun)))
        if not self.quorum:
            lines.append(_("A repeated vote needs no quorum."))
        return lines


def _electorate_sentence(electorate: str, of: Any) -> Message:
    kind, _sep, code = electorate.partition(":")
    who = everyone(of.noun)
    if kind == "college":
        who = inside(who, electorate)
    elif kind == "category":
        who = _("%(who)s of category %(category)s", who=who, category=code)
    elif kind == "class":
        who = _("%(who)s of class %(name)s", who=who, name=code)
    return _("Who can vote (%(body)s): %(who)s in good standing on the record date.", body=of.body, who=who)


def _outside_sentences(outside: str, of: Any) -> list[Message]:
    if outside == "same":
        # Motions on stored rules are compared with their sentences, so these must stay as they are.
        return []
    if outside == "advice":
        return [_("Outside a meeting, a vote is only advice.")]
    if of.terms.second_call:
        return [STRICTER[outside], _("A vote that is repeated outside a meeting needs as much as the first.")]
    return [STRICTER[outside]]


def _day_after_sentence(ends: object, of: Any) -> Message | None:
    # A vote that ends with the last ballot never reaches the day after.
    if not ends or of.terms.ends_early:
        return None
    return _("The vote ends a day after all have voted, none of them by proxy.")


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
        _("A winner needs %(needed)s.", needed=MAJORITIES[majority]),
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
    electorate: str = declare(Kind(), _("Who can vote"), _electorate_sentence, default=ALL, part="who")
    binding: bool = declare(
        Flag(),
        _("The result is binding"),
        lambda binding, _of: None if binding else _("The result is advice and not binding."),
        default=True,
        part="who",
    )
    outside_meeting: OutsideMeeting = declare(
        Choice(OUTSIDE_MEETING),
        _("Outside a meeting"),
        _outside_sentences,
        default="same",
        hint=_("Your statutes or the law may ask more of an online vote."),
        part="count",
        rare=True,
    )
    member_cap: Fraction | None = declare(
        Share(null=True),
        _("Maximum votes per member"),
        lambda cap, _of: cap and _("No member may have more than %(share)s of the votes.", share=share_words(cap)),
        default=None,
        hint=_("Above it no vote can open."),
        part="who",
    )
    notice_days: int = declare(
        DAYS,
        _("Notice period before the vote (days)"),
        lambda n, of: n and _("Notice is given at least %(days)s before the vote opens.", days=days_of(n, of.terms)),
        default=0,
        part="when",
    )
    least_days: int = declare(
        DAYS,
        _("Minimum voting period (days)"),
        lambda n, of: n and _("A vote is open at least %(days)s.", days=days_of(n, of.terms)),
        default=0,
        part="when",
    )
    most_days: int = declare(
        DAYS,
        _("Maximum voting period (days)"),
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
        _("Comment period before the vote (days)"),
        lambda n, _of: n and _("Comments are possible for at least %(days)s before the vote opens.", days=days(n)),
        default=0,
        part="when",
    )
    mandate_number: bool = declare(
        Flag(),
        _("A member that needs a resolution of its own governing body must give the resolution number with its ballot"),
        lambda given, _of: (
            _("A member that needs a resolution of its own organ gives its number with the ballot.") if given else None
        ),
        default=False,
        part="ballot",
    )
    second_call: SecondCall | None = declare(
        Part(SecondCall, null=True),
        _("The vote is repeated if there is no quorum"),
        lambda call, of: call.sentences(of.noun) if call else _("Without quorum the vote is not repeated."),
        default=None,
        part="again",
    )
    secrecy: Secrecy = declare(
        Choice(SECRECY), _("Ballots are"), lambda kept, _of: BALLOTS[kept], default="named", part="ballot"
    )
    may_change: bool = declare(
        Flag(),
        _("A ballot can be changed until the vote closes"),
        lambda may, _of: (
            _("A ballot can be changed until the vote closes.") if may else _("A ballot is final once it is cast.")
        ),
        default=True,
        part="ballot",
    )
    ends_early: bool = declare(
        Flag(),
        _("The vote ends when everybody has voted"),
        lambda ends, _of: _("The vote ends when all have voted, none of them by proxy.") if ends else None,
        default=False,
        hint=_("Ballots then cannot be changed. A minimum voting period still applies."),
        part="ballot",
        rare=True,
    )
    ends_day_after: bool = declare(
        Flag(),
        _("The vote ends a day after everybody has voted"),
        _day_after_sentence,
        default=False,
        hint=_("A minimum voting period still applies."),
        part="ballot",
        rare=True,
    )
    voters_stand: bool = declare(
        Flag(),
        _("People can be elected only if all the members they act for may vote"),
        lambda asked, _of: _("Only persons whose members may all vote themselves can be elected.") if asked else None,
        default=False,
        part="election",
    )
    proxies: int = declare(
        Whole(least=0, most=MOST_PROXIES),
        _("Maximum proxies per person"),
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
        _("In a tie, the vote is repeated once before lots are drawn"),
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
        hint=_("After that only an appeal body can annul it, if the rule allows. 0 sets no limit."),
        part="after",
    )

    @property
    def is_ordinary(self) -> bool:
        return self.purpose == "ordinary" and self.method == "motion"

    @property
    def is_for_elections(self) -> bool:
        return self.purpose == "election" or self.method != "motion"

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
    """Raise InputError with every contradiction in the terms, each saying what to change."""
    faults = [*_days_faults(terms), *_election_faults(terms), *_outside_faults(terms)]
    names_a_group = terms.electorate.startswith(ELECTORATES) and terms.electorate not in ELECTORATES
    if terms.electorate != ALL and not names_a_group:
        faults.append(
            _("Under “Who can vote”, choose everybody eligible to vote, or name a college, category or class.")
        )
    if terms.member_cap is not None and not 0 < terms.member_cap <= 1:
        faults.append(_("Enter the limit per member as a share above 0 and no more than 1."))
    if terms.ends_early and terms.may_change:
        faults.append(
            _(
                "A vote can end as soon as everybody has voted only if ballots cannot be changed. Untick one of "
                "the two options."
            )
        )
    if terms.second_call and terms.second_call.after_minutes and terms.second_call.after_days:
        faults.append(_("Set the wait before a repeat vote in either days or minutes. Enter 0 for the other."))
    if faults:
        raise InputError(faults)


def check_body(rule: Rule, terms: Terms, *, by_seats: bool) -> None:
    """Refuse what a rule promises and its body cannot do. ``by_seats``: seats vote there, and not members."""
    faults: list[str] = []
    if rule.tie != "rejected" and not by_seats:
        faults.append(
            _("Nobody has a casting vote in an assembly. Set the rule so that a tie means the motion is rejected.")
        )
    if terms.proxies and by_seats:
        faults.append(
            _("Proxies are not allowed in a body made up of seats, such as a board. Set the number of proxies to 0.")
        )
    if by_seats and terms.electorate.startswith(("category:", "class:")):
        faults.append(_("Seats do not have a category or class. Choose everybody eligible to vote, or one college."))
    if rule.weight_cap is not None and terms.is_for_elections:
        faults.append(_("You cannot cap a member's share of the votes in an election. Leave that limit empty."))
    if faults:
        raise InputError(faults)


def _days_faults(terms: Terms) -> list[str]:
    faults: list[str] = []
    if terms.most_days and terms.least_days > terms.most_days:
        faults.append(
            ngettext(
                "The minimum voting period (%(least)s days) is longer than the maximum (%(num)s day). Change one "
                "of them.",
                "The minimum voting period (%(least)s days) is longer than the maximum (%(num)s days). Change one "
                "of them.",
                terms.most_days,
                least=terms.least_days,
            )
        )
    asked = (terms.notice_days, terms.least_days, terms.consultation_days)
    faults += [
        _("%(days)s days is too long. Enter %(most)s or fewer.", days=n, most=MOST_DAYS) for n in asked if n > MOST_DAYS
    ]
    return faults


def _outside_faults(terms: Terms) -> list[str]:
    if terms.is_for_elections and terms.outside_meeting in STRICTER:
        return [_("Outside a meeting, an election follows the same rule or is only advice. Choose one of the two.")]
    if terms.binding and terms.least_days and terms.outside_meeting == "advice":
        return [_("Only a meeting can decide under this rule. Set the minimum voting period to 0.")]
    return []


def _election_faults(terms: Terms) -> list[str]:
    faults: list[str] = []
    if terms.seats > MOST_SEATS:
        faults.append(_("Enter %(most)s seats or fewer.", most=MOST_SEATS))
    if terms.method == "motion" and (terms.seats > 1 or terms.reserved):
        faults.append(
            _("Seats apply only to elections. Choose an election method, or enter one seat and no reserved seats.")
        )
    elif sum(seats for _college, seats in terms.reserved) > terms.seats:
        faults.append(_("You cannot reserve more seats than the total (%(seats)s).", seats=terms.seats))
    return faults


def rule_of_call(rule: Rule, terms: Terms, call: int) -> Rule:
    """Return the rule by which a call is counted: from the second call on it has the reduced quorum."""
    if call == 1 or terms.second_call is None:
        return rule
    return replace(rule, quorum=terms.second_call.quorum)


def method_faults(method: str, seats: int, *, reserved: bool) -> list[str]:
    """Why no election with so many seats could be held by this method."""
    faults: list[str] = []
    if seats > 1 and method in ONE_SEAT:
        faults.append(
            _(
                "This method fills only one seat. For %(seats)s seats, choose plurality, approval, score or "
                "single transferable vote.",
                seats=seats,
            )
        )
    if reserved and method not in RESERVING:
        faults.append(
            _(
                "Seats can be reserved only with plurality or approval voting. Choose one of these, or do not "
                "reserve any seats."
            )
        )
    return faults


def further_faults(method: str, terms: Terms) -> list[str]:
    """Why the method cannot hold the run-off or the repeat that the by-law asks for."""
    if not terms.has_further_ballots or method in RESERVING:
        return []
    return [_("This rule has a run-off or repeats a tie. That needs the method plurality or approval.")]


def check_method(terms: Terms) -> None:
    """Raise InputError for a by-law under which no election could be held, because its method cannot fill the seats."""
    if terms.method == "motion":
        return
    faults = method_faults(terms.method, terms.seats, reserved=bool(terms.reserved))
    faults += further_faults(terms.method, terms)
    if faults:
        raise InputError(faults)
