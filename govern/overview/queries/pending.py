"""What is pending for a person or a leaving member, the cards of Home, and how far the setup is."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from functools import lru_cache
from typing import Any

from sqlalchemy import (
    ClauseElement,
    Integer,
    ScalarSelect,
    Select,
    and_,
    bindparam,
    exists,
    func,
    literal,
    nulls_last,
    select,
    true,
    union_all,
)

from govern.database import Folded
from govern.extensions import db
from govern.finance.banking.queries.lines import pending_items as bank_items
from govern.finance.dues.models import Tariff
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.pending import pending_items as dues_items
from govern.finance.dues.queries.tariffs import weights
from govern.finance.dues.queries.totals import YearTotals, find_year_totals
from govern.finance.dues.rules import may_read_totals
from govern.finance.dues.rules.standing import Standing
from govern.finance.invoices.models import Billing
from govern.kernel.actor import Actor, Capacity
from govern.meetings.queries.lists import find_next_meeting
from govern.meetings.queries.lists import held_by as meetings_held_by
from govern.meetings.queries.lists import pending_items as meeting_items
from govern.overview import signals
from govern.overview.queries.register import newest
from govern.overview.rules import FOR_MINISTRIES, Counts, StepState, steps_of
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import pending_items as appointment_items
from govern.people.accounts.queries.signed_in import stands_on
from govern.people.accounts.queries.terms import people_of
from govern.people.bodies.models import Body
from govern.people.bodies.queries import held_by as seats_held_by
from govern.people.bodies.queries import pending_items as body_items
from govern.people.installation.queries import pending_items as alarm_items
from govern.people.interests.queries import pending_items as interest_items
from govern.people.members.models import Category, College, Member
from govern.people.members.queries.composition import pending_items as member_items
from govern.people.members.queries.register import get_card
from govern.people.witnesses.queries import pending_items as witness_items
from govern.reviews.queries import pending_items as review_items
from govern.services.cluster.models import Cluster, Department, Holiday, SetupSkip
from govern.services.cluster.queries import get_cluster, today_here, uses
from govern.services.cluster.rules import Extra
from govern.services.notifications.queries import pending_items as mail_items
from govern.services.notifications.queries import pending_pause as pause_items
from govern.tasks.queries import held_by as tasks_held_by
from govern.tasks.queries import list_kept, tasks_late
from govern.tasks.queries import pending_goals as goal_items
from govern.tasks.queries import pending_items as task_items
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import pending_items as paper_vote_items
from govern.voting.elections.queries import held_by as elections_held_by
from govern.voting.elections.queries import pending_items as nomination_items
from govern.voting.elections.queries import pending_seats as seat_items
from govern.voting.secret_ballots.queries import pending_items as key_items
from govern.voting.votes.queries.counting import pending_recounts
from govern.voting.votes.queries.lists import held_by as votes_held_by
from govern.voting.votes.queries.lists import list_open, turnout_lately
from govern.voting.votes.queries.lists import pending_items as vote_items

# --- Home's union.

Source = Callable[[Actor], Select[Any] | None]
SOURCES: tuple[Source, ...] = (
    vote_items,
    key_items,
    paper_vote_items,
    nomination_items,
    seat_items,
    review_items,
    task_items,
    goal_items,
    meeting_items,
    dues_items,
    bank_items,
    member_items,
    body_items,
    interest_items,
    appointment_items,
    mail_items,
    pause_items,
    alarm_items,
    witness_items,
    pending_recounts,
)
KEYS = ("user_id", "member_id", "seat_id", "body_id", "department_id", "left_id")
"""What an actor is known by in the database."""
PERSONAL = frozenset(
    {"appointment", "proxy", "carry", "key", "unseal", "nomination", "interests", "answered", "witness", "case"}
)
"""Kinds that wait for the person, whatever it acts as: they are told once."""
MOST = 200
"""More than anybody has to do; the badges of the menu are counted from the same rows."""


@dataclass(frozen=True, slots=True)
class PendingItem:
    """One thing that waits for this person; due at an instant or on a day, or without a date.

    ``role``: the place of the role it waits for among those that were asked.
    """

    kind: str
    object_id: int
    title: str
    detail: str
    due_at: datetime | None
    due_on: date | None
    role: int


def list_pending(*roles: Actor) -> Sequence[PendingItem]:
    """What needs a person under these roles, the most urgent first. One statement, and some for tasks of bodies."""
    found: dict[PendingItem, PendingItem] = {}
    for row in _ask(roles):
        item = PendingItem(row.kind, row.object_id, row.title, row.detail, row.due_at, row.due_on, row.role)
        found.setdefault(replace(item, role=0) if item.kind in PERSONAL else item, item)
    seat = next((role for role in roles if role.body_id is not None), None)
    of_bodies = [item for item in found.values() if item.kind == "task" and roles[item.role].body_id is not None]
    kept = list_kept(seat, [item.object_id for item in of_bodies]) if seat else set()
    return [item for item in found.values() if not (item in of_bodies and item.object_id in kept)]


def _ask(roles: Sequence[Actor]) -> Sequence[Any]:
    keys = {f"{name}_{at}": getattr(role, name) for at, role in enumerate(roles) for name in KEYS}
    sources = (*SOURCES, *signals.pending.receivers())
    statement = _pending_statement(sources, tuple(map(_like, roles)), today_here())
    return [] if statement is None else db.session.connection().execute(statement, keys).all()


def _like(actor: Actor) -> Actor:
    """Everybody who is asked the same: of the keys only whether there is one."""
    held: dict[str, Any] = {name: None if getattr(actor, name) is None else 0 for name in KEYS}
    return replace(actor, name="", label="", capacity_key="", rank=0, members=frozenset(), seats=frozenset(), **held)


@lru_cache(maxsize=64)
def _pending_statement(sources: Sequence[Source], likes: Sequence[Actor], _day: date) -> Select[Any] | None:
    """What everybody like these asks on one day: every page asks it, and composing it costs ten times the answer.

    The values are the roles' ``KEYS``. RuntimeError when a source asks for an instant of its own, which would stand
    still from now on: ``at_this_instant`` moves.
    """
    parts = [part for at, like in enumerate(likes) for part in _parts(sources, like, at)]
    if not parts:
        return None
    rows = (union_all(*parts) if len(parts) > 1 else parts[0]).subquery()
    if any(isinstance(getattr(part, "value", None), datetime) for part in _elements(rows)):
        raise RuntimeError(
            "a pending item asks for an instant that would stand still: take govern.database.at_this_instant"
        )
    due = nulls_last(func.coalesce(func.date(rows.c.due_at), rows.c.due_on))
    return select(rows).order_by(due, nulls_last(rows.c.due_at), rows.c.kind, rows.c.object_id, rows.c.role).limit(MOST)


def _elements(statement: ClauseElement) -> Iterator[object]:
    """All that it is made of, each once: SQLAlchemy's ``iterate`` enters a subquery again for each of its columns."""
    waiting: list[Any] = [statement]
    seen: dict[int, object] = {}
    while waiting:
        element = waiting.pop()
        if id(element) not in seen:
            seen[id(element)] = element
            waiting += element.get_children()
            yield element


def _parts(sources: Sequence[Source], like: Actor, at: int) -> list[Select[Any]]:
    """What each source asks for the role of this place."""
    # Places stand where the keys do: sources write conditions with them, and look only whether there is one.
    keys: dict[str, Any] = {
        name: bindparam(f"{name}_{at}", type_=Integer()) for name in KEYS if getattr(like, name) is not None
    }
    found = [part.subquery() for source in sources if (part := source(replace(like, **keys))) is not None]
    return [select(part, literal(at).label("role")) for part in found]


BADGES = {
    "appointment": "people",
    "name": "people",
    "vote": "votes",
    "proxy": "votes",
    "carry": "votes",
    "declare": "votes",
    "call": "votes",
    "comment": "votes",
    "amendment": "votes",
    "consultation": "votes",
    "answered": "votes",
    "key": "votes",
    "paper_vote": "votes",
    "nomination": "votes",
    "unseal": "votes",
    "seats": "votes",
    "recount": "votes",
    "review": "reviews",
    "question": "reviews",
    "deputy": "reviews",
    "objection": "reviews",
    "task": "tasks",
    "goal": "tasks",
    "task_declined": "tasks",
    "task_longer": "tasks",
    "meeting": "meetings",
    "minutes": "meetings",
    "approval": "meetings",
    "held": "meetings",
    "held_cost": "budgets",
    "overspent": "budgets",
    "proposal": "meetings",
    "signature": "meetings",
    "invoice": "dues",
    "bank": "bank",
    "relief": "dues",
    "year": "dues",
    "joiner": "dues",
    "application": "members",
    "composition": "members",
    "guest": "members",
    "licence": "members",
    "vacancy": "bodies",
    "term": "bodies",
    "interests": "interests",
    "mail": "people",
    "mail_paused": "people",
    "alarm": "settings",
    "witness": "settings",
    "commitments": "standards",
    "checks": "standards",
    "no_partner": "standards",
    "returned": "standards",
    "agreement": "standards",
    "law": "standards",
    "engagement": "insights",
    "case": "cases",
    "case_unkept": "cases",
}
"""Which badge of the navigation counts a kind of pending item."""


def badge_counts(actor: Actor) -> dict[str, int]:
    return badges_of(list_pending(actor))


def badges_of(items: Iterable[PendingItem]) -> dict[str, int]:
    return dict(Counter(BADGES[item.kind] for item in items))


# --- What stands beside the pending items on home.

SHOWN, OPEN_VOTES = 4, 5
VOTES = 6
"""How many of the last votes the turnout is counted over."""


@dataclass(frozen=True, slots=True)
class Figures:
    """How the cluster does: the dues of the year (None: nothing to be told yet), the tasks, the turnout."""

    dues: YearTotals | None
    late: int
    to_do: int
    took_part: int
    could: int
    votes: int


@dataclass(frozen=True, slots=True)
class Cards:
    """``decisions`` rows of the register, ``effects``: the state of each; ``standing`` only for a member."""

    decisions: Sequence[Any] = ()
    effects: Mapping[int, Any] = field(default_factory=dict)
    meeting: Any = None
    standing: Standing | None = None
    no_vote: str = ""
    votes: int = 0
    open_votes: Sequence[Any] = ()


def find_figures(actor: Actor, today: date) -> Figures | None:
    """For those who may read totals."""
    if not may_read_totals(actor):
        return None
    tasks, turnout = tasks_late(actor, today).subquery("tasks"), turnout_lately(VOTES).subquery("turnout")
    row = db.session.execute(select(tasks, turnout).join(turnout, true())).one()
    return Figures(find_year_totals(actor, today), *(int(value) for value in row))


def home_cards(actor: Actor, today: date) -> Cards:
    """Nothing for somebody without an appointment."""
    if actor.capacity is Capacity.NONE:
        return Cards()
    cards = Cards(*newest(actor, SHOWN, today), find_next_meeting(actor), open_votes=list_open(actor, OPEN_VOTES))
    if actor.member_id is None:
        return cards
    votes = weights(today.year).get(actor.member_id, 0) if uses(Extra.WEIGHTS) else 0
    no_vote = get_card(actor.member_id).no_vote
    return replace(cards, standing=standing_of(actor.member_id, today), no_vote=no_vote, votes=0 if no_vote else votes)


# --- How far a new installation has come.


def list_steps(day: date) -> list[StepState]:
    """The steps of the set-up list that are left on ``day``."""
    fields = db.session.execute(_setup_statement(day)).one()._asdict()
    skipped = frozenset(str(fields.pop("skipped") or "").split(","))
    counts = Counts(**fields | {"described": bool(fields["described"]), "extras": bool(get_cluster().extras)})
    return steps_of(counts, skipped if uses(Extra.MINISTRIES) else skipped | FOR_MINISTRIES)


def _count(source: Any, *where: Any) -> ScalarSelect[Any]:
    return select(func.count()).select_from(source).where(*where).scalar_subquery()


def _setup_statement(day: date) -> Any:
    has_delegate = exists().where(
        Appointment.member_id == Member.id,
        Appointment.role == "delegate",
        Appointment.valid_from <= day,
        stands_on(day),
    )
    described = and_(Cluster.legal_form != "", Cluster.territory != "")
    return select(
        _count(Cluster, described).label("described"),
        _count(Holiday).label("holidays"),
        _count(Category, Category.college_id.is_(None), exists(select(College.id))).label("loose"),
        _count(Member).label("members"),
        _count(Member, Member.status == "active", ~has_delegate).label("vacant"),
        _count(Tariff).label("tariffs"),
        _count(Billing).label("senders"),
        _count(Body).label("bodies"),
        _count(RuleProfile).label("profiles"),
        _count(Department, Department.reviews).label("departments"),
        select(func.aggregate_strings(SetupSkip.step, ",")).scalar_subquery().label("skipped"),
    )


KINDS = ("vote", "proxy", "candidate", "seat", "task", "meeting", "agreement", "person")


def list_held(member_id: int, day: date) -> dict[str, Sequence[Any]]:
    """Kind to what the member holds on ``day``: as pending items (kind, object_id, title, detail, due_at, due_on).

    Every one of ``KINDS`` stands there.
    """
    parts = [
        votes_held_by(member_id),
        seats_held_by(member_id, day),
        tasks_held_by(member_id),
        meetings_held_by(member_id),
        people_of(member_id, day),
        elections_held_by(member_id, day),
        *signals.member_leaving.send(member_id, day),
    ]
    rows = union_all(*(select(part.subquery()) for part in parts)).subquery()
    ordered = select(rows).order_by(
        nulls_last(rows.c.due_at), nulls_last(rows.c.due_on), Folded(rows.c.title), rows.c.object_id
    )
    found: dict[str, list[Any]] = {kind: [] for kind in KINDS}
    for row in db.session.execute(ordered):
        found[row.kind].append(row)
    return dict(found)
