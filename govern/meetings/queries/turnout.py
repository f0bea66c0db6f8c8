"""Who counts for a decision that is written in the minutes, by the attendance list of the whole meeting."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from json import loads

from sqlalchemy import exists, or_, select

from govern.counting.electors import Group
from govern.extensions import db
from govern.kernel.canonical import digest
from govern.kernel.messages import gettext as _
from govern.meetings.models import Attendance, ItemDecision, Meeting, Movement
from govern.meetings.queries.attendance import vote_of
from govern.meetings.rules.presence import MeetingProxy, list_voters, use_proxies, voter_key
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.votes.models import Proxy


@dataclass(frozen=True, slots=True)
class Turnout:
    """``voters``: all who may vote, each marked as present if they came or were represented."""

    voters: Sequence[Group]
    came: Sequence[Attendance]
    without_vote: Sequence[Attendance]
    """Those who came and had no vote in this decision, guests included."""
    proxies: Sequence[MeetingProxy]
    """Those of the members that did not come, each marked with whether it counts."""

    @property
    def mark(self) -> str:
        """A hash of the list as its confirmer reads it."""
        people = [[line.id, line.name, line.organisation, line in self.without_vote] for line in self.came]
        return digest([people, [[proxy.proxy_id, proxy.counts] for proxy in self.proxies]])

    def describe_uncounted(self) -> list[str]:
        """Name those whom the writer of the figures may have counted, and Govern does not."""
        sentences: list[str] = []
        if self.without_vote:
            names = [line.name_with_organisation for line in self.without_vote]
            sentences.append(_("Attended without a vote: %(names)s.", names="; ".join(names)))
        if unused := [proxy.member for proxy in self.proxies if not proxy.counts]:
            sentences.append(
                _("Proxies from these members are not counted at this meeting: %(names)s.", names="; ".join(unused))
            )
        return sentences


def count_turnout(  # noqa: PLR0913 - all that decides who counts
    kind: BodyKind,
    roll: Sequence[RollLine],
    came: Sequence[Attendance],
    given: Sequence[MeetingProxy],
    *,
    most: int,
    conflicts: Collection[int],
    barred: Collection[Attendance],
) -> Turnout:
    """Count the lines of those who ``came``, and the ``most`` proxies that each may carry.

    ``conflicts``: members off the roll with a conflict of interest. ``barred``: substitutes with one of their own.
    """
    voters = list_voters(line for line in roll if not line.recused)
    here = {vote_of(kind, line) for line in came if line not in barred}

    # Whoever has a conflict of interest, for any member for which they came, casts nobody else's vote either.
    with_conflict = {voter_key(line) for line in roll if line.recused} | set(conflicts)
    bound = [line for line in came if vote_of(kind, line) in with_conflict]
    bound_accounts = {line.user_id for line in bound if line.user_id}
    carriers = [line for line in came if line not in bound and line.user_id not in bound_accounts]
    proxies = use_proxies(given, set(voters) - here, carriers, most)
    represented = {proxy.member_id for proxy in proxies if proxy.counts}
    return Turnout(
        voters=[voter._replace(present=key in here or key in represented) for key, voter in voters.items()],
        came=came,
        without_vote=[line for line in came if line in barred or vote_of(kind, line) not in voters],
        proxies=[proxy for proxy in proxies if proxy.member_id not in here],
    )


def is_list_corrected(meeting: Meeting, came: Sequence[Attendance], decided: ItemDecision) -> bool:
    """Return whether other people or proxies count than when the decision was confirmed.

    Somebody who was ticked off at the door since then corrects nothing: they came too late for it.
    """
    attended = set(loads(decided.attended))
    if not attended.issubset(line.id for line in came):
        return True
    added = {line.id for line in came if line.id not in attended and vote_of(meeting.body_kind, line)}
    latecomers = select(Movement.attendance_id).where(Movement.attendance_id.in_(added))
    if added and added.difference(db.session.scalars(latecomers)):
        return True
    if decided.decision is None or meeting.body_kind is not BodyKind.ASSEMBLY:
        return False
    confirmed_at = decided.decision.declared_at
    has_changed = or_(Proxy.granted_at >= confirmed_at, Proxy.revoked_at >= confirmed_at)
    corrected = exists().where(Proxy.meeting_id == meeting.id, Proxy.from_opening, has_changed)
    return bool(db.session.scalar(select(corrected)))
