"""Reads of cases."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import fields
from datetime import date
from functools import lru_cache
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, String, and_, cast, exists, func, literal, or_, select
from sqlalchemy import case as first_of
from sqlalchemy.orm import aliased, joinedload

from govern.conduct.models import Case, CaseEntry, CaseFile, ConductRules, Sitter
from govern.conduct.rules import (
    BENCHES,
    READERS,
    REMEMBERED_MONTHS,
    ByLaws,
    Outcome,
    Position,
    Promise,
    Report,
    Rung,
    Side,
    Source,
    State,
    is_named,
    propose_rung,
)
from govern.database import fetch
from govern.extensions import Model, db
from govern.kernel.actor import STAFF_ROLES, Actor, Capacity
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.clock import end_of_day
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.kernel.messages import gettext as _
from govern.pending import select_item
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import agreed_on, valid_on
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.interests.models import Interest
from govern.people.interests.queries import holds_on
from govern.people.members.models import Member
from govern.people.members.queries.membership import get_restriction, list_changes, list_statuses
from govern.people.members.rules import GONE
from govern.services.audit.queries import read_payloads
from govern.services.cluster.queries import get_cluster, today_here
from govern.standards.models import Answer
from govern.standards.queries.questions import Question, get_catalogue
from govern.standards.rules.commitments import Asked, Choice, sort_by_state
from govern.standards.rules.commitments import State as Commitment
from govern.tariffs.years import add_months
from govern.tasks.rules import ANSWERING_ROLES

_POST, _SEAT, _OWN, _ACCUSED = aliased(Appointment), aliased(Seat), aliased(Member), aliased(Member)


def _members_of(user_id: Any, day: date) -> Select[Any]:
    whose = func.coalesce(_POST.member_id, _SEAT.member_id)
    posts = select(whose).select_from(_POST).outerjoin(_SEAT, _SEAT.id == _POST.seat_id)
    held = posts.where(_POST.user_id == user_id, agreed_on(day, _POST), whose.is_not(None))
    return held.correlate_except(_POST, _SEAT)


def has_conflict(user_id: Any, day: date) -> ColumnElement[bool]:
    """Condition on Case: the person acts for a party or in the member's category, or an interest ties it to a party."""
    own, parties = _members_of(user_id, day), (Case.member_id, Case.complainant_id)
    close = or_(_OWN.category_id == _ACCUSED.category_id, _OWN.id == Case.complainant_id)
    competes = exists().where(_OWN.id.in_(own), _ACCUSED.id == Case.member_id, close)
    to_party = and_(or_(Interest.user_id == user_id, Interest.member_id.in_(own)), Interest.with_member_id.in_(parties))
    of_party = and_(Interest.member_id.in_(parties), Interest.with_member_id.in_(own))
    declared = exists().where(holds_on(day), or_(to_party, of_party))
    return or_(competes.correlate_except(_OWN, _ACCUSED), declared.correlate_except(Interest))


def _answering(member_id: Any, day: date) -> Select[int]:
    """Who answers for a member; also after it has left, so that it can defend itself and appeal."""
    own = Appointment.member_id == member_id, Appointment.role.in_(ANSWERING_ROLES)
    return select(Appointment.user_id).where(*own, agreed_on(day)).correlate(None)


def side_of(actor: Actor) -> ColumnElement[str]:
    """On Case: as what the actor reads it; NULL where it may not know of it. A sitter reads in any of its roles."""
    day, ways = today_here(), list[tuple[ColumnElement[bool], Any]]()
    if (own := actor.pays_for) is not None:
        answers = _answering(own, day).where(Appointment.user_id == actor.user_id).exists()
        ways.append((and_(Case.member_id == own, Case.told, answers), Side.MEMBER.value))
        ways.append((and_(Case.complainant_id == own, answers), Side.COMPLAINANT.value))
    sits = select(cast(Sitter.side, String)).where(*sitting(actor)).limit(1).scalar_subquery()
    inside = func.coalesce(sits, Side.OFFICE.value) if actor.is_staff else sits
    return first_of(*ways, (~has_conflict(actor.user_id, day), inside))


def sitting(actor: Actor) -> tuple[ColumnElement[bool], ...]:
    """Conditions on Sitter and Case: the actor is on a bench of the case."""
    return Sitter.case_id == Case.id, Sitter.user_id == actor.user_id, Sitter.side != Side.OFFICE, ~Sitter.out


class Person(NamedTuple):
    """Somebody as a case sees it. ``independent``: it acts for no member."""

    user: User
    conflict: bool
    independent: bool
    is_staff: bool


def list_people(case: Case, wanted: ColumnElement[bool]) -> list[Person]:
    """The people with an account who fulfil the condition, by key."""
    statement = _select_people(today_here()).join(Case, Case.id == case.id).where(wanted)
    return [Person(*row) for row in db.session.execute(statement)]


@lru_cache(maxsize=2)  # composing it takes longer than the database does with it
def _select_people(day: date) -> Select[*tuple[Any, ...]]:
    told = has_conflict(User.id, day), ~_members_of(User.id, day).exists(), User.id.in_(_staff(day))
    return select(User, *told).where(User.active).order_by(User.id)


def _staff(day: date) -> Select[int]:
    return select(Appointment.user_id).where(Appointment.role.in_(STAFF_ROLES), agreed_on(day)).correlate(None)


def list_bench(case: Case, side: Side | None) -> list[tuple[Sitter, Person]]:
    """Who sits and still can, the chair first: the independent one who was appointed first."""
    sitters = [each for each in case.sitters if each.side is side and not each.out]
    if not sitters:
        return []
    people = {each.user.id: each for each in list_people(case, User.id.in_([one.user_id for one in sitters]))}
    able = [(one, person) for one in sitters if (person := people.get(one.user_id)) and not person.conflict]
    return sorted(able, key=lambda pair: not pair[1].independent)


def list_seat_holders(case: Case, side: Side) -> list[Person]:
    """Who holds a seat in a body of this bench's kind, its chair first."""
    kind = BodyKind.PANEL if side is Side.PANEL else BodyKind.APPEAL
    seated = select(Appointment.user_id).join(Seat, Seat.id == Appointment.seat_id).join(Body, Body.id == Seat.body_id)
    seated = seated.where(Body.kind == kind, valid_on(today_here())).order_by(Seat.is_chair.desc(), Seat.position)
    keys = list(db.session.scalars(seated))
    return sorted(list_people(case, User.id.in_(keys)), key=lambda person: keys.index(person.user.id))


def list_readers(case: Case, side: Side) -> Sequence[User]:
    """The people with an account who read the case as this side."""
    day = today_here()
    if side is Side.OFFICE:
        return [each.user for each in list_people(case, User.id.in_(_staff(day))) if not each.conflict]
    if side in {Side.PANEL, Side.APPEAL}:
        return [person.user for _sitter, person in list_bench(case, side)]
    member_id = member_of(case, side)
    if member_id is None:
        return []
    return db.session.scalars(select(User).where(User.id.in_(_answering(member_id, day)), User.active)).all()


def member_of(case: Case, side: Side) -> int | None:
    return {Side.MEMBER: case.member_id if case.told else None, Side.COMPLAINANT: case.complainant_id}.get(side)


def list_names(case: Case) -> list[str]:
    """Everybody who wrote or sat in the case, or ever acted for a party."""
    acted = select(Appointment.user_id).where(Appointment.member_id.in_([case.member_id, case.complainant_id or 0]))
    involved = or_(User.id.in_(acted), User.id.in_([each.user_id for each in case.sitters]))
    return [case.name, *db.session.scalars(select(User.name).where(involved))]


UNKEPT = "nobody"
"""In ``Case.waits_for``: it is the office's turn, and all of its people have a conflict of interest."""


def get_by_laws() -> ByLaws:
    """The figures about complaints; the defaults until somebody sets them."""
    found = db.session.get(ConductRules, 1)
    return ByLaws(**{each.name: getattr(found, each.name) for each in fields(ByLaws)}) if found else ByLaws()


class Opened(NamedTuple):
    """A case, and as what it is read."""

    case: Case
    side: Side


def find_case(actor: Actor, case_id: int) -> Opened | None:
    row = db.session.execute(select(Case, side_of(actor)).where(Case.id == case_id)).first()
    return Opened(row[0], Side(row[1])) if row and row[1] else None


def get_case(case_id: int) -> Case:
    return fetch(Case, case_id)


def may_open(actor: Actor, case: Case) -> bool:
    """Whoever answers for a party, sits on the case or works in the secretariat may read it and take their own steps
    (the member once it is admitted; nobody else with a conflict of interest)."""
    return find_case(actor, case.id) is not None


def get_by_token(token: str) -> Opened:
    """The case of a private link, or NotFoundError."""
    found = db.session.scalar(select(Case).where(Case.token == token))
    if found is None:
        raise NotFoundError
    return Opened(found, Side.COMPLAINANT)


def select_cases(actor: Actor) -> Select[Case]:
    return select(Case).where(side_of(actor).is_not(None)).options(joinedload(Case.member))


def list_numbered(actor: Actor, numbers: Sequence[str]) -> Sequence[Case]:
    return db.session.scalars(select_cases(actor).where(Case.number.in_(numbers)).order_by(Case.id)).all()


def may_list(actor: Actor) -> bool:
    """Everybody may list the cases in which they take part, and no others."""
    return actor.capacity is not Capacity.NONE or has_cases(actor)


def has_cases(actor: Actor) -> bool:
    return db.session.scalar(select(Case.id).where(side_of(actor).is_not(None)).limit(1)) is not None


def has_unkept(actor: Actor) -> bool:
    """Whether a case waits for the office that none of its people may read."""
    return actor.is_staff and db.session.scalar(select(Case.id).where(*_unkept(actor)).limit(1)) is not None


def _unkept(actor: Actor) -> tuple[ColumnElement[bool], ...]:
    return Case.waits_for > "", Case.waits_for.contains(UNKEPT), side_of(actor).is_(None)


def list_entries(opened: Opened) -> list[CaseEntry]:
    return [each for each in opened.case.entries if opened.side in READERS[each.circle]]


def get_file(opened: Opened, file_id: int) -> CaseFile:
    """A file of an entry that this side reads, or NotFoundError."""
    found = next((file for entry in list_entries(opened) for file in entry.files if file.id == file_id), None)
    if found is None:
        raise NotFoundError
    return found


def position_of(case: Case) -> Position:
    told = case.told_rulings
    return Position(
        state=case.state,
        source=case.source,
        today=today_here(),
        due_on=case.due_on,
        appeal_by=case.appeal_by,
        preview_by=case.preview_by,
        outcome=case.outcome,
        says={Side.MEMBER: case.member_says, Side.COMPLAINANT: case.complainant_says},
        rung=case.rung,
        round=case.round,
        seated=len(list_bench(case, BENCHES.get(case.state))),
        report=case.report,
        exclusion=case.exclusion,
        answered=case.answered,
        drafted=case.draft is not None,
        heard=bool(told) and told[-1].side is Side.APPEAL,
        undertaken=bool(case.rung) and any(each.remedy and each.final_on for each in told),
        proved=case.proved,
        name_hidden=bool(case.name) and not case.name_shown,
        moot=is_moot(case),
        paused=case.paused_on is not None,
        erased=case.erased_on is not None,
    )


def is_moot(case: Case) -> bool:
    """Whether the member has left; of a sanction, whether it was lifted or another status has followed."""
    if case.restriction_id is not None:
        return get_restriction(case.restriction_id).lifted_on is not None
    if case.status_change_id is not None:
        return list_changes(case.member_id)[0].id != case.status_change_id
    return list_statuses([case.member_id], today_here())[case.member_id] in GONE


def find_earlier(case: Case) -> Case | None:
    """The member's gravest other breach of this clause in the last two years."""
    same = Case.standard_id == case.standard_id, or_(Case.question == case.question, Case.clause == case.clause)
    lately = Case.final_on > add_months(today_here(), -REMEMBERED_MONTHS)
    others = select(Case).where(Case.member_id == case.member_id, Case.id != case.id, Case.rung > 0, lately, *same)
    return db.session.scalar(others.order_by(Case.rung.desc(), Case.id.desc()).limit(1))


def proposed_rung(case: Case) -> Rung:
    """A broken undertaking counts as one more breach."""
    highest = get_by_laws().highest_rung
    if case.round:
        return propose_rung(case.rung, self_reported=False, highest=highest)
    earlier = find_earlier(case)
    return propose_rung(earlier.rung if earlier else None, self_reported=case.source is Source.SELF, highest=highest)


def list_others(actor: Actor, case: Case) -> Sequence[Case]:
    """The newest other complaints about the member, among which this one may be already."""
    others = Case.member_id == case.member_id, Case.id != case.id, Case.source != Source.SANCTION
    return db.session.scalars(select_cases(actor).where(*others).order_by(Case.id.desc()).limit(10)).all()


def list_running() -> Sequence[int]:
    """Keys of the cases that a day can change."""
    running = or_(Case.state != State.CLOSED, Case.waits_for > "", Case.outcome == Outcome.BREACH)
    return db.session.scalars(select(Case.id).where(running, Case.erased_on.is_(None)).order_by(Case.id)).all()


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Kind "case" for whoever must act, with its number alone; "case_unkept" for the office that must not."""
    answered = exists().where(*sitting(actor), Sitter.agrees.is_not(None))
    turn = Case.waits_for > "", Case.waits_for.contains(side_of(actor)), ~answered
    mine = select_item("case", Case.id, Case.number, due_on=Case.due_on).where(*turn)
    if not actor.is_staff:
        return mine
    unkept = select_item("case_unkept", literal(0)).where(select(Case.id).where(*_unkept(actor)).exists())
    return select(mine.union_all(unkept).subquery("case_needs"))


_PROMISES = {
    Commitment.KEPT: Promise.KEPT,
    Commitment.EXCEPTION: Promise.EXCEPTION,
    Commitment.EXEMPT: Promise.EXCEPTION,
    Commitment.DISSENT: Promise.DISSENT,
}


def list_clauses(case: Case) -> dict[str, tuple[Question, bool]]:
    """By "edition/code": what bound the member on the day of the event (True), then what has come since (False)."""
    then, now = (_asked(day, case.member.category.code) for day in (case.happened_on, today_here()))
    known = {each.key for each in then}
    found = [(each, True) for each in then] + [(each, False) for each in now if each.key not in known]
    return {f"{each.held.edition.id}/{each.clause.code}": (each, in_force) for each, in_force in found}


def _asked(day: date, category: str) -> list[Question]:
    return [each for asking in get_catalogue(day).current for each in asking.of(category)]


def promise_of(case: Case, question: Question) -> Promise:
    """By the member's last answer until the end of that day: a later one changes nothing."""
    standard_id, day, keys = question.held.standard.id, case.happened_on, frozenset({question.key})
    own = Answer.member_id == case.member_id, Answer.standard_id == standard_id, Answer.words_hash == question.key
    given = select(Answer).where(*own, Answer.given_at < end_of_day(day, get_cluster().zone))
    answer = db.session.scalar(given.order_by(Answer.id.desc()).limit(1))
    if answer is None:
        return Promise.OPEN
    objections = {} if answer.choice is Choice.KEPT else {question.key: answer}
    states = sort_by_state(Asked(standard_id, keys, frozenset(), frozenset()), keys, objections, (), day)
    return next((promise for state, promise in _PROMISES.items() if states.get(state)), Promise.OPEN)


COLUMNS = {
    "open": _("Open"),
    "refused": _("Refused"),
    "dropped": _("Settled or withdrawn"),
    "no_breach": _("No breach"),
    "breach": _("Breach"),
}


def count_by_clause(first: date, last: date) -> dict[str, Counter[str]]:
    """The complaints received on these days, by clause and by ``COLUMNS``."""
    told = select(Case.clause, Case.few_bound, Case.rung, Case.outcome).order_by(Case.few_bound, Case.clause)
    rows = db.session.execute(told.where(Case.source != Source.SANCTION, Case.received_on.between(first, last)))
    found: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for clause, few_bound, rung, outcome in rows:
        found[_name(clause, few_bound=few_bound)][_column(rung, outcome)] += 1
    return dict(found)


def count_breaches(first: date, last: date) -> Counter[str]:
    """The breaches that became final on these days, by clause."""
    final = Case.source != Source.SANCTION, Case.rung > 0, Case.final_on.between(first, last)
    rows = db.session.execute(select(Case.clause, Case.few_bound).where(*final).order_by(Case.clause))
    return Counter(_name(clause, few_bound=few_bound) for clause, few_bound in rows)


def _name(clause: str, *, few_bound: bool) -> str:
    return _("Clauses for only one or two members") if few_bound else clause or _("Without a clause")


def _column(rung: int | None, outcome: Outcome | None) -> str:
    if rung is not None:
        return "breach" if rung else "no_breach"
    return "open" if outcome is None else "refused" if outcome is Outcome.REFUSED else "dropped"


class CaseReport(NamedTuple):
    """What was published of a case. ``member_id`` and ``member``: None where it is not named, or no longer."""

    number: str
    published_on: date
    standard_id: int | None
    clause: str
    words: str
    rung: Rung
    text: str
    member_id: int | None
    member: str | None


def report_of(case: Case, today: date) -> CaseReport:
    """As the public reads it today, or would."""
    published_on, rung = case.published_on or today, Rung(case.rung or 0)
    named = (case.member_id, case.member.name) if is_named(rung, published_on, today) else (None, None)
    return CaseReport(
        case.number, published_on, case.standard_id, case.clause, case.words, rung, case.report_text, *named
    )


def list_reports(today: date) -> list[CaseReport]:
    """The newest first."""
    published = select(Case).where(Case.report == Report.PUBLISHED).options(joinedload(Case.member))
    return [
        report_of(each, today) for each in db.session.scalars(published.order_by(Case.published_on.desc(), Case.id))
    ]


LOGGED = "case.changed"
_UNHASHED = frozenset({"waits_for", "content"})
"""What is computed from the rest, and what has a hash of its own."""


def fingerprint(case: Case) -> str:
    """Of the case with its salt, and all that belongs to it. Empty values are left out, so a column can be added."""
    files = [file for entry in case.entries for file in entry.files]
    return digest([_facts(row) for row in (case, *case.entries, *files, *case.sitters, *case.rulings)])


def _facts(row: Model) -> dict[str, Any]:
    values = {name: getattr(row, name) for name in row.__table__.c.keys() if name not in _UNHASHED}  # noqa: SIM118
    return {name: value for name, value in values.items() if value not in (None, "")}


def check_cases() -> Finding:
    """Every case is as its last step left it, and each step found it as the one before had left it."""
    logged: defaultdict[str, list[Any]] = defaultdict(list)
    for entry in read_payloads((LOGGED,)):
        logged[entry["object"][1]].append(entry["with"])
    cases = db.session.scalars(select(Case).order_by(Case.id)).all()
    faults = [f"Case {case.number}: {fault}" for case in cases for fault in _faults(case, logged.pop(case.number, []))]
    faults += [f"Case {number}: it is in the audit log, and not in the table." for number in logged]
    return Finding("cases: as in the audit log", len(cases), faults)


def _faults(case: Case, logged: Sequence[Any]) -> Iterator[str]:
    found = [(each["before"] or {}).get("hash") for each in logged] + [fingerprint(case)]
    if found != [None, *(each["after"]["hash"] for each in logged)]:
        yield "it is not what the audit log says."
    for file in (file for entry in case.entries for file in entry.files):
        content = db.session.scalars(select(CaseFile.content).where(CaseFile.id == file.id)).one()
        if sha256_hex(content) != file.sha256:
            yield f"the content of file {file.id} was altered."
