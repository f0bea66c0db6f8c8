"""States, outcomes and figures in words."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from fractions import Fraction
from typing import Any

from babel.numbers import get_decimal_symbol
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_babel import ngettext
from markupsafe import Markup, escape

from govern.counting import phrases
from govern.counting.choices import Base, Count
from govern.counting.motion import CriterionResult, MotionResult, QuorumResult
from govern.counting.numbers import readable
from govern.counting.rule import Criterion, Rule
from govern.kernel import clock
from govern.people.bodies.rules import BodyKind
from govern.people.interests.rules import is_due
from govern.voting.bylaws.rules.roll import NO_QUORUM, told_later
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.ballots import OwnElector
from govern.voting.votes.queries.counting import Turnout
from govern.voting.votes.queries.votes import VoteDetail, terms_of_vote
from govern.voting.votes.rules.ballots import PROXY
from govern.voting.votes.rules.decisions import winners_of
from govern.voting.votes.rules.lifecycle import FEW, Choice, Stage, VoteState, stage_of, state_of
from govern.web import formats
from govern.web.access import actor

STATES = {
    VoteState.PREPARED: ("plain", lazy("Being prepared"), "pencil"),
    VoteState.OPEN: ("info", lazy("Open"), "circle-dot"),
    VoteState.CLOSED: ("warn", lazy("Closed, not declared"), "lock"),
    VoteState.DECLARED: ("mute", lazy("Declared"), "stamp"),
    VoteState.WITHDRAWN: ("mute", lazy("Withdrawn"), "undo-2"),
}
STAGES = {
    Stage.DISCUSSION: ("plain", lazy("In discussion"), "message-square"),
    Stage.TALLIED: ("warn", lazy("Counted, not declared"), "lock"),
    Stage.FINAL: ("mute", lazy("Final"), "stamp"),
    Stage.EXPIRED: ("mute", lazy("Expired"), "clock"),
    Stage.ANNULLED: ("bad", lazy("Annulled"), "ban"),
}
OUTCOMES = {
    "adopted": ("ok", lazy("Adopted"), "circle-check"),
    "rejected": ("bad", lazy("Rejected"), "circle-x"),
    "no_quorum": ("warn", lazy("No quorum"), "circle-minus"),
    "tied": ("warn", lazy("Tied"), "scale"),
    "elected": ("ok", lazy("Elected"), "circle-check"),
    "chosen": ("ok", lazy("Chosen"), "circle-check"),
    "selected": ("ok", lazy("Selected"), "circle-check"),
    "further_ballot": ("warn", lazy("Further ballot"), "vote"),
    "vacant": ("warn", lazy("Vacant"), "circle-minus"),
}
VOTED = {
    Choice.YES: ("ok", lazy("For"), "check"),
    Choice.NO: ("bad", lazy("Against"), "x"),
    Choice.ABSTAIN: ("mute", lazy("Abstained"), "minus"),
}


def tag_of(vote: Vote, outcome: str | None) -> tuple[str, str, str]:
    """Kind, word and icon for a vote in a list: its outcome while it stands, its state before it is declared."""
    now = clock.now()
    said = OUTCOMES[outcome] if outcome and vote.annulled_at is None else STAGES.get(stage_of(vote, now))
    kind, word, icon = OUTCOMES[NO_QUORUM] if vote.inquorate else said or STATES[state_of(vote, now)]
    return kind, str(word), icon


def stage_of_sheet(vote: VoteDetail) -> Stage:
    return stage_of(vote.vote, clock.now(), terms_of_vote(vote).contest_days)


def stage_tag(vote: VoteDetail) -> tuple[str, str, str]:
    stage = stage_of_sheet(vote)
    kind, word, icon = OUTCOMES[NO_QUORUM] if vote.vote.inquorate else STAGES.get(stage) or STATES[vote.state]
    return kind, str(word), icon


def noun_of(vote: VoteDetail) -> str:
    """Who votes in it: members or seats."""
    return str(_("members") if vote.body_kind is BodyKind.ASSEMBLY else _("seats"))


def percent(part: Fraction, whole: Fraction) -> str:
    """``78.8%``: cut to tenths like every share shown, so that 66.65% never reads as two thirds reached."""
    full, tenths = divmod(int(part * 1000 / whole) if whole else 0, 10)
    return f"{full}{get_decimal_symbol(formats.current().locale)}{tenths}%" if tenths else f"{full}%"


@dataclass(frozen=True, slots=True)
class Bar:
    """One criterion as the result page draws it; numbers are whole votes or heads."""

    headline: str
    sentence: str
    parts: list[tuple[str, str, int]]
    outside: list[tuple[str, str, int]]
    threshold: tuple[int, int]
    note: str = ""


def base_name(count: Count, base: Base) -> str:
    names = {
        ("heads", "cast"): _("of the votes cast"),
        ("weight", "cast"): _("of the votes cast"),
        ("heads", "present"): _("of those voting"),
        ("weight", "present"): _("of all votes cast or abstained"),
        ("heads", "entitled"): _("of all who can vote"),
        ("weight", "entitled"): _("of all votes"),
    }
    return str(names[count, base])


def needed_share(criterion: Criterion) -> str:
    """``at least two thirds``."""
    return str(phrases.needed_share(criterion.threshold, criterion.comparison))


def bar_of(criterion: Criterion, found: CriterionResult, took_no_part: Fraction | None) -> Bar:
    """The bar of a criterion: what its base holds side by side, the rest in the legend.

    ``took_no_part``: None where nobody knows how many did not vote.
    """
    own = {"yes": found.yes, "no": found.no, "abstain": found.abstain}
    labels = {"yes": ("for", _("For")), "no": ("against", _("Against")), "abstain": ("abstain", _("Abstained"))}
    inside = ("yes", "no") if criterion.base == "cast" else ("yes", "no", "abstain")
    rows = {key: (*labels[key], int(own[key])) for key in own}
    absent = [("none", str(_("Did not vote")), int(took_no_part))] if took_no_part is not None else []
    parts = [rows[key] for key in inside] + (absent if criterion.base == "entitled" else [])
    outside = [rows[key] for key in own if key not in inside] + ([] if criterion.base == "entitled" else absent)
    share = percent(found.value, found.base)
    said = _(
        "%(name)s: %(share)s %(of)s, %(needed)s needed",
        name=criterion.name,
        share=share,
        of=base_name(criterion.count, criterion.base),
        needed=needed_share(criterion),
    )
    sentence = _("%(yes)s for, %(no)s against", yes=readable(found.yes), no=readable(found.no))
    note = _("These figures are votes, not members: a member can have several.") if criterion.count == "weight" else ""
    return Bar(said, f"{said}. {sentence}.", parts, outside, criterion.threshold.as_integer_ratio(), note)


def headline(rule: Rule, result: MotionResult) -> str:
    """The result in one sentence, with the condition that was missed where it was rejected."""
    word = str(OUTCOMES[result.outcome][1])
    if result.outcome == "no_quorum":
        return f"{word}: {_missed(next(each for each in result.quorum if not each.holds))}"
    missed = [at for at, each in enumerate(result.criteria) if not each.holds] if result.outcome == "rejected" else []
    if result.outcome == "rejected" and not missed and rule.colleges:
        return str(
            ngettext(
                "%(word)s: %(num)s college agreed, %(needed)s needed",
                "%(word)s: %(num)s colleges agreed, %(needed)s needed",
                sum(each.holds for each in result.colleges),
                word=word,
                needed=rule.colleges.needed,
            )
        )
    at = missed[0] if missed else 0
    criterion, found = rule.criteria[at], result.criteria[at]
    share = percent(found.value, found.base)
    of, needed = base_name(criterion.count, criterion.base), needed_share(criterion)
    return str(_("%(word)s: %(share)s %(of)s, %(needed)s needed", word=word, share=share, of=of, needed=needed))


def result_words(result: Mapping[str, Any]) -> str:
    """What a stored result decides: its outcome, and of a vote between options who won."""
    word = str(OUTCOMES[result["outcome"]][1])
    return ": ".join([word, *filter(None, ["; ".join(winners_of(result))])])


def _missed(quorum: QuorumResult) -> str:
    # Heads are whole: 15 1/3 of them are 16, and more than 4 are 5.
    needed = Fraction(quorum.least) if quorum.count == "heads" else quorum.needed
    figures = {"took": readable(quorum.took_part), "all": readable(quorum.entitled), "needed": readable(needed)}
    if quorum.count == "heads":
        return str(_("%(took)s of %(all)s took part, %(needed)s needed", **figures))
    return str(_("%(took)s of %(all)s votes took part, %(needed)s needed", **figures))


def voted(choice: Choice, name: str = "") -> str:
    """``You abstained``; with a name, what that elector answered."""
    if name:
        told = {Choice.YES: _("%(name)s voted For"), Choice.NO: _("%(name)s voted Against")}
        return str(told.get(choice, _("%(name)s abstained"))) % {"name": name}
    return str({Choice.YES: _("You voted For"), Choice.NO: _("You voted Against")}.get(choice, _("You abstained")))


def why_no_vote(elector: Elector, vote: Vote) -> str:
    """What the frozen roll says of an elector without a vote, told as of its day."""
    return told_later(elector.reason, vote.record_date)


def by_another(own: OwnElector) -> bool:
    """Whether the ballot that is in was cast by somebody else: another representative, or the holder of a proxy."""
    return own.ballot is not None and own.gates.standing_user != actor().user_id


def is_final(vote: Vote, own: OwnElector) -> bool:
    """Whether the ballot that is in can no longer be changed; the member's own still replaces its proxy's."""
    return not vote.may_change and own.ballot is not None and own.gates.standing_rank != PROXY


def gate_shut(own: OwnElector) -> bool:
    """Whether the ballot of this reader waits for the yearly confirmation of interests."""
    return own.gates is not None and is_due(own.gates.asked_at, own.gates.confirmed_until, clock.now())


def turnout_meters(turnout: Turnout, noun: str) -> list[tuple[str, int, int, int | None]]:
    """A meter for each quorum, or one without a mark: sentence, what took part, of how many, what is enough."""
    if not turnout.quorums:
        said = _("%(took)s of %(all)s %(noun)s have voted.", took=turnout.heads, all=turnout.heads_entitled, noun=noun)
        return [(said, turnout.heads, turnout.heads_entitled, None)]
    return [
        (
            _took_part(each, noun),
            int(each.took_part),
            int(each.entitled),
            each.least,
        )
        for each in turnout.quorums
    ]


def needed(rule: Rule, turnout: Turnout) -> list[str]:
    """What a vote needs, for whoever casts it: each quorum with what took part so far, and the majority."""
    return [*(_quorum_so_far(each) for each in turnout.quorums), majority(rule)]


def quorum_words(quorum: QuorumResult) -> str:
    """``At least 8 of 23 members must vote.``"""
    figures = {"least": quorum.least, "all": readable(quorum.entitled)}
    if quorum.within is not None:
        college = quorum.within.split(":", 1)[1]
        return str(_("College %(college)s: at least %(least)s of %(all)s must vote.", college=college, **figures))
    if quorum.count == "weight":
        return str(_("At least %(least)s of %(all)s votes must be cast.", **figures))
    return str(_("At least %(least)s of %(all)s members must vote.", **figures))


def _quorum_so_far(quorum: QuorumResult) -> str:
    so_far = _("So far: %(took)s.", took=readable(quorum.took_part))
    return f"{quorum_words(quorum)} {so_far}"


def secrecy_words(*, secret: bool) -> str:
    """Who sees how somebody votes."""
    return str(_("Secret: nobody sees your vote") if secret else _("Not secret: members see your vote after closing"))


def majority(rule: Rule) -> str:
    """``It passes if more than half of those who vote say For.`` The first condition; the rules list the others."""
    share, criterion = needed_share(rule.criteria[0]), rule.criteria[0]
    if criterion.of != "yes":
        return ""
    if criterion.count == "heads" and criterion.base == "entitled":
        return str(_("It passes if %(share)s of all members vote For.", share=share))
    if criterion.count == "heads":
        return str(_("It passes if %(share)s of those who vote say For.", share=share))
    if criterion.base == "entitled":
        return str(_("It passes if %(share)s of all votes are For.", share=share))
    return str(_("It passes if %(share)s of the votes cast are For.", share=share))


def _took_part(quorum: QuorumResult, noun: str) -> str:
    figures = {"took": readable(quorum.took_part), "all": readable(quorum.entitled), "noun": noun}
    if quorum.within is not None:
        college = quorum.within.split(":", 1)[1]
        return str(_("College %(college)s: %(took)s of %(all)s have voted.", college=college, **figures))
    if quorum.count == "weight":
        return str(_("%(took)s of %(all)s votes have been cast.", **figures))
    return str(_("%(took)s of %(all)s %(noun)s have voted.", **figures))


def are_few(voters: int) -> bool:
    """Whether the result of a secret ballot among so many could tell how somebody voted."""
    return voters < FEW


def votes_words(count: int) -> str:
    """``3 votes``."""
    return str(ngettext("%(num)s vote", "%(num)s votes", count))


def cast_words(elector: Elector, ballot: object, *, named: object) -> str:
    """What the button of a named ballot does; ``named``: say whose vote it casts, where it is not the only one."""
    if ballot:
        return str(_("Change the vote of %(name)s", name=elector.label) if named else _("Change my vote"))
    told = _("Cast %(votes)s of %(name)s") if named else _("Cast %(votes)s")
    return str(told) % {"votes": votes_words(elector.weight), "name": elector.label}


def seal_words(elector: Elector, ballot: object, *, named: object) -> str:
    """The same for a secret ballot."""
    if named:
        told = _("Change the vote of %(name)s") if ballot else _("Cast the secret vote of %(name)s")
        return str(told) % {"name": elector.label}
    return str(_("Change my vote") if ballot else _("Cast my secret vote"))


def fill_words(elector: Elector, ballot: object) -> str:
    """The way to one of several ballots between options."""
    told = _("Change the ballot of %(name)s") if ballot else _("Fill in the ballot of %(name)s")
    return str(told) % {"name": elector.label}


def closing(instant: datetime) -> Markup:
    """A closing time as people say it: midnight belongs to the day that ends ("Tue 24 Nov 2026, 24:00")."""
    return formats.current().closing(instant)


def voting_as(line: OwnElector, *, by_weight: bool) -> Markup:
    """Whose vote it is and how many votes it has."""
    if line.elector is None:
        return Markup("")
    name = Markup("<b><bdi>{}</bdi></b>").format(line.elector.label)
    if not by_weight:
        return escape(_("Voting for %(name)s")) % {"name": name}
    votes = Markup("<b>{}</b>").format(votes_words(line.elector.weight))
    return escape(_("Voting for %(name)s with %(votes)s")) % {"name": name, "votes": votes}


def meanings(rule: Rule) -> dict[str, str]:
    """What each answer does under this rule."""
    bases = {criterion.base for criterion in rule.criteria}
    silent = _("Counts for the quorum, not for the result")
    felt = _("Counts for the quorum, and makes the majority harder to reach")
    return {
        Choice.YES.value: _("Adopt the text"),
        Choice.NO.value: _("Do not adopt it"),
        Choice.ABSTAIN.value: silent if bases == {"cast"} else felt,
    }
