"""Recusals proposed from declared interests, and what becomes of an objection. Pure.

The rule: an interest in a subject of the motion proposes that the elector is recused; who is
partner of a competitor of the subject is proposed with it. Where a motion touches many subjects, the tied ones must
make up at least a quarter of its amounts (of their number, where there are no amounts): one line does not shut a member
out of the whole budget. A proposal stands unless it is contested before opening and the chair lifts it.
A member is also proposed where one with the same owner is the subject, or is proposed for an interest in it.
The subject itself is treated as it would be without a group.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Protocol

from govern.kernel.actor import VOTING_ROLES, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless, with_one_i
from govern.people.interests.rules import Counterparty, InterestKind
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.votes.rules.access import VoteHead, is_closed_to, may_declare_result, may_see_roll, sees_every_vote
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.subjects import SubjectDraft

LEAST_PART = Fraction(1, 4)
LONGEST_REASON = 2000
GROUND_WORDING = {
    InterestKind.SUPPLIER: _("supplier for %(what)s"),
    InterestKind.COMPETITOR: _("competitor of %(what)s"),
    InterestKind.PARTNER: _("partner of %(what)s"),
    InterestKind.CONTRACTOR: _("contractor for %(what)s"),
    InterestKind.FUNDER: _("funder of %(what)s"),
    InterestKind.OFFICE: _("holds an office at %(what)s"),
    InterestKind.FAMILY: _("family tie to %(what)s"),
    InterestKind.OWNERSHIP: _("in the same group of companies as %(what)s"),
    InterestKind.OTHER: _("connected to %(what)s"),
}
Holder = tuple[str, int]
"""("member", key), ("seat", key) or ("user", key)."""


@dataclass(frozen=True, slots=True)
class Tie:
    """A declared interest as far as recusals look at it."""

    holder: Holder
    holder_name: str
    kind: InterestKind
    counterparty: Counterparty
    with_member_id: int | None
    code: str
    name: str

    def touches(self, subject: SubjectDraft) -> bool:
        """Whether the interest points at the subject: by its code, or by its name."""
        if self.counterparty is Counterparty.SUBJECT:
            return self.code == subject.code.lower()
        return caseless(self.name) == caseless(subject.title)


Touches = list[tuple[Tie, SubjectDraft]]


@dataclass(frozen=True, slots=True)
class ProposedRecusal:
    """An elector that is proposed to be recused, and what became of its objection; ``lifted``: None = not ruled on."""

    code: str
    label: str
    ground: str
    member_id: int | None
    seat_id: int | None
    contested: bool = False
    lifted: bool | None = None

    @property
    def name_and_code(self) -> str:
        """How a form names the elector. Several seats of a body can have one name."""
        return f"{self.label} ({self.code})"

    @property
    def holder(self) -> Holder:
        """The seat, or in the assembly the member."""
        return ("seat", self.seat_id) if self.seat_id else ("member", self.member_id or 0)

    def is_of(self, actor: Actor) -> bool:
        if self.seat_id is not None:
            return self.seat_id == actor.seat_id
        return self.member_id is not None and self.member_id == actor.member_id

    def keeps_out(self, actor: Actor) -> bool:
        """Whether its papers are hidden from the person, who acts for this elector under one of its capacities."""
        return self.is_of(actor) or self.seat_id in actor.seats or self.member_id in actor.members


def _share_of_motion(subjects: Sequence[SubjectDraft], tied: Sequence[SubjectDraft]) -> Fraction:
    """Return which part of a motion the ``tied`` subjects are: by amount, or by number where there are no amounts."""
    whole = _total_minor(subjects)
    if whole:
        return Fraction(_total_minor(tied), whole)
    return Fraction(len(tied), len(subjects))


def _total_minor(subjects: Iterable[SubjectDraft]) -> int:
    return sum(subject.own_minor + sum(subject.shares.values()) for subject in subjects)


def grounds_of(subjects: Sequence[SubjectDraft], ties: Iterable[Tie]) -> dict[Holder, str]:
    """Return who is tied to enough of the motion to be recused, with the ground in words."""
    ties = list(ties)
    touches_by_holder: dict[Holder, Touches] = {}
    for tie in ties:
        for subject in subjects:
            if tie.touches(subject):
                touches_by_holder.setdefault(tie.holder, []).append((tie, subject))

    grounds = {}
    tied_members: dict[int | None, Touches] = {}
    competitors: dict[int | None, tuple[Tie, SubjectDraft]] = {}
    for holder, touches in touches_by_holder.items():
        tied_subjects = {subject.code: subject for _tie, subject in touches}
        # One line does not shut a member out of the vote on the whole budget.
        if _share_of_motion(subjects, list(tied_subjects.values())) < LEAST_PART:
            continue
        grounds[holder] = "; ".join(sorted({_describe_tie(tie, subject) for tie, subject in touches}))
        holder_kind, holder_id = holder
        if holder_kind != "member":
            continue
        tied_members[holder_id] = touches
        if any(tie.kind is InterestKind.COMPETITOR for tie, _subject in touches):
            competitors[holder_id] = touches[0]

    # The partner of a recused competitor is recused with it, unless it has a ground of its own.
    for tie in ties:
        if tie.kind is InterestKind.PARTNER and tie.with_member_id in competitors and tie.holder not in grounds:
            rival, subject = competitors[tie.with_member_id]
            ground = _(
                "partner of %(partner)s, a competitor of %(what)s", partner=rival.holder_name, what=subject.title
            )
            grounds[tie.holder] = str(ground)
    return _grounds_of_sisters(subjects, ties, tied_members) | grounds


def _grounds_of_sisters(
    subjects: Sequence[SubjectDraft], ties: Iterable[Tie], tied_members: Mapping[int | None, Touches]
) -> dict[Holder, str]:
    """Return a ground for each sister company of the ``tied_members``, which has by id what each is tied to."""
    grounds: dict[Holder, str] = {}
    for tie in sorted(ties, key=lambda tie: tie.name):
        if tie.kind is not InterestKind.OWNERSHIP or tie.with_member_id not in tied_members:
            continue
        touches = tied_members[tie.with_member_id]
        # A sister's tie to this very member is no reason to recuse it.
        itself = {subject.code for other, subject in touches if ("member", other.with_member_id) == tie.holder}
        shared = {subject.code: subject for _other, subject in touches if subject.code not in itself}
        if _share_of_motion(subjects, list(shared.values())) >= LEAST_PART:
            what = min(_name_subject(other, subject) for other, subject in touches if subject.code in shared)
            ground = _("same owner as %(sister)s, which has an interest in %(what)s", sister=tie.name, what=what)
            grounds.setdefault(tie.holder, str(ground))
    return grounds


def _name_subject(tie: Tie, subject: SubjectDraft) -> str:
    return subject.code if tie.counterparty is Counterparty.SUBJECT else subject.title


def _describe_tie(tie: Tie, subject: SubjectDraft) -> str:
    return str(_(GROUND_WORDING[tie.kind], what=_name_subject(tie, subject)))


def holders_of(line: RollLine, held_by: Mapping[int, Sequence[Holder]]) -> list[Holder]:
    """Return everybody whose conflict of interest is also this elector's: its member, its seat, and who sits in it."""
    holders = []
    if line.member_id:
        holders.append(("member", line.member_id))
    if line.seat_id:
        holders.append(("seat", line.seat_id))
        holders += held_by.get(line.seat_id, ())
    return holders


def find_conflicts_off_roll(
    roll: Sequence[RollLine], grounds: Mapping[Holder, str], held_by: Mapping[int, Sequence[Holder]]
) -> dict[int, str]:
    """Return the ground, by member id, of those members in ``grounds`` whose conflict the roll does not settle."""
    settled: set[tuple[str, int | None]] = set()
    for line in roll:
        if line.recused:
            settled.add(("member", line.member_id))
        elif line.entitled:
            # It votes in spite of a ground only if the chair has lifted the recusal, and then it reads the papers.
            settled.update(holders_of(line, held_by))
    conflicts = {}
    for (holder_kind, holder_id), ground in grounds.items():
        if holder_kind == "member" and (holder_kind, holder_id) not in settled:
            conflicts[holder_id] = ground
    return conflicts


def propose(
    roll: Sequence[RollLine], grounds: Mapping[Holder, str], held_by: Mapping[int, Sequence[Holder]]
) -> list[ProposedRecusal]:
    """Propose a recusal for each elector with a vote that ``grounds`` names.

    ``held_by``: the people in each seat and the members that they act for, whoever owns the seat.
    """
    proposals = []
    for line in roll:
        own_grounds = [grounds[holder] for holder in holders_of(line, held_by) if holder in grounds]
        if own_grounds and line.entitled:
            proposal = ProposedRecusal(
                code=line.code,
                label=line.label,
                ground="; ".join(dict.fromkeys(own_grounds)),
                member_id=line.member_id,
                seat_id=line.seat_id,
            )
            proposals.append(proposal)
    return proposals


def resolve_elector_codes(
    roll: Sequence[RollLine], by_hand: Mapping[str, str], members: Mapping[int, str] | None = None
) -> dict[str, str]:
    """Turn recusals typed as "name or code: ground" into the ground by elector's code. An unknown name stays.

    ``members``: names by id. A member's name means every seat with a vote that it fills.
    """
    codes_by_name = _index_codes_by_name(roll, members or {})
    grounds = {}
    for written, ground in by_hand.items():
        # The form cut the line at its first colon, but a name may hold one too: "Board: Lake Hospital: supplier".
        typed = f"{written}: {ground}"
        leading_names = [name for name in codes_by_name if _small(typed).startswith((f"{name}:", f"{name} "))]
        if leading_names:
            name = max(leading_names, key=len)
            for code in codes_by_name[name]:
                grounds[code] = typed[len(name) + 1 :].strip()
        else:
            grounds[_find_code_by_part(written, codes_by_name) or written] = ground
    return grounds


def _small(text: str) -> str:
    """Return the text in small letters and at its own length. Case-folding would turn "ß" into "ss"."""
    return with_one_i(text).lower()


def _index_codes_by_name(roll: Sequence[RollLine], members: Mapping[int, str]) -> dict[str, list[str]]:
    """Return the electors meant by each member's name, label and code; of two that are alike the latter wins."""
    codes: dict[str, list[str]] = {}
    for line in roll:
        if line.entitled and line.member_id and members.get(line.member_id):
            codes.setdefault(_small(members[line.member_id]), []).append(line.code)
    namesakes = Counter(_small(line.label) for line in roll)
    for line in roll:
        # A name that several seats share names none of them, or the wrong one would lose its vote.
        if namesakes[_small(line.label)] == 1:
            codes[_small(line.label)] = [line.code]
        codes[_small(f"{line.label} ({line.code})")] = [line.code]
    for line in roll:
        codes[_small(line.code)] = [line.code]
    return codes


def _find_code_by_part(part: str, codes_by_name: Mapping[str, list[str]]) -> str | None:
    """Return the code of the only elector whose name has these whole words in it, or None."""
    if not part:
        return None
    whole_words = re.compile(rf"\b{re.escape(_small(part))}\b")
    matching = set()
    for name, codes in codes_by_name.items():
        if whole_words.search(name):
            matching.update(codes)
    return matching.pop() if len(matching) == 1 else None


def settle_recusals(proposals: Sequence[ProposedRecusal], by_hand: Mapping[str, str]) -> dict[str, str]:
    """Return the ground, by code, of all who are recused as the vote opens: proposed and not lifted, or by hand.

    RuleBrokenError while an objection waits for its ruling, or where ``by_hand`` names one that the chair has lifted.
    """
    waiting = [proposal.code for proposal in proposals if proposal.contested and proposal.lifted is None]
    if waiting:
        raise RuleBrokenError(_("The chair must first rule on the objection raised by %(names)s.", names=waiting))
    lifted = [proposal.code for proposal in proposals if proposal.lifted and proposal.code in by_hand]
    if lifted:
        raise RuleBrokenError(
            _(
                "The chair has decided that the following can vote: %(names)s. "
                "Remove them from the list of conflicts of interest.",
                names=lifted,
            )
        )
    proposed = {proposal.code: proposal.ground for proposal in proposals if not proposal.lifted}
    return proposed | dict(by_hand)


class VoteRecusals(Protocol):
    """A vote with who is proposed."""

    @property
    def detail(self) -> VoteHead:
        """The vote."""

    @property
    def proposals(self) -> Sequence[ProposedRecusal]:
        """Who is proposed, or recused."""


def may_see_recusals(actor: Actor, recusals: VoteRecusals) -> bool:
    """Representatives of members, holders of seats, the secretariat and auditors may read who is recused and why
    (until the vote opens only those it is about, the secretariat, chairs and auditors)."""
    vote = recusals.detail
    if is_closed_to(actor, vote):
        return False
    if sees_every_vote(actor):
        return True
    # Whoever is proposed must see the ground before the vote opens, in order to object to it.
    if vote.state is VoteState.PREPARED and any(proposal.keeps_out(actor) for proposal in recusals.proposals):
        return True
    return may_see_roll(actor, vote)


def may_contest_recusal(actor: Actor, vote: VoteHead, proposal: ProposedRecusal) -> bool:
    """Whoever votes for the elector may object to its recusal, once, until the vote opens."""
    votes_for_it = actor.has(*VOTING_ROLES) and proposal.is_of(actor)
    return votes_for_it and vote.state is VoteState.PREPARED and not proposal.contested


def may_rule_on_objection(actor: Actor, vote: VoteHead, proposal: ProposedRecusal) -> bool:
    """The chair may rule on the objections of others until the vote opens; the secretariat may record the ruling."""
    # Nobody judges their own case, and it is a chair's own also where they act for the elector in another capacity.
    is_own_case = proposal.is_of(actor) or (not actor.is_staff and proposal.keeps_out(actor))
    if is_own_case or not may_declare_result(actor, vote):
        return False
    return vote.state is VoteState.PREPARED and proposal.contested


def check_reason(reason: str) -> str:
    """The reason as it is kept; InputError without one."""
    kept = reason.strip()
    if not kept:
        raise InputError(_("Give a reason."))
    if len(kept) > LONGEST_REASON:
        raise InputError(
            _("Shorten the reason to %(longest_reason)s characters or fewer.", longest_reason=LONGEST_REASON)
        )
    return kept
