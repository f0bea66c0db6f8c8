"""What minutes say about a decision that Govern did not count, and whether its rule bears that out. Pure."""

import json
from bisect import bisect_left
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date
from enum import StrEnum
from fractions import Fraction

from govern.counting.electors import Group
from govern.counting.motion import adopts
from govern.counting.motion_sums import Roll
from govern.counting.rule import Majority, Rule
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.roll import BY_HEADS
from govern.voting.votes.rules.decisions import ONLY_ADVICE
from govern.voting.votes.rules.room import Numbers, counts_heads


class StatedOutcome(StrEnum):
    UNANIMOUS = "unanimous"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    ELECTED = "elected"


STATED_OUTCOMES = {
    StatedOutcome.UNANIMOUS: _("Adopted unanimously"),
    StatedOutcome.ADOPTED: _("Adopted"),
    StatedOutcome.REJECTED: _("Rejected"),
}
"""Those of a motion."""


class Shortfall(StrEnum):
    NOTICE = "notice"
    QUORUM = "quorum"
    NOTICE_UNKNOWN = "notice_unknown"
    WORDING_UNKNOWN = "wording_unknown"
    QUORUM_UNKNOWN = "quorum_unknown"
    ATTENDANCE = "attendance"


SHORTFALLS = {
    Shortfall.NOTICE: _("The decision was taken without the required notice."),
    Shortfall.QUORUM: _("The decision was taken without a quorum."),
    Shortfall.NOTICE_UNKNOWN: _("Govern has no record of the notice."),
    Shortfall.WORDING_UNKNOWN: _("The item was in the notice, but Govern has no record that this wording was sent."),
    Shortfall.QUORUM_UNKNOWN: _("Govern could not check the quorum."),
    Shortfall.ATTENDANCE: _("The attendance list was changed later, and is no longer consistent with this decision."),
}


@dataclass(frozen=True, slots=True)
class StatedResult:
    """A result as the minutes state it. The register stores it in the place of a count."""

    outcome: StatedOutcome
    figures: Numbers | None = None
    weighted: bool = False
    """The figures are weighted votes, not voters."""
    secret: bool = False
    shortfalls: Sequence[Shortfall] = ()
    recused: Sequence[str] = ()
    documents: Sequence[Mapping[str, object]] = ()
    binds_members: bool = False
    corrections: Sequence[Sequence[str]] = ()
    """The day of each correction of the figures, and the headline until then."""
    advisory: bool = False
    second_call: bool = False
    second_call_unannounced: bool = False

    @property
    def is_adopted(self) -> bool:
        return self.outcome is not StatedOutcome.REJECTED

    @property
    def register_outcome(self) -> str:
        """The outcome of its decision in the register."""
        return StatedOutcome.ADOPTED.value if self.outcome is StatedOutcome.UNANIMOUS else self.outcome.value

    @property
    def headline(self) -> str:
        outcome = _("Elected") if self.outcome is StatedOutcome.ELECTED else STATED_OUTCOMES[self.outcome]
        if self.figures is None:
            return f"{outcome}."
        figures = _("%(yes)s for, %(no)s against, %(abstain)s abstained", **asdict(self.figures))
        return f"{outcome}: {figures}."

    @property
    def warnings(self) -> list[str]:
        return [str(SHORTFALLS[shortfall]) for shortfall in self.shortfalls]

    @property
    def remarks(self) -> list[str]:
        """The sentences that follow the headline, wherever it is shown."""
        remarks = []
        if self.advisory:
            remarks.append(str(ONLY_ADVICE))
        if self.second_call:
            remarks.append(str(_("The decision was taken at the second call.")))
        if self.second_call_unannounced:
            remarks.append(str(_("The notice of this meeting did not announce a second call.")))
        if self.weighted:
            remarks.append(str(_("The figures are weighted votes.")))
        if self.secret:
            remarks.append(str(_("The ballot was secret.")))
        if self.recused:
            remarks.append(str(_("May not vote because of a conflict of interest: %(who)s.", who=list(self.recused))))
        for day, before in self.corrections:
            remarks.append(str(_("Corrected on %(day)s from “%(before)s”", day=date.fromisoformat(day), before=before)))
        return remarks + self.warnings

    def to_text(self) -> str:
        values = asdict(self)
        # Results that were stored without these keys keep their text, which minutes seal.
        for key in ("advisory", "second_call", "second_call_unannounced"):
            if not values[key]:
                del values[key]
        return canonical_text({"stated": values})


def read_stated_result(stored: str) -> StatedResult:
    values = json.loads(stored)["stated"]
    values["outcome"] = StatedOutcome(values["outcome"])
    if values["figures"] is not None:
        values["figures"] = Numbers(**values["figures"])
    return StatedResult(**values)


CONTRADICTION = _("The figures do not match the outcome under this rule. Correct the figures or the outcome.")


def check_stated_result(stated: StatedResult, rule: Rule, voters: Sequence[Group]) -> None:
    """Raise InputError unless the rule can have given this outcome.

    ``voters`` has a group of one for each who may vote. If none is marked as present, attendance is not known.
    """
    if stated.outcome is StatedOutcome.ELECTED:
        _check_election(stated, voters)
        return
    # Only the majority is judged here, and staying away from a meeting is never consent.
    rule = replace(rule, quorum=(), category_cap=None, silence="none")
    is_known = any(voter.present for voter in voters)
    is_simple = _is_simple_majority(rule, voters)
    figures = stated.figures
    if figures is None:
        if stated.outcome is StatedOutcome.ADOPTED and not is_simple:
            raise InputError(
                _(
                    "This rule requires more than a simple majority. Enter the voting figures, unless the decision "
                    "was unanimous."
                )
            )
        all_for = [voter._replace(vote="yes") if voter.present else voter for voter in voters]
        if stated.is_adopted and is_known and not adopts(rule, all_for):
            raise InputError(_("Too few voters attended to reach the majority that this rule needs."))
        return

    if stated.outcome is StatedOutcome.UNANIMOUS and figures.no:
        raise InputError(_("A decision with votes against is not unanimous. Choose “Adopted”, or correct the figures."))
    if is_known:
        _check_figures(stated, figures, rule, voters)
    elif is_simple:
        _check_lead(stated, figures, rule)


def _check_election(stated: StatedResult, voters: Sequence[Group]) -> None:
    """Refuse figures that no election can have had. The majority that a rule sets for motions does not apply."""
    figures = stated.figures
    if figures is None:
        return
    if any(voter.present for voter in voters):
        _count_castable(stated, figures, voters)
    if not figures.yes or figures.no > figures.yes:
        raise InputError(_("Nobody would be elected with these figures. Correct them, or leave them empty."))


def _is_simple_majority(rule: Rule, voters: Sequence[Group]) -> bool:
    """Return whether anybody in the room can see the outcome without counting."""
    if rule.colleges is not None or len(rule.criteria) != 1:
        return False
    [only] = rule.criteria
    if only.count == "weight" and len({voter.weight for voter in voters}) > 1:
        return False
    return only.of == "yes" and only.within is None and only.base != "entitled" and only.threshold <= Fraction(1, 2)


def _check_lead(stated: StatedResult, figures: Numbers, rule: Rule) -> None:
    """Refuse figures that contradict a simple majority, whoever attended."""
    voter = Group("member", None, None, weight=1, vote=None, recused=False, casting=False, number=1)
    is_adopted = adopts(rule, _in_blocks(voter, figures))
    if is_adopted != stated.is_adopted and not _is_for_casting_vote(rule, figures):
        raise InputError(CONTRADICTION)


def _is_for_casting_vote(rule: Rule, figures: Numbers) -> bool:
    return rule.can_tie and rule.tie != "rejected" and figures.yes == figures.no > 0


def _in_blocks(voter: Group, figures: Numbers) -> list[Group]:
    blocks = [
        voter._replace(vote="yes", number=figures.yes),
        voter._replace(vote="no", number=figures.no),
        voter._replace(vote="abstain", number=figures.abstain),
    ]
    return [block for block in blocks if block.number]


def count_possible_votes(stated: StatedResult, voters: Sequence[Group]) -> int:
    """Return to how many the figures of this result can add up."""
    present = [voter for voter in voters if voter.present]
    if stated.weighted:
        return int(sum(voter.weight for voter in present))
    return len(present)


def _count_castable(stated: StatedResult, figures: Numbers, voters: Sequence[Group]) -> int:
    """Return how many votes those present could cast, and refuse figures that add up to more."""
    most = count_possible_votes(stated, voters)
    if figures.together > most:
        raise InputError(
            _(
                "The figures add up to %(counted)s, but those who attended could cast no more than %(most)s in "
                "total. Correct the figures or the attendance list.",
                counted=figures.together,
                most=most,
            )
        )
    return most


def _check_figures(stated: StatedResult, figures: Numbers, rule: Rule, voters: Sequence[Group]) -> None:
    present = [voter for voter in voters if voter.present]
    most = _count_castable(stated, figures, voters)
    counts_alike = stated.weighted or len({(voter.weight, voter.college) for voter in present}) == 1
    counts_alike |= counts_heads(replace(rule, tie="rejected"), BY_HEADS)
    if counts_alike and _is_for_casting_vote(rule, figures) and any(voter.casting for voter in present):
        return
    # Figures do not say how the holder of the casting vote voted.
    rule = replace(rule, tie="rejected")
    if stated.weighted:
        is_certain = _adopts_by_weight(rule, figures, voters, most)
    else:
        is_certain = _adopts_whoever_dissented(rule, figures, voters)
    if is_certain == stated.is_adopted:
        return
    if is_certain or counts_alike:
        raise InputError(CONTRADICTION)
    raise InputError(
        _(
            "These figures do not show whether there was a majority, because that depends on who voted against. "
            "Enter the weighted votes if you have them, or put the motion to a vote in Govern."
        )
    )


def _adopts_by_weight(rule: Rule, figures: Numbers, voters: Sequence[Group], present_weight: int) -> bool:
    only_weight = all(criterion.count == "weight" and criterion.within is None for criterion in rule.criteria)
    if not only_weight or rule.colleges or rule.blocking_heads or rule.weight_cap:
        raise InputError(_("This rule is not based on weighted votes alone. Enter the number of voters."))
    one_vote = voters[0]._replace(weight=1, present=True)
    groups = _in_blocks(one_vote, figures)
    if unused := present_weight - figures.together:
        groups.append(one_vote._replace(number=unused))
    absent = [voter for voter in voters if not voter.present]
    return adopts(rule, groups + absent)


def _adopts_whoever_dissented(rule: Rule, figures: Numbers, voters: Sequence[Group]) -> bool:
    """Return whether the motion passes even if those who did not vote for it were the ones who matter most."""
    present = sorted((voter for voter in voters if voter.present), key=lambda voter: -voter.weight)
    absent = [voter for voter in voters if not voter.present]
    dissenters = len(present) - figures.yes
    orders = [present]
    colleges = {voter.college for voter in present if voter.college}
    for college in colleges:
        inside = [voter for voter in present if voter.college == college]
        outside = [voter for voter in present if voter.college != college]
        orders.append(inside + outside)
    if not all(adopts(rule, _answer(order, figures.no, dissenters) + absent) for order in orders):
        return False
    if rule.colleges is None:
        return True

    # The dissent may also be spread over several colleges, with just enough in each to turn it.
    costs = []
    for college in colleges:
        inside = [voter for voter in present + absent if voter.college == college]
        costs.append(_count_needed_to_turn(rule.colleges, inside, figures.no))
    to_turn = len(colleges) - rule.colleges.needed + 1
    return sum(sorted(costs)[:to_turn]) > dissenters


def _answer(voters: Sequence[Group], against: int, dissenters: int) -> list[Group]:
    """Let the first ``dissenters`` vote against, up to that number, or else abstain; the others present vote for."""
    answered = []
    for place, voter in enumerate(voters):
        if not voter.present:
            answered.append(voter)
        elif place >= dissenters:
            answered.append(voter._replace(vote="yes"))
        else:
            answered.append(voter._replace(vote="no" if place < against else "abstain"))
    return answered


def _count_needed_to_turn(majority: Majority, college: Sequence[Group], against: int) -> int:
    """Return how few dissenters keep a college from its majority. Its heaviest present voters come first."""

    def is_turned(dissenters: int) -> bool:
        sums = Roll(_answer(college, against, dissenters)).all
        return not majority.holds(sums.of(majority.count, "yes"), sums.base(majority.count, majority.base))

    return bisect_left(range(len(college)), 1, key=is_turned)
