"""The ties from which recusals are proposed: what was declared, and what follows from common ownership."""

from datetime import date
from functools import lru_cache
from typing import Any

from sqlalchemy import Integer, Select, Subquery, cast, func, literal, null, select, union_all

from govern.extensions import db
from govern.people.accounts.models import User
from govern.people.interests.models import Interest
from govern.people.interests.ownership import select_sisters
from govern.people.interests.queries import holds_on
from govern.people.interests.rules import Counterparty, InterestKind
from govern.people.members.models import Member

TIE_COLUMNS = ("member_id", "user_id", "kind", "counterparty", "with_member_id", "code", "name")


def select_ties(day: date) -> Subquery:
    """Select the id and ``TIE_COLUMNS`` of each interest on ``day``, and of a tie from each member to each sister."""
    columns = [getattr(Interest, name) for name in TIE_COLUMNS]
    declared = select(Interest.id, *columns).where(holds_on(day))
    sisters = select_sisters(day)
    derived = select(
        # These ties are not stored. A negative id keeps them apart from the declared ones.
        -sisters.c.member_id,
        sisters.c.member_id,
        cast(null(), Integer),
        literal(InterestKind.OWNERSHIP, Interest.kind.type),
        literal(Counterparty.MEMBER, Interest.counterparty.type),
        sisters.c.sister_id,
        literal(""),
        Member.name,
    ).join_from(sisters, Member, Member.id == sisters.c.sister_id)
    return union_all(declared, derived).subquery()


def list_ties(day: date) -> list[tuple[Any, ...]]:
    """Return (holder, its name, kind, counterparty, with_member_id, code, name) of every tie on ``day``.

    The holder is ("member", id) or ("user", id).
    """
    ties = []
    for holder_name, member_id, user_id, *details in db.session.execute(_select_named_ties(day)):
        holder = ("user", user_id) if member_id is None else ("member", member_id)
        ties.append((holder, holder_name, *details))
    return ties


@lru_cache(maxsize=2)
def _select_named_ties(day: date) -> Select[*tuple[Any, ...]]:
    tie = select_ties(day)
    columns = [tie.c[name] for name in TIE_COLUMNS]
    return (
        select(func.coalesce(Member.name, User.name), *columns)
        .select_from(tie)
        .outerjoin(Member, Member.id == tie.c.member_id)
        .outerjoin(User, User.id == tie.c.user_id)
        .order_by(tie.c.id, tie.c.with_member_id)
    )
