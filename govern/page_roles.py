"""Which roles have a part in a page: something to do there, or more to see than others.

For a person with several roles, a page opens in the first that passes one of its tests (``web.roles``). A test gets
the role, and the object that the address names or None. It gives no right: the page's own rule has let the role in.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.rules.access import chairs_meeting
from govern.meetings.rules.lifecycle import MinutesState
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.rules.places import may_change_papers
from govern.tasks import rules as task_rules
from govern.tasks.queries.access import is_judge_of
from govern.tasks.queries.shared import find_own_part_id
from govern.voting.votes.rules.access import may_cast_ballot, may_declare_result
from govern.voting.votes.rules.lifecycle import VoteState
from govern.web.navigation import HasPart


def _any(_role: Actor, _subject: Any) -> bool:
    return True


def _staff(role: Actor, _subject: Any) -> bool:
    return role.is_staff


def _auditor(role: Actor, _subject: Any) -> bool:
    return role.has(Role.AUDITOR)


def _officer(role: Actor, _subject: Any) -> bool:
    return role.capacity is Capacity.OFFICE


def _chair(role: Actor, _subject: Any) -> bool:
    return role.has(Role.CHAIR)


def _seat(role: Actor, _subject: Any) -> bool:
    return role.capacity is Capacity.SEAT


def _member(role: Actor, _subject: Any) -> bool:
    return role.pays_for is not None


def _liaison(role: Actor, _subject: Any) -> bool:
    return role.capacity is Capacity.LIAISON


def _own_member(role: Actor, card: Any) -> bool:
    return bool(role.member_id == card.member.id)


def _head_of(subject: Any) -> Any:
    """Return the vote or meeting that a page is about, with its ``body_id`` and ``body_kind``; None for others."""
    head = getattr(subject, "detail", subject)
    return head if hasattr(head, "body_kind") else None


def _voter(role: Actor, subject: Any) -> bool:
    head = _head_of(subject)
    if head is None or not may_cast_ballot(role):
        return False
    if head.body_kind is BodyKind.ASSEMBLY:
        return role.capacity is Capacity.MEMBER
    return bool(role.body_id == head.body_id)


def _chairs_vote(role: Actor, subject: Any) -> bool:
    """While a vote is open its chair has nothing to do, so nothing stands between a voter and the ballot."""
    vote = _head_of(subject)
    return vote is not None and vote.state is not VoteState.OPEN and may_declare_result(role, vote)


def _takes_part(role: Actor, subject: Any) -> bool:
    """A voter has something to do in a meeting until its minutes are approved."""
    return _voter(role, subject) and subject.minutes_state is not MinutesState.APPROVED


def _chairs_meeting(role: Actor, subject: Any) -> bool:
    meeting = _head_of(subject)
    return meeting is not None and chairs_meeting(role, meeting)


def _works_on_task(role: Actor, row: Any) -> bool:
    if role.is_staff:
        return False  # it has a part in every task, and comes after those who own one
    return task_rules.may_report_on_task(role, row.Task) or task_rules.may_manage_task(role, row.Task)


def _has_share_or_judges(role: Actor, row: Any) -> bool:
    if row.Task.circle:
        return find_own_part_id(role, row.Task) is not None
    return is_judge_of(role, row.Task)


def _not_liaison(role: Actor, *_: object) -> bool:
    return role.capacity is not Capacity.LIAISON


def _drafts(role: Actor, standard: Any) -> bool:
    return role.body_id is not None and role.body_id == standard.body_id


KEEPERS = (_staff, _auditor)
OF_VOTES = (_voter, _chairs_vote, *KEEPERS)
OF_MEETINGS = (_takes_part, _chairs_meeting, *KEEPERS)
OF_MONEY = (_staff, may_read_books)
OF_LISTS = (_staff,)
"""A list covers all roles anyway. The secretariat has buttons on it."""

PAGE_ROLES: Mapping[str, Sequence[HasPart]] = {
    "overview.home": OF_LISTS,
    "overview.shelf": OF_LISTS,
    "overview.decisions": OF_LISTS,
    "overview.decision": OF_VOTES,
    "overview.dossier": OF_VOTES,
    "overview.dossier_pdf": OF_VOTES,
    "overview.certificate": OF_VOTES,
    "overview.certificate_pdf": OF_VOTES,
    "overview.pack": OF_MEETINGS,
    "overview.pack_pdf": OF_MEETINGS,
    "votes": OF_VOTES,
    "elections": OF_VOTES,
    "secret_ballots": OF_VOTES,
    "discussion": OF_VOTES,
    "proxies": (_member, *KEEPERS),
    "bylaws": (_staff,),
    "paper_votes": (_any,),
    "meeting_decisions": (_staff, chairs_meeting, _any),
    "meetings": OF_MEETINGS,
    "meetings.proposals": (_any,),
    "meetings.proxies": (_any,),
    "tasks": (_staff,),
    "tasks.new": (_any,),
    "tasks.show": (_works_on_task, _has_share_or_judges, *KEEPERS, _not_liaison),
    "circulars": OF_LISTS,
    "attachments.index": (_staff, may_change_papers),
    "reviews": (_liaison, *KEEPERS),
    "members": OF_MONEY,
    "members.show": (_own_member, *OF_MONEY),
    "members.history": (_own_member, _staff, _officer),
    "people": (_staff,),
    "people.index": (_staff, _member),
    "people.new": (_staff, _member),
    "bodies": (_staff, _officer),
    "interests": (_member, *KEEPERS),
    "dues": OF_MONEY,
    "dues.mine": (_member,),
    "dues.units": (_any,),
    "dues.restore": (_member,),
    "dues.invoice": (_any,),
    "dunning": OF_MONEY,
    "banking": OF_MONEY,
    "corrections": OF_MONEY,
    "ledger": OF_MONEY,
    "budgets": (*OF_MONEY, _liaison),
    "standards": (_member, *KEEPERS),
    "standards.laws": (_staff, _liaison),
    "standards.network": (*KEEPERS, _member, _not_liaison),
    "standards.show": (_drafts, _member, _staff),
    "patients": (_member, _staff),
    "conduct.new": (_any,),
    "conduct.index": OF_LISTS,
    "conduct.show": (_member, _staff),
    "insights": (*KEEPERS, _seat),
    "insights.index": (_any,),
    "audit": (*KEEPERS, _chair, _seat),
}
"""By endpoint, or else by blueprint. A page that is not listed opens in the person's main role if it may."""
