"""Who will read the minutes of a meeting, by name, so that the secretary can say whether all of them may."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import select

from govern.database import Folded
from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.meetings.models import Meeting
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.queries.participants import list_participants
from govern.meetings.rules.lifecycle import Participant
from govern.people.bodies.rules import BodyKind
from govern.people.members.rules.admission import SUBJECT
from govern.services.cluster.models import Department
from govern.services.cluster.queries import today_here
from govern.voting.votes.models import Subject, Vote
from govern.voting.votes.queries.recusals import get_recusals


class MinutesReaders(NamedTuple):
    """``people`` belong to the body today. ``kept_from`` names who may not read an item.

    ``rivals`` names an applicant's competitors instead. They may not read its papers, but a board has one at nearly
    every admission, so they do read what the secretary's document says about it.
    """

    people: Sequence[Participant]
    ministries: list[str]
    kept_from: dict[int, list[str]]
    rivals: dict[int, list[str]]


def get_minutes_readers(meeting: Meeting, lines: Sequence[ItemLine]) -> MinutesReaders:
    people = list_participants(meeting.body, today_here())
    ministries = list(db.session.scalars(select(Department.name).order_by(Folded(Department.name))))

    kept_from = {}
    rivals = {}
    for line in lines:
        names = _name_conflicts(line)
        if names and _is_only_on_applications(line):
            rivals[line.item.id] = names
            continue
        # Beyond the body, only the minutes of the assembly have readers from whom a closed item is kept.
        if line.confidential and meeting.body_kind is BodyKind.ASSEMBLY:
            names += [*ministries, str(_("Observers"))]
        if names:
            kept_from[line.item.id] = names
    return MinutesReaders(people, ministries, kept_from, rivals)


def _is_only_on_applications(line: ItemLine) -> bool:
    """Return whether all its votes are on applications, and nobody has asked to keep the item from anybody."""
    vote_ids = {each.vote.id for each in line.held} | {decided.vote_id for decided in line.decided}
    if line.conflicts or not vote_ids or (line.confidential and line.item.body_kind is BodyKind.ASSEMBLY):
        return False
    admitting = select(Vote.id).join(Subject, Subject.motion_id == Vote.motion_id).where(Subject.kind == SUBJECT)
    return vote_ids <= set(db.session.scalars(admitting.where(Vote.id.in_(vote_ids))))


def _name_conflicts(line: ItemLine) -> list[str]:
    """Name those with a conflict of interest in the item or in one of its votes."""
    names = [conflict.name for conflict in line.conflicts]
    names += [name for each in line.held for name, _ground in each.notes.recused]
    vote_ids = [each.vote.id for each in line.held if not each.detail.opened]
    vote_ids += [decided.vote_id for decided in line.decided if decided.vote_id and decided.decision is None]
    if line.item.earlier_vote_id and not line.voted:
        vote_ids.append(line.item.earlier_vote_id)
    for vote_id in vote_ids:
        names += [proposal.label for proposal in get_recusals(vote_id).proposals if not proposal.lifted]
    if not line.conflicts:
        names += [name for decided in line.decided for name in decided.result.recused]
    return list(dict.fromkeys(names))
