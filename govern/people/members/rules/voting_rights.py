"""Whether membership gives a vote, by status, class, restriction and college. Dues are judged elsewhere."""

from dataclasses import dataclass

from govern.kernel.messages import gettext as _
from govern.people.members.rules.status import ON_THE_ROLL, MemberStatus

SUSPENDED = _("The member is suspended, so it has no vote. Ask the secretariat.")


@dataclass(frozen=True, slots=True)
class Rights:
    """What a member's class and restrictions leave of its vote. The defaults are those of a member without a class.

    ``name``: of the class. ``restricted``: the reason of a restriction in force. ``in_colleges``: the cluster votes in
    colleges, so a member outside all of them has no vote; without colleges, all members vote together.
    """

    name: str = ""
    votes: bool = True
    restricted: str = ""
    in_colleges: bool = True


FULL = Rights()
"""The rights of a member without a class: it votes, nothing restricts it."""


def why_no_vote_by_rights(rights: Rights, *, suspended: bool, college: str | None, category: str) -> str:
    """Say why membership itself gives no vote, and whom to ask; "" when it does. Dues are not considered."""
    if suspended:
        return SUSPENDED
    if rights.restricted:
        return _("The right to vote is restricted: %(reason)s.", reason=rights.restricted)
    if not rights.votes:
        return _("Members in the class %(name)s have no vote. Ask the secretariat.", name=rights.name)
    if college is None and rights.in_colleges:
        return _(
            "The category %(category)s does not belong to a college yet, so its members have no vote."
            " Ask the secretariat.",
            category=category,
        )
    return ""


@dataclass(frozen=True, slots=True)
class RollMember:
    """A member as a vote sees it on the record date; ``rights``: what its class and restrictions leave."""

    id: int
    code: str
    name: str
    category_code: str
    category_name: str
    college_code: str | None
    status: MemberStatus
    needs_mandate: bool
    public_body: bool
    rights: Rights = FULL


def why_no_vote(member: RollMember) -> str:
    """Say why ``member`` has no vote on the record date, and whom to ask; "" when its membership gives it one."""
    if member.status not in ON_THE_ROLL:
        return _("This organisation is not a member of the cluster, so it has no vote.")
    return why_no_vote_by_rights(
        member.rights,
        suspended=member.status is MemberStatus.SUSPENDED,
        college=member.college_code,
        category=member.category_name,
    )
