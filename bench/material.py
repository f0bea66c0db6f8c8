"""Members, people, sign-ins and votes in numbers: rows written at once, votes opened by real actions."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Integer, bindparam, insert, text

from bench.browser import Person
from govern.database import Instant
from govern.extensions import db
from govern.finance.ledger.actions.chart import seed_chart
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.people.accounts.keys import new_token, token_hash
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Category, College, Member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.models import Cluster
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions import opening
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Vote

SINCE = date(2020, 1, 1)
COLLEGES, CATEGORIES = 3, 6
HEADS = {"count": "heads", "base": "cast"}
RULE = {
    "criteria": [
        HEADS | {"name": "Two thirds of the members", "threshold": "2/3", "comparison": "at_least"},
        HEADS | {"name": "The first college", "within": "college:C0", "threshold": "1/2", "comparison": "more_than"},
    ],
    "quorum": [{"count": "heads", "share": "1/2"}, {"count": "heads", "share": "1/3", "within": "each_college"}],
}

# Both engines understand this; one statement for a million rows. The electors are like those of the roll's blocks.
MORE_ELECTORS = """
INSERT INTO elector (vote_id, code, label, kind, college, category, weight, block, entitled, reason, recused,
                     recusal_ground, casting)
WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < :count),
     b AS (SELECT *, row_number() OVER (ORDER BY number) - 1 AS place FROM roll_block
           WHERE vote_id = :vote AND NOT recused)
SELECT :vote, 'X' || i, 'Organisation ' || i, kind, college, category, weight, number, true, '', false, '', false
FROM n JOIN b ON b.place = n.i % (SELECT count(*) FROM b)
"""
LONGER_BLOCKS = """
UPDATE roll_block SET electors = (
    SELECT count(*) FROM elector WHERE elector.vote_id = roll_block.vote_id AND elector.block = roll_block.number
) WHERE vote_id = :vote
"""
MORE_BALLOTS = """
INSERT INTO ballot (elector_id, vote_id, block, choice, cast_at, user_id, salt, receipt)
SELECT id, vote_id, block, CASE id % 10 WHEN 0 THEN 'abstain' WHEN 1 THEN 'no' WHEN 2 THEN 'no' ELSE 'yes' END, :now,
       id + 100000000, '0123456789abcdef0123456789abcdef', '0123-4567-89AB-CDEF'
FROM elector WHERE vote_id = :vote AND code LIKE 'X%'
"""
TYPES: dict[str, Any] = {"vote": Integer(), "count": Integer(), "now": Instant()}


@dataclass
class World:
    """A cluster with one assembly, one rule and somebody of the secretariat."""

    categories: list[int]
    profile: int
    staff: Person
    actor: Actor
    members: int = 0


def found_world() -> World:
    """The cluster before its first member; commits."""
    db.session.add(Cluster(id=1, name="Bench cluster", zone="Europe/Lisbon", currency="EUR"))
    seed_chart(SYSTEM)
    colleges = [College(code=f"C{n}", name=f"College {n}") for n in range(COLLEGES)]
    db.session.add_all(colleges)
    db.session.flush()
    categories = [
        Category(code=f"K{n}", name=f"Category {n}", college_id=colleges[n % COLLEGES].id) for n in range(CATEGORIES)
    ]
    assembly = Body(code="GA", name="General assembly", kind=BodyKind.ASSEMBLY)
    db.session.add_all([*categories, assembly])
    db.session.flush()
    staff = add_secretary(1)
    actor = Actor(staff.user_id, "Secretary 1", Capacity.STAFF, "staff", "Secretariat", frozenset({Role.SECRETARIAT}))
    profile = store_version(
        actor,
        ProfileDraft(
            code="bench",
            name="Two thirds",
            body=assembly,
            rule=RULE,
            counting="heads",
            opening_days=14,
            review_days=15,
            source="Statutes, article 1",
            in_force_from=SINCE,
            terms=Terms(proxies=2),
        ),
    )
    key = profile.id
    db.session.commit()
    return World([category.id for category in categories], key, staff, actor)


def add_secretary(number: int) -> Person:
    """Somebody of the secretariat, signed in; commits nothing."""
    return _people(number, "Secretary", [{"kind": Capacity.STAFF, "role": Role.SECRETARIAT, "title": "Secretariat"}])[0]


def add_members(world: World, count: int) -> list[Person]:
    """``count`` members with one signed-in delegate each; commits."""
    first = world.members + 1
    world.members += count
    rows = [
        {
            "code": f"M{number:07}",
            "name": f"Organisation {number}",
            "category_id": world.categories[number % CATEGORIES],
            "status": MemberStatus.ACTIVE,
            "joined_on": SINCE,
        }
        for number in range(first, first + count)
    ]
    ids = _insert(Member, rows)
    people = _people(first, "Delegate", [{"kind": Capacity.MEMBER, "role": Role.DELEGATE, "member_id": i} for i in ids])
    db.session.commit()
    return people


def open_vote(world: World, title: str) -> int:
    """A vote of the assembly on a new motion, open for thirty days; its key. Commits."""
    motion = draft_motion(world.actor, title=title, text="The assembly decides.", mover="Board", subjects=[])
    vote: Vote = prepare_vote(world.actor, motion, get_profile(world.profile))
    opening.open_vote(world.actor, vote, closes_at=clock.now() + timedelta(days=30))
    key = vote.id
    db.session.commit()
    return key


def _roll_guards() -> list[tuple[str, str]]:
    named = "trigger_name, event_object_table FROM information_schema.triggers"
    if db.engine.dialect.name == "sqlite":
        named = "name AS trigger_name, tbl_name FROM sqlite_master"
    found = db.session.execute(text(f"SELECT DISTINCT {named}")).all()
    return [(name, table) for name, table in found if table in {"vote", "elector", "roll_block"} and "_frozen_" in name]


def store_ballots(vote: int, count: int) -> None:
    """``count`` more electors on the roll of ``vote``, each with a ballot; commits.

    Triggers keep an opened vote and its roll; no ballot meets them, and this database is thrown away: they are removed.
    """
    for trigger, table in _roll_guards():
        where = f" ON {table}" if db.engine.dialect.name == "postgresql" else ""
        db.session.execute(text(f"DROP TRIGGER {trigger}{where}"))
    values = {"vote": vote, "count": count, "now": clock.now()}
    for step in (MORE_ELECTORS, LONGER_BLOCKS, MORE_BALLOTS):
        asked = text(step)
        typed = [bindparam(name, type_=kind) for name, kind in TYPES.items() if f":{name}" in step]
        db.session.execute(asked.bindparams(*typed), {name: values[name] for name in TYPES if f":{name}" in step})
    db.session.commit()
    db.session.execute(text("ANALYZE"))
    db.session.commit()


def _people(first: int, name: str, posts: Sequence[dict[str, Any]]) -> list[Person]:
    """People with one appointment and one session each, numbered from ``first``."""
    now = clock.now()
    users = _insert(
        User,
        [
            {"name": f"{name} {n}", "email": f"{name.lower()}{n}@example.org", "created_at": now}
            for n in range(first, first + len(posts))
        ],
    )
    held = {"valid_from": SINCE, "recorded_at": now}
    _insert(Appointment, [post | held | {"user_id": user} for user, post in zip(users, posts, strict=True)])
    return sign_in(users)


def sign_in(users: Sequence[int]) -> list[Person]:
    """A session of thirty days for each; commits nothing."""
    now = clock.now()
    people = [Person(user, new_token()) for user in users]
    session = {"created_at": now, "expires_at": now + timedelta(days=30), "method": "password"}
    _insert(SignInSession, [session | {"token_hash": token_hash(p.token), "user_id": p.user_id} for p in people])
    return people


def _insert(model: Any, rows: Sequence[dict[str, Any]]) -> list[int]:
    """Insert many rows at once; their keys in the same order."""
    if not rows:
        return []
    statement = insert(model).returning(model.id, sort_by_parameter_order=True)
    return list(db.session.scalars(statement, rows))
