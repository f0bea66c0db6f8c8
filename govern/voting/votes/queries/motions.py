"""The text of a motion: its versions, its figures, what it follows and what it brings into force."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import Row, ScalarSelect, Select, and_, case, func, or_, select, true

from govern.extensions import db
from govern.kernel.canonical import sha256_hex
from govern.services.attachments.queries import PaperVersions, list_papers
from govern.voting.votes.models import Ballot, BallotReason, Decision, Elector, Motion, TextVersion, Vote
from govern.voting.votes.queries.ballots import check_has_closed
from govern.voting.votes.queries.subjects import SubjectLine, list_subject_lines
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.lifecycle import Choice


def list_versions_of(motion: Motion) -> list[TextVersion]:
    """Every version of the text, oldest first; a motion never changed has its own words as version 1."""
    statement = select(TextVersion).where(TextVersion.motion_id == motion.id).order_by(TextVersion.number)
    return list(db.session.scalars(statement)) or [first_version(motion)]


def get_version_text(motion_id: int, number: int) -> str:
    statement = select(TextVersion.text).where(TextVersion.motion_id == motion_id, TextVersion.number == number)
    return db.session.scalar(statement) or get_motion(motion_id).text


def find_time_of_notice(vote: Vote) -> datetime | None:
    """Return when the notice went out with which the text is compared: the one that lapsed, or else the only one."""
    return vote.lapsed_notice_at or vote.announced_at


def find_version_at(motion_id: int, noticed_at: datetime) -> TextVersion | None:
    """Return the version of which notice was given then; None if the text has never changed."""
    # A vote that is held again has the notice of the earlier one, which is older than its own first version.
    was_out = or_(TextVersion.made_at <= noticed_at, TextVersion.number == 1)
    statement = select(TextVersion).where(TextVersion.motion_id == motion_id, was_out)
    return db.session.scalar(statement.order_by(TextVersion.number.desc()).limit(1))


def find_noticed_text(vote: Vote) -> str | None:
    """Return the text as it was at the vote's notice; None without one, or if the text has never changed."""
    noticed_at = find_time_of_notice(vote)
    version = find_version_at(vote.motion_id, noticed_at) if noticed_at else None
    return version.text if version else None


def first_version(motion: Motion) -> TextVersion:
    """Return the words as they were drafted, as a row that is not stored yet."""
    return TextVersion(
        motion_id=motion.id,
        number=1,
        text=motion.text,
        text_hash=sha256_hex(motion.text.encode()),
        made_at=motion.created_at,
        made_by=motion.mover,
        reason="",
    )


def count_versions(motion: Motion) -> int:
    """The number of the newest version."""
    statement = select(func.max(TextVersion.number)).where(TextVersion.motion_id == motion.id)
    return db.session.scalar(statement) or 1


def list_statements(vote: Vote) -> Sequence[Row[str, str, Choice, str]]:
    """(code, label, choice, text) of the reasons given with named ballots, by code; RuleBrokenError before closing.

    A reason stands only beside the ballot it was given with.
    """
    check_has_closed(vote)
    statement = (
        select(Elector.code, Elector.label, Ballot.choice, BallotReason.text)
        .join(Ballot, Ballot.elector_id == Elector.id)
        .join(BallotReason, and_(BallotReason.elector_id == Elector.id, BallotReason.receipt == Ballot.receipt))
        .where(BallotReason.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


class RelatedDecision(NamedTuple):
    """A decision before or behind another one."""

    later: bool
    number: str
    title: str


def list_chain(motion: Motion) -> list[RelatedDecision]:
    """Return the decisions that the motion takes up again, and those that took it up, by number.

    A confidential one is listed without its title.
    """
    later = Motion.id != motion.follows_id if motion.follows_id else true()
    statement = (
        select(later.label("later"), Decision.number, case((Vote.confidential, ""), else_=Decision.title))
        .select_from(Decision)
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Decision.numbered)
        .where(Vote.annulled_at.is_(None), or_(Motion.id == motion.follows_id, Motion.follows_id == motion.id))
    )
    return sorted(RelatedDecision(*row) for row in db.session.execute(statement))


def text_of(vote_id: Any) -> ScalarSelect[str]:
    """What was decided by the vote with this key, as a column of a statement about it."""
    return select(Vote.text).where(Vote.id == vote_id).scalar_subquery()


def votes_taken_up(motion_id: int) -> Select[int]:
    """Keys of the votes that this motion takes up again, and of those they took up, as far back as it goes."""
    found = select(Motion.follows_id.label("id")).where(Motion.id == motion_id).cte(recursive=True)
    found = found.union(select(Motion.follows_id).join(found, Motion.id == found.c.id))
    return select(Vote.id).where(Vote.motion_id.in_(select(found.c.id)))


class MotionAnnexes(NamedTuple):
    """What stands beside the text of a motion."""

    subjects: list[SubjectLine]
    attached: list[PaperVersions]
    chain: list[RelatedDecision]


def read_motion(motion_id: int) -> MotionAnnexes:
    """What the motion touches, its papers, and the decisions it takes up again or that took it up."""
    attached = list_papers("motion", [motion_id]).get(motion_id, [])
    return MotionAnnexes(list_subject_lines(motion_id), attached, list_chain(get_motion(motion_id)))
