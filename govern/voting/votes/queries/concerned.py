"""The conflicts of interest that follow from the member which a motion concerns."""

from datetime import date
from functools import lru_cache

from sqlalchemy import Subquery, false, select, true, union_all

from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.people.interests.ownership import select_sisters
from govern.people.members.models import Member
from govern.services.cluster.queries import in_cluster_language
from govern.voting.votes.models import Motion, Vote


@lru_cache(maxsize=2)
def select_concerned(day: date) -> Subquery:
    """Select (motion_id, name, member_id, is_sister) for the member concerned and each with the same owner.

    ``name`` is always that of the member concerned.
    """
    sisters = select_sisters(day)
    motions = select(Motion.id.label("motion_id"), Member.name)
    motions = motions.join_from(Motion, Member, Member.id == Motion.concerned_member_id)
    itself = motions.add_columns(Member.id.label("member_id"), false().label("is_sister"))
    group = motions.join(sisters, sisters.c.member_id == Member.id).add_columns(sisters.c.sister_id, true())
    return union_all(itself, group).subquery("concerned")


def describe_concern(name: str, *, is_sister: bool) -> str:
    """Word the ground in the cluster's language, because the roll stores it."""
    if is_sister:
        return in_cluster_language(_("in the same group of companies as %(what)s", what=name))
    return in_cluster_language(_("the motion concerns %(name)s", name=name))


def names_wrong_member(earlier: Vote, copy: Motion) -> bool:
    """Return whether a vote was withdrawn unopened, and its copy corrects the member concerned."""
    if earlier.withdrawn_at is None or earlier.opens_at is not None:
        return False
    named_id = db.session.get_one(Motion, earlier.motion_id).concerned_member_id
    return named_id is not None and named_id != copy.concerned_member_id
