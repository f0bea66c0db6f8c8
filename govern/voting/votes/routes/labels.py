"""States, outcomes and figures in words."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from fractions import Fraction
from typing import Any, NamedTuple

from babel.numbers import get_decimal_symbol
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext
from markupsafe import Markup, escape

from govern.counting import phrases
from govern.counting.motion_results import CriterionResult, MotionResult, QuorumResult
from govern.counting.numbers import readable
from govern.counting.rule import Criterion, Rule
from govern.kernel import clock
from govern.people.bodies.rules import BodyKind
from govern.people.interests.rules import is_due
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.bylaws.rules.patterns import name_of_criterion
from govern.voting.bylaws.rules.roll import explain_no_vote
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.advice import is_advice
from govern.voting.votes.queries.ballots import OwnElector
from govern.voting.votes.queries.counting import Turnout
from govern.voting.votes.queries.votes import VoteDetail, terms_of_vote
from govern.voting.votes.rules.casting import PROXY
from govern.voting.votes.rules.lifecycle import FEW, Choice, Stage, VoteState, stage_of, state_of
from govern.voting.votes.rules.results import winners_of
from govern.web import formats
from govern.web.access import actor


class Tag(NamedTuple):
    """A state or an answer as pages show it."""

    tone: str
    word: Any
    icon: str


STATES = {
    VoteState.PREPARED: Tag("plain", _l("Draft"), "pencil"),
    VoteState.OPEN: Tag("info", _l("Open"), "circle-dot"),
    VoteState.CLOSED: Tag("warn", _l("Closed, awaiting declaration"), "lock"),
    VoteState.DECLARED: Tag("mute", _l("Declared"), "stamp"),
    VoteState.WITHDRAWN: Tag("mute", _l("Withdrawn"), "undo-2"),
}
STAGES = {
    Stage.DISCUSSION: Tag("plain", _l("Under discussion"), "message-square"),
    Stage.TALLIED: Tag("warn", _l("Counted, awaiting declaration"), "lock"),
    Stage.FINAL: Tag("mute", _l("Final"), "stamp"),
    Stage.EXPIRED: Tag("mute", _l("Expired"), "clock"),
    Stage.ANNULLED: Tag("bad", _l("Annulled"), "ban"),
}
OUTCOMES = {
    "adopted": Tag("ok", _l("Adopted"), "circle-check"),
    "rejected": Tag("bad", _l("Rejected"), "circle-x"),
    "no_quorum": Tag("warn", _l("No quorum"), "circle-minus"),
    "tied": Tag("warn", _l("Tied"), "scale"),
    "elected": Tag("ok", _l("Elected"), "circle-check"),
    "chosen": Tag("ok", _l("Chosen"), "circle-check"),
    "selected": Tag("ok", _l("Selected"), "circle-check"),
    "further_ballot": Tag("warn", _l("Further ballot"), "vote"),
    "vacant": Tag("warn", _l("Vacant"), "circle-minus"),
}
VOTED = {
    Choice.YES: Tag("ok", _l("For"), "check"),
    Choice.NO: Tag("bad", _l("Against"), "x"),
    Choice.ABSTAIN: Tag("mute", _l("Abstained"), "minus"),
}


def outcome_tag(outcome: str, *, advisory: bool) -> Tag:
    tag = OUTCOMES[outcome]
    if advisory:
        return Tag("info", as_advice(str(tag.word)), "info")
    return tag


def as_advice(result: str) -> str:
    return str(_("%(result)s (advisory)", result=result))


def tag_of(vote: Vote, outcome: str | None) -> Tag:
    """Return the tag of a vote in a list: its outcome once it has one that is not annulled, otherwise its stage."""
    now = clock.now()
    # A vote that lacked its quorum in a meeting is stored as withdrawn, and has no outcome.
    if vote.inquorate:
        tag = OUTCOMES[NO_QUORUM]
    elif outcome and vote.annulled_at is None:
        tag = outcome_tag(outcome, advisory=is_advice(vote))
    else:
        tag = STAGES.get(stage_of(vote, now)) or STATES[state_of(vote, now)]
    return tag._replace(word=str(tag.word))


def stage_of_vote(vote: VoteDetail) -> Stage:
    return stage_of(vote.vote, clock.now(), terms_of_vote(vote).contest_days)


def stage_tag(vote: VoteDetail) -> Tag:
    """Return the tag above the title of a vote's page."""
    if vote.vote.inquorate:
        tag = OUTCOMES[NO_QUORUM]
    else:
        tag = STAGES.get(stage_of_vote(vote)) or STATES[vote.state]
    return tag._replace(word=str(tag.word))


def voters_word(vote: VoteDetail) -> str:
    """Return "members" or "seats" in the reader's language. The sentences of a rule need ``noun_of`` instead."""
    return str(_("members") if vote.body_kind is BodyKind.ASSEMBLY else _("seats"))


def percent(part: Fraction, whole: Fraction) -> str:
    """Write a share such as ``78.8%``. It is cut and not rounded, so that 66.65% never reads as two thirds."""
    if not whole:
        return "0%"
    full, tenths = divmod(int(part * 1000 / whole), 10)
    if not tenths:
        return f"{full}%"
    return f"{full}{get_decimal_symbol(formats.current().style.locale)}{tenths}%"


@dataclass(frozen=True, slots=True)
class Bar:
    """One criterion as the result page draws it; numbers are whole votes or heads."""

    headline: str
    sentence: str
    parts: list[tuple[str, str, int]]
    outside: list[tuple[str, str, int]]
    threshold: tuple[int, int]
    note: str = ""


def _count_silent(criterion: Criterion, figures: CriterionResult) -> Fraction:
    """Return the part of a majority's base that was in the room and did not vote."""
    if criterion.base != "present":
        return Fraction(0)
    return figures.base - figures.yes - figures.no - figures.abstain


def base_name(criterion: Criterion, figures: CriterionResult) -> str:
    """Word what a majority is a share of, such as "of the votes cast", by whether heads or weights are counted."""
    if _count_silent(criterion, figures):
        return str(_("of the votes represented"))
    names = {
        ("heads", "cast"): _("of the votes cast"),
        ("weight", "cast"): _("of the votes cast"),
        ("heads", "present"): _("of those voting"),
        ("weight", "present"): _("of all votes cast, including abstentions"),
        ("heads", "entitled"): _("of all eligible voters"),
        ("weight", "entitled"): _("of all votes"),
    }
    return str(names[criterion.count, criterion.base])


def needed_share(criterion: Criterion) -> str:
    """``at least two thirds``."""
    return str(phrases.needed_share(criterion.threshold, criterion.comparison))


def bar_of(criterion: Criterion, figures: CriterionResult, took_no_part: Fraction | None) -> Bar:
    """Return the bar of a criterion: the answers that count in its base side by side, the others in the legend.

    ``took_no_part``: None where nobody knows how many did not vote.
    """
    parts = [("for", _("For"), int(figures.yes)), ("against", _("Against"), int(figures.no))]
    outside = []
    abstained = ("abstain", _("Abstained"), int(figures.abstain))
    if criterion.base == "cast":
        outside.append(abstained)
    else:
        parts.append(abstained)
    silent = _count_silent(criterion, figures)
    if silent:
        # They count in the base: without them the bar would pass a threshold that the motion missed.
        parts.append(("none", _("Present without voting"), int(silent)))
        if took_no_part is not None and took_no_part > silent:
            outside.append(("none", _("Absent"), int(took_no_part - silent)))
    elif took_no_part is not None:
        absent = ("none", str(_("Did not vote")), int(took_no_part))
        if criterion.base == "entitled":
            parts.append(absent)
        else:
            outside.append(absent)
    title = _(
        "%(name)s: %(share)s %(of)s, %(needed)s needed",
        name=name_of_criterion(criterion.name),
        share=percent(figures.value, figures.base),
        of=base_name(criterion, figures),
        needed=needed_share(criterion),
    )
    answers = _("%(yes)s for, %(no)s against", yes=readable(figures.yes), no=readable(figures.no))
    note = ""
    if criterion.count == "weight":
        note = _("These figures show votes, not members: a member can have several votes.")
    return Bar(
        headline=title,
        sentence=f"{title}. {answers}.",
        parts=parts,
        outside=outside,
        threshold=criterion.threshold.as_integer_ratio(),
        note=note,
    )


def headline(rule: Rule, result: MotionResult) -> str:
    """Say the result in one sentence: with the first condition that a rejected motion missed, else the first of all."""
    word = str(OUTCOMES[result.outcome].word)
    if result.outcome == "no_quorum":
        missed_quorum = next(quorum for quorum in result.quorum if not quorum.holds)
        return f"{word}: {_missed_quorum_words(missed_quorum)}"
    position = 0
    if result.outcome == "rejected":
        missed = [at for at, figures in enumerate(result.criteria) if not figures.holds]
        if missed:
            position = missed[0]
        elif rule.colleges:
            # Every majority was reached, so it failed because too few colleges agreed.
            return str(
                ngettext(
                    "%(word)s: %(num)s college agreed, %(needed)s needed",
                    "%(word)s: %(num)s colleges agreed, %(needed)s needed",
                    len([college for college in result.colleges if college.holds]),
                    word=word,
                    needed=rule.colleges.needed,
                )
            )
    criterion = rule.criteria[position]
    figures = result.criteria[position]
    return str(
        _(
            "%(name)s: %(share)s %(of)s, %(needed)s needed",
            name=word,
            share=percent(figures.value, figures.base),
            of=base_name(criterion, figures),
            needed=needed_share(criterion),
        )
    )


def result_words(result: Mapping[str, Any]) -> str:
    """Say what a stored result decides: its outcome and, for an election, who won."""
    word = str(OUTCOMES[result["outcome"]].word)
    if winners := "; ".join(winners_of(result)):
        return f"{word}: {winners}"
    return word


def _missed_quorum_words(quorum: QuorumResult) -> str:
    """Say how many took part in a vote that lacked its quorum, and how many were needed."""
    # Heads are whole: 15 1/3 of them are 16, and more than 4 are 5.
    needed = Fraction(quorum.least) if quorum.count == "heads" else quorum.needed
    figures = {"took": readable(quorum.took_part), "all": readable(quorum.entitled), "needed": readable(needed)}
    if quorum.count == "heads":
        return str(_("%(took)s of %(all)s took part, %(needed)s needed", **figures))
    return str(_("%(took)s of %(all)s votes represented, %(needed)s needed", **figures))


def voted(choice: Choice, name: str = "") -> str:
    """``You abstained``; with a name, what that elector answered."""
    if name:
        wording = {Choice.YES: _("%(name)s voted in favour"), Choice.NO: _("%(name)s voted against")}
        return str(wording.get(choice, _("%(name)s abstained"))) % {"name": name}
    return str(
        {Choice.YES: _("You voted in favour"), Choice.NO: _("You voted against")}.get(choice, _("You abstained"))
    )


def why_no_vote(elector: Elector, vote: Vote) -> str:
    """What the frozen roll says of an elector without a vote, told as of its day."""
    return explain_no_vote(elector.reason, vote.record_date)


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
    """Return the meters that show turnout: (sentence, took part, entitled, needed), one for each quorum.

    A rule without a quorum gets one meter with None as needed. ``noun`` is "members" or "seats".
    """
    if not turnout.quorums:
        sentence = ngettext(
            "%(took)s of %(all)s %(noun)s has voted.",
            "%(took)s of %(all)s %(noun)s have voted.",
            turnout.heads,
            took=turnout.heads,
            all=turnout.heads_entitled,
            noun=noun,
        )
        return [(sentence, turnout.heads, turnout.heads_entitled, None)]
    return [
        (
            _turnout_words(quorum, noun),
            int(quorum.took_part),
            int(quorum.entitled),
            quorum.least,
        )
        for quorum in turnout.quorums
    ]


def quorum_words(quorum: QuorumResult, body: BodyKind) -> str:
    """Say what a quorum needs, such as "At least 8 of 23 members must vote.", for a college or for the whole body."""
    figures = {"least": quorum.least, "all": readable(quorum.entitled)}
    if quorum.within is not None:
        college = quorum.within.split(":", 1)[1]
        return str(_("College %(college)s: at least %(least)s of %(all)s must vote.", college=college, **figures))
    if quorum.count == "weight":
        return str(_("At least %(least)s of %(all)s votes must be cast.", **figures))
    if body is not BodyKind.ASSEMBLY:
        return str(_("At least %(least)s of %(all)s seat holders must vote.", **figures))
    return str(_("At least %(least)s of %(all)s members must vote.", **figures))


def secrecy_words(*, secret: bool) -> str:
    """Who sees how somebody votes."""
    if secret:
        return str(_("Secret: nobody can see how you vote"))
    return str(_("Not secret: members will see your vote after voting closes"))


def majority(rule: Rule, body: BodyKind) -> str:
    """Say what a motion needs to pass, for its ballot.

    Only the rule's first condition is given, and "" if that is not about the votes in favour.
    """
    criterion = rule.criteria[0]
    if criterion.of != "yes":
        return ""
    words = _passing_words(criterion, body)
    if len(rule.criteria) > 1 or rule.colleges:
        words += " " + _("The rule's other conditions must also be met.")
    return words


def _passing_words(criterion: Criterion, body: BodyKind) -> str:
    share = needed_share(criterion)
    if criterion.base == "entitled" and criterion.threshold == 1 and criterion.within is None:
        return str(_("It passes only if everybody votes in favour."))
    if criterion.count == "heads" and criterion.base == "entitled":
        if body is not BodyKind.ASSEMBLY:
            return str(_("It passes if the holders of %(share)s of all seats vote in favour.", share=share))
        return str(_("It passes if %(share)s of all members vote in favour.", share=share))
    if criterion.base == "present":
        return str(_("It passes if %(share)s of the votes, including abstentions, are in favour.", share=share))
    if criterion.count == "heads":
        return str(_("It passes if %(share)s of those voting for or against are in favour.", share=share))
    if criterion.base == "entitled":
        return str(_("It passes if %(share)s of all votes are in favour.", share=share))
    return str(_("It passes if %(share)s of the votes cast are in favour.", share=share))


def _turnout_words(quorum: QuorumResult, noun: str) -> str:
    """Say how many have voted so far, as one quorum counts them. ``noun`` is "members" or "seats"."""
    figures = {"took": readable(quorum.took_part), "all": readable(quorum.entitled), "noun": noun}
    num = 1 if quorum.took_part == 1 else 2  # weights can be fractions, which choose no plural
    if quorum.within is not None:
        college = quorum.within.split(":", 1)[1]
        return str(
            ngettext(
                "College %(college)s: %(took)s of %(all)s has voted.",
                "College %(college)s: %(took)s of %(all)s have voted.",
                num,
                college=college,
                **figures,
            )
        )
    if quorum.count == "weight":
        return str(_("%(took)s of %(all)s votes have been cast.", **figures))
    return str(
        ngettext("%(took)s of %(all)s %(noun)s has voted.", "%(took)s of %(all)s %(noun)s have voted.", num, **figures)
    )


def are_few(voters: int) -> bool:
    """Whether the result of a secret ballot among so many could tell how somebody voted."""
    return voters < FEW


def votes_words(count: int) -> str:
    """``3 votes``."""
    return str(ngettext("%(num)s vote", "%(num)s votes", count))


def cast_words(elector: Elector, ballot: object, *, named: object) -> str:
    """Return the text of the button that casts a ballot which is not secret, or changes it if there is a ``ballot``.

    With ``named`` it says whose vote it is, for a reader who has several ballots on the page.
    """
    if ballot:
        if named:
            return str(_("Change the vote on behalf of %(name)s", name=elector.label))
        return str(_("Change my vote"))
    submit = _("Submit vote for %(name)s", name=elector.label) if named else _("Submit vote")
    if elector.weight == 1:
        return str(submit)
    return str(_("%(submit)s (counts as %(weight)s)", submit=submit, weight=elector.weight))


def seal_words(elector: Elector, ballot: object, *, named: object) -> str:
    """The same for a secret ballot."""
    if named:
        wording = _("Change the vote on behalf of %(name)s") if ballot else _("Submit a secret vote for %(name)s")
        return str(wording) % {"name": elector.label}
    return str(_("Change my vote") if ballot else _("Submit secret vote"))


def fill_words(elector: Elector, ballot: object) -> str:
    """The way to one of several ballots between options."""
    wording = _("Change the vote on behalf of %(name)s") if ballot else _("Fill in the ballot on behalf of %(name)s")
    return str(wording) % {"name": elector.label}


def closing(instant: datetime) -> Markup:
    """A closing time as people say it: midnight belongs to the day that ends ("Tue 24 Nov 2026, 24:00")."""
    return formats.current().closing(instant)


def change_words(vote: Vote) -> str:
    """Say beside the button of a named ballot whether it can be changed afterwards."""
    if vote.may_change:
        return str(_("You can change your vote until voting closes."))
    return str(
        _(
            "After you submit your ballot, you will see your receipt. "
            "Under the rule for this vote, a submitted ballot cannot be changed."
        )
    )


def voting_as(elector: Elector | None, *, by_weight: bool) -> Markup:
    """Whose vote it is and how many votes it has."""
    if elector is None:
        return Markup("")
    name = Markup("<b><bdi>{}</bdi></b>").format(elector.label)
    if not by_weight:
        return escape(_("Voting on behalf of %(name)s")) % {"name": name}
    votes = Markup("<b>{}</b>").format(votes_words(elector.weight))
    return escape(_("Casting %(votes)s on behalf of %(name)s")) % {"name": name, "votes": votes}


def meanings(rule: Rule) -> dict[str, str]:
    """Return the hint under each answer on a ballot: what it does under this rule."""
    # An abstention weighs against the motion, unless every majority is a share of only the votes for and against.
    bases = {criterion.base for criterion in rule.criteria}
    without_effect = _("Counts towards the quorum, but not the result")
    raises_the_bar = _("Counts towards the quorum, and makes the majority harder to reach")
    if any(
        criterion.threshold == 1 and criterion.base != "cast" and not criterion.within for criterion in rule.criteria
    ):
        raises_the_bar = _("The text will not be adopted, because everybody must agree")
    return {
        Choice.YES.value: _("Adopt the text"),
        Choice.NO.value: _("Do not adopt the text"),
        Choice.ABSTAIN.value: without_effect if bases == {"cast"} else raises_the_bar,
    }
