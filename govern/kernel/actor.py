"""Who is acting. Business code receives an Actor, never flask_login.current_user.

One person may act in several capacities (representative of a member, holder of a board seat, staff). An Actor has one
of them: the roles are those of that capacity alone, so nobody carries a right from one chair into another.
"""

from dataclasses import dataclass, replace
from enum import StrEnum
from urllib.parse import urlencode, urlsplit


class Role(StrEnum):
    """What an appointment lets a person do. An ALTERNATE is what pages call a deputy."""

    DELEGATE = "delegate"
    ALTERNATE = "alternate"
    DUES_CONTACT = "dues_contact"
    MEMBER_ADMIN = "member_admin"
    SEAT = "seat"
    CHAIR = "chair"
    SECRETARIAT = "secretariat"
    TREASURER = "treasurer"
    AUDITOR = "auditor"
    LIAISON = "liaison"
    OBSERVER = "observer"
    ADMIN = "admin"


class Capacity(StrEnum):
    """As what a person acts."""

    MEMBER = "member"
    SEAT = "seat"
    STAFF = "staff"
    OFFICE = "office"
    LIAISON = "liaison"
    NONE = "none"


VOTING_ROLES = frozenset({Role.DELEGATE, Role.ALTERNATE, Role.SEAT, Role.CHAIR})
STAFF_ROLES = frozenset({Role.SECRETARIAT, Role.ADMIN})


@dataclass(frozen=True, slots=True)
class Actor:
    """A signed-in person in one capacity. Ids are database keys; ``None`` where the capacity has none.

    ``rank``: its place among the deputies of the member, the lowest stands in first; 0 for everybody else.
    ``members``, ``seats``: all it acts for in any capacity. They give no right; what keeps a person out looks at them.
    ``left_id``: the member it acted for, which has left the cluster. That capacity is none and gives nothing but
    the member's dues.
    ``heeds_conflicts``: Govern took this role for the person, who did not ask for it. Their conflicts of interest then
    hide papers even from an office that reads everything.
    ``by_ballot_link``: the session began with the link in a mail about a vote, which may have been passed on.
    ``other_roles``: filled only for lists, by ``web.access.reader``. No rule and no action looks at them.
    """

    user_id: int
    name: str
    capacity: Capacity = Capacity.NONE
    capacity_key: str = "none"
    label: str = ""
    roles: frozenset[Role] = frozenset()
    member_id: int | None = None
    seat_id: int | None = None
    body_id: int | None = None
    department_id: int | None = None
    rank: int = 0
    members: frozenset[int] = frozenset()
    seats: frozenset[int] = frozenset()
    left_id: int | None = None
    heeds_conflicts: bool = False
    by_ballot_link: bool = False
    other_roles: tuple[Actor, ...] = ()

    @property
    def each_role(self) -> tuple[Actor, ...]:
        """The roles that a list covers, each by itself."""
        if not self.other_roles:
            return (self,)
        return (replace(self, other_roles=()), *self.other_roles)

    @property
    def pays_for(self) -> int | None:
        """The member whose dues are the actor's business, also when it has left: what it owes stays owed."""
        return self.left_id if self.member_id is None else self.member_id

    def has(self, *roles: Role) -> bool:
        """True when its capacity gives at least one of ``roles``."""
        return not self.roles.isdisjoint(roles)

    @property
    def signature(self) -> str:
        """How the record names this person: "Petra Lund, Secretariat"."""
        return f"{self.name}, {self.label}" if self.label else self.name

    @property
    def is_staff(self) -> bool:
        """True for the secretariat and the administrator."""
        return not self.roles.isdisjoint(STAFF_ROLES)


SYSTEM = Actor(user_id=0, name="Govern")
"""The actor of what the clock does by itself (closing, deeming); user 0 exists in no table and can never sign in."""

AS = "as"
"""What names a role in an address: ``/tasks/7?as=member:3`` opens in that one."""


def under(address: str, role: str) -> str:
    """The address of a page of this site, opened in the role with this key and no other; as it is for ""."""
    if not role:
        return address
    parts = urlsplit(address)
    others = [pair for pair in parts.query.split("&") if pair and not pair.startswith(f"{AS}=")]
    return parts._replace(query="&".join([*others, urlencode({AS: role}, safe=":")])).geturl()
