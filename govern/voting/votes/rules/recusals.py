"""Recusals proposed from declared interests, and what becomes of an objection. Pure.

The rule: an interest in a subject of the motion proposes that the elector is recused; who is
partner of a competitor of the subject is proposed with it. Where a motion touches many subjects, the tied ones must
make up at least a quarter of its amounts (of their number, where there are no amounts): one line does not shut a member
out of the whole budget. A proposal stands unless it is contested before opening and the chair lifts it.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from typing import Protocol

from govern.kernel.actor import VOTING_ROLES, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.interests.rules import Counterparty, InterestKind
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.votes.rules.access import VoteHead, is_closed_to, may_declare, may_see_roll, sees_everything
from govern.voting.votes.rules.lifecycle import SubjectDraft, VoteState

LEAST_PART = Fraction(1, 4)
LONGEST_REASON = 2000
SAID = {
    InterestKind.SUPPLIER: _("supplier for %(what)s"),
    InterestKind.COMPETITOR: _("competitor of %(what)s"),
    InterestKind.PARTNER: _("partner of %(what)s"),
    InterestKind.CONTRACTOR: _("contractor for %(what)s"),
    InterestKind.FUNDER: _("funder of %(what)s"),
    InterestKind.OFFICE: _("holds an office at %(what)s"),
    InterestKind.FAMILY: _("family tie to %(what)s"),
    InterestKind.OTHER: _("tied to %(what)s"),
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
        return self.name.casefold() == subject.title.casefold()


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


def _part(subjects: Sequence[SubjectDraft], tied: Sequence[SubjectDraft]) -> Fraction:
    def worth(subject: SubjectDraft) -> int:
        return subject.own_minor + sum(subject.shares.values())

    whole = sum(worth(subject) for subject in subjects)
    if whole:
        return Fraction(sum(worth(subject) for subject in tied), whole)
    return Fraction(len(tied), len(subjects))


def grounds_of(subjects: Sequence[SubjectDraft], ties: Iterable[Tie]) -> dict[Holder, str]:
    """Who is tied to enough of what the motion touches, with the ground in words."""
    found: dict[Holder, list[tuple[Tie, SubjectDraft]]] = {}
    known = list(ties)
    for tie in known:
        for subject in subjects:
            if tie.touches(subject):
                found.setdefault(tie.holder, []).append((tie, subject))
    grounds = {
        holder: "; ".join(sorted({_ground(tie, subject) for tie, subject in touched}))
        for holder, touched in found.items()
        if _part(subjects, list({subject.code: subject for _tie, subject in touched}.values())) >= LEAST_PART
    }
    rivals = {
        key: touched[0]
        for (whose, key), touched in found.items()
        if whose == "member"
        and ("member", key) in grounds
        and any(tie.kind is InterestKind.COMPETITOR for tie, _subject in touched)
    }
    for tie in known:
        if tie.kind is InterestKind.PARTNER and tie.with_member_id in rivals and tie.holder not in grounds:
            rival, subject = rivals[tie.with_member_id]
            told = {"partner": rival.holder_name, "what": subject.title}
            grounds[tie.holder] = str(_("partner of %(partner)s, a competitor of %(what)s", **told))
    return grounds


def _ground(tie: Tie, subject: SubjectDraft) -> str:
    named = subject.code if tie.counterparty is Counterparty.SUBJECT else subject.title
    return str(_(SAID[tie.kind], what=named))


def holders_of(line: RollLine, held_by: Mapping[int, Sequence[Holder]]) -> list[Holder]:
    """Everybody whose conflict of interest is that of this elector."""
    member = [("member", line.member_id)] if line.member_id else []
    return [*member, *([("seat", line.seat_id), *held_by.get(line.seat_id, ())] if line.seat_id else [])]


def off_the_roll(
    roll: Sequence[RollLine], grounds: Mapping[Holder, str], held_by: Mapping[int, Sequence[Holder]]
) -> dict[int, str]:
    """The members that ``grounds`` name and for which the roll does not answer, by key."""
    answered = {("member", line.member_id) for line in roll if line.recused}
    answered |= {holder for line in roll if line.entitled and not line.recused for holder in holders_of(line, held_by)}
    return {key: ground for (kind, key), ground in grounds.items() if kind == "member" and (kind, key) not in answered}


def propose(
    roll: Sequence[RollLine], grounds: Mapping[Holder, str], held_by: Mapping[int, Sequence[Holder]]
) -> list[ProposedRecusal]:
    """The electors that ``grounds`` name. Only those with a vote are proposed.

    ``held_by``: the people in each seat and the members they act for, whomever the seat belongs to.
    """
    found = []
    for line in roll:
        told = [grounds[holder] for holder in holders_of(line, held_by) if holder in grounds]
        if told and line.entitled:
            found.append(
                ProposedRecusal(line.code, line.label, "; ".join(dict.fromkeys(told)), line.member_id, line.seat_id)
            )
    return found


def by_code(
    roll: Sequence[RollLine], by_hand: Mapping[str, str], members: Mapping[int, str] | None = None
) -> dict[str, str]:
    """``by_hand`` with the code of each elector that was written by its name; an unknown one stays as it is.

    Names and grounds may have colons in them: "Board: Lake Hospital: supplier", "M17 supplier: line L3".
    ``members``: names by key. A member's name stands for every seat with a vote that it fills.
    A part of a name is enough where only one has it.
    """
    # In small letters a name stays as long as it is written; case folding makes two letters of one.
    codes: dict[str, list[str]] = {}
    for line in roll:
        if members and line.entitled and (name := members.get(line.member_id or 0)):
            codes.setdefault(name.lower(), []).append(line.code)
    codes |= {line.label.lower(): [line.code] for line in roll} | {line.code.lower(): [line.code] for line in roll}
    found = {}
    for written, ground in by_hand.items():
        whole = f"{written}: {ground}"
        named = [name for name in codes if whole.lower().startswith((f"{name}:", f"{name} "))]
        longest = max(named, key=len, default=None)
        if longest is None:
            part = re.compile(rf"\b{re.escape(written.lower())}\b")
            alike = {code for name in codes if written and part.search(name) for code in codes[name]}
            found[alike.pop() if len(alike) == 1 else written] = ground
        else:
            found |= dict.fromkeys(codes[longest], whole[len(longest) + 1 :].strip())
    return found


def settled(proposals: Sequence[ProposedRecusal], by_hand: Mapping[str, str]) -> dict[str, str]:
    """Elector code to ground, as the vote opens: what was proposed and not lifted, and what is entered by hand.

    RuleBrokenError while an objection is not ruled on, or where a hand enters what the chair has lifted.
    """
    waiting = [each.code for each in proposals if each.contested and each.lifted is None]
    if waiting:
        raise RuleBrokenError(_("The chair must first decide on the objection of: %(names)s.", names=waiting))
    lifted = [each.code for each in proposals if each.lifted and each.code in by_hand]
    if lifted:
        raise RuleBrokenError(
            _("The chair has decided that these may vote: %(names)s. Remove them from the list.", names=lifted)
        )
    return {each.code: each.ground for each in proposals if not each.lifted} | dict(by_hand)


class Found(Protocol):
    """A vote with who is proposed."""

    @property
    def sheet(self) -> VoteHead:
        """The vote."""

    @property
    def proposals(self) -> Sequence[ProposedRecusal]:
        """Who is proposed, or recused."""


def may_see_recusals(actor: Actor, found: Found) -> bool:
    """Representatives of members, holders of seats, the secretariat and auditors may read who is recused and why
    (until the vote opens only those it is about, the secretariat, chairs and auditors)."""
    prepared = found.sheet.state is VoteState.PREPARED
    if is_closed_to(actor, found.sheet):
        return False
    if sees_everything(actor) or (prepared and any(each.keeps_out(actor) for each in found.proposals)):
        return True
    return may_see_roll(actor, found.sheet)


def may_contest(actor: Actor, head: VoteHead, proposal: ProposedRecusal) -> bool:
    """Who votes for the elector, until the vote opens and once."""
    votes = actor.has(*VOTING_ROLES)
    return votes and proposal.is_of(actor) and head.state is VoteState.PREPARED and not proposal.contested


def may_rule(actor: Actor, head: VoteHead, proposal: ProposedRecusal) -> bool:
    """The chair on objections of others, before opening; the secretariat writes down what the chair has ruled.

    An objection is the chair's own also where it acts for the elector in another capacity.
    """
    own = proposal.is_of(actor) or (not actor.is_staff and proposal.keeps_out(actor))
    return may_declare(actor, head) and not own and head.state is VoteState.PREPARED and proposal.contested


def check_reason(reason: str) -> str:
    """The reason as it is kept; InputError without one."""
    kept = reason.strip()
    if not kept:
        raise InputError(_("Give the reason."))
    if len(kept) > LONGEST_REASON:
        raise InputError(_("Shorten the reason to %(longest_reason)s characters.", longest_reason=LONGEST_REASON))
    return kept
