"""The register of decisions, with the dossier and the certificate of each."""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from json import loads
from typing import Any

from flask_babel import get_locale
from sqlalchemy import ColumnElement, Row, Select, String, and_, cast, exists, or_, select, tuple_
from sqlalchemy.orm import InstrumentedAttribute, aliased, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.finance.dues.handlers import TARIFF
from govern.finance.dues.models import Tariff, TariffDraft
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import NotFoundError
from govern.people.bodies.models import Body
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.bylaws.rules.sentences import sentences
from govern.voting.bylaws.rules.terms import ProfileStatus
from govern.voting.votes import signals
from govern.voting.votes.models import (
    Annulment,
    Ballot,
    BallotReceipt,
    Decision,
    Elector,
    Motion,
    OptionBallot,
    RegisterAct,
    Subject,
    SubjectShare,
    TextVersion,
    Vote,
)
from govern.voting.votes.queries.ballots import ballots_of
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.electors import list_carriers, own
from govern.voting.votes.queries.lists import closed_to, visible
from govern.voting.votes.queries.motions import list_versions_of
from govern.voting.votes.queries.votes import (
    SubjectLine,
    Verdict,
    VoteDetail,
    bylaw_of_vote,
    find_annulment,
    find_call,
    get_vote_detail,
    list_extensions,
    list_mandates,
    list_subject_lines,
)
from govern.voting.votes.rules.ballots import Content
from govern.voting.votes.rules.decisions import PRECEDENCE, TAKES_EFFECT, ActKind, standing_act, steps_of
from govern.voting.votes.rules.lifecycle import Choice

DECISION_KEY: InstrumentedAttribute[int] = Decision.id
"""What pages of the register are cut by."""


def get_decision(decision_id: int) -> Decision:
    """The decision, or NotFoundError."""
    return fetch(Decision, decision_id)


def get_decision_by_number(number: str) -> Decision:
    """The decision ``2026-014``, or NotFoundError."""
    found = db.session.scalar(select(Decision).where(Decision.number == number))
    if found is None:
        raise NotFoundError
    return found


def find_decision_of(vote_id: int) -> Decision | None:
    return db.session.scalar(select(Decision).where(Decision.vote_id == vote_id))


def decisions_statement() -> Select[*tuple[Any, ...]]:
    """The register, newest first: Decision, and body_name, motion_id, mover of each."""
    return (
        select(Decision, Body.name.label("body_name"), Motion.id.label("motion_id"), Motion.mover.label("mover"))
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Body, Body.id == Vote.body_id)
        .order_by(Decision.id.desc())
    )


def list_decisions(*, limit: int = 50) -> Sequence[Row[*tuple[Any, ...]]]:
    """The newest decisions: Decision, body_name, motion_id, mover."""
    return db.session.execute(decisions_statement().limit(limit)).all()


# --- Acts of the register, and the conditions by which it is cut down.


@dataclass(frozen=True, slots=True)
class ActLine:
    """An act with the decisions around it; ``by_number``: of the decision that did it, "" where none did."""

    act: RegisterAct
    number: str
    by_number: str


def get_act(act_id: int) -> RegisterAct:
    """The act, or NotFoundError."""
    return fetch(RegisterAct, act_id)


def acts_of(decision_id: int) -> Sequence[ActLine]:
    """What happened to this decision and what it did to others, oldest first."""
    about, by = aliased(Decision), aliased(Decision)
    statement = (
        select(RegisterAct, about.number, by.number)
        .join(about, about.id == RegisterAct.decision_id)
        .outerjoin(by, by.id == RegisterAct.by_id)
        .where(or_(RegisterAct.decision_id == decision_id, RegisterAct.by_id == decision_id))
        .order_by(RegisterAct.id)
    )
    return [ActLine(act, number, other or "") for act, number, other in db.session.execute(statement)]


def list_done_by(decision_id: int) -> Sequence[Row[RegisterAct, str]]:
    """What this decision did to others and still stands: (act, number of the other decision)."""
    end = aliased(RegisterAct)
    statement = (
        select(RegisterAct, Decision.number)
        .join(Decision, Decision.id == RegisterAct.decision_id)
        .where(RegisterAct.by_id == decision_id, ~exists().where(end.ends_id == RegisterAct.id))
        .order_by(RegisterAct.id)
    )
    return db.session.execute(statement).all()


@dataclass(frozen=True, slots=True)
class RegisterStatus:
    """What the register says of a decision on a day beside its reviews. ``replaced``: see ``is_replaced``."""

    annulled: bool
    act: RegisterAct | None
    replaced: bool

    @property
    def kind(self) -> ActKind | None:
        """What stands against the decision, whether somebody entered it or not."""
        entered = self.act.kind if self.act else None
        return ActKind.SUPERSEDED if self.replaced and entered is not ActKind.RESCINDED else entered


def statuses_of(decision_ids: Collection[int], day: date) -> dict[int, RegisterStatus]:
    statement = select(Decision, is_annulled(), is_replaced(day)).join(Vote, Vote.id == Decision.vote_id)
    statement = statement.where(Decision.id.in_(decision_ids)).options(joinedload(Decision.acts))
    rows = db.session.execute(statement.execution_options(populate_existing=True)).unique()
    return {
        decision.id: RegisterStatus(annulled, standing_act(decision.acts, day), replaced)
        for decision, annulled, replaced in rows
    }


def list_newest(actor: Actor, limit: int) -> Sequence[Row[Decision, str, bool]]:
    """Return the newest decisions, each with ``body_name`` and whether it is ``closed`` to the actor."""
    statement = select(Decision, Body.name.label("body_name"), closed_to(actor).label("closed"))
    statement = statement.join(Vote, Vote.id == Decision.vote_id).join(Body, Body.id == Vote.body_id)
    return db.session.execute(statement.order_by(Decision.id.desc()).limit(limit)).all()


@lru_cache(maxsize=2)  # its aliases cost more than the answer
def is_replaced(day: date) -> ColumnElement[bool]:
    """Return the condition on Decision that another rule or tariff holds on ``day`` in the place of the one it adopted.

    Nobody enters that in the register: it follows from what is in force, also after a vote on paper or an annulment.
    """
    return or_(_rule_replaced(day), _tariff_replaced(day))


def _rule_replaced(day: date) -> ColumnElement[bool]:
    own, later = aliased(RuleProfile), aliased(RuleProfile)
    return exists().where(
        RuleDraft.number == Decision.number,
        own.id == RuleDraft.profile_id,
        later.code == own.code,
        later.status == ProfileStatus.ADOPTED,
        later.in_force_from <= day,
        tuple_(later.in_force_from, later.version) > tuple_(own.in_force_from, own.version),
    )


def _tariff_replaced(day: date) -> ColumnElement[bool]:
    """A decision that settled more than a tariff stays in force for the rest."""
    vote, subject, other = aliased(Vote), aliased(Subject), aliased(Subject)
    return exists().where(
        vote.id == Decision.vote_id,
        Decision.outcome == "adopted",
        subject.motion_id == vote.motion_id,
        subject.kind == TARIFF,
        subject.code == cast(TariffDraft.id, String),
        ~exists().where(other.motion_id == vote.motion_id, other.id != subject.id),
        Tariff.adopted_by != Decision.number,
        or_(Tariff.from_year == TariffDraft.from_year, Tariff.from_year.between(TariffDraft.from_year, day.year)),
    )


def stands(kind: ActKind, day: date) -> ColumnElement[bool]:
    """Condition on Decision: such an act stands on ``day``, and none that goes before it (rules.standing_act)."""
    before = PRECEDENCE[: PRECEDENCE.index(kind)]
    return and_(_standing(kind, day), *(~_standing(other, day) for other in before))


def untouched(day: date) -> ColumnElement[bool]:
    """Condition on Decision joined with Vote: it took effect, is not annulled, and no act stands against it."""
    acts = (~_standing(kind, day) for kind in ActKind if kind is not ActKind.ENDED)
    return and_(took_effect(), *acts)


def took_effect() -> ColumnElement[bool]:
    """Condition on Decision joined with Vote: something is to be carried out."""
    return and_(Decision.outcome.in_(sorted(TAKES_EFFECT)), Vote.annulled_at.is_(None))


def is_annulled() -> ColumnElement[bool]:
    """Condition on Decision joined with Vote."""
    return Vote.annulled_at.is_not(None)


def without_effect() -> ColumnElement[bool]:
    """Condition on Decision joined with Vote: nothing was adopted or chosen."""
    return and_(Decision.outcome.not_in(sorted(TAKES_EFFECT)), Vote.annulled_at.is_(None))


_ACT_AND_END = aliased(RegisterAct), aliased(RegisterAct)
"""Made once: a new alias costs more than the database's answer."""


def _standing(kind: ActKind, day: date) -> ColumnElement[bool]:
    act, end = _ACT_AND_END
    entered = exists().where(
        act.decision_id == Decision.id,
        act.kind == kind,
        act.effective_on <= day,
        or_(act.ends_on.is_(None), act.ends_on >= day),
        ~exists().where(end.ends_id == act.id, end.effective_on <= day),
    )
    return or_(entered, is_replaced(day)) if kind is ActKind.SUPERSEDED else entered


@dataclass(frozen=True, slots=True)
class RegisterFilter:
    """What the register is cut down to; empty values do not filter. ``subject``: words of what was decided on."""

    outcome: str = ""
    year: int | None = None
    body_id: int | None = None
    subject: str = ""
    department_id: int | None = None


def register_statement(chosen: RegisterFilter) -> Select[*tuple[Any, ...]]:
    """The register, newest first: Decision, body_name, motion_id, mover of each."""
    statement = decisions_statement()
    if chosen.outcome:
        statement = statement.where(Decision.outcome == chosen.outcome)
    if chosen.year is not None:
        statement = statement.where(Decision.year == chosen.year)
    if chosen.body_id is not None:
        statement = statement.where(Vote.body_id == chosen.body_id)
    about = Subject.motion_id == Vote.motion_id
    if chosen.subject:
        told = (column.icontains(chosen.subject, autoescape=True) for column in (Subject.code, Subject.title))
        statement = statement.where(exists().where(about, or_(*told)))
    if chosen.department_id is not None:
        shares = and_(SubjectShare.subject_id == Subject.id, SubjectShare.department_id == chosen.department_id)
        statement = statement.where(exists().where(about, shares))
    return statement


def list_years() -> Sequence[int]:
    """Years that have decisions, the newest first."""
    return db.session.scalars(select(Decision.year).distinct().order_by(Decision.year.desc())).all()


def numbered_like(words: str) -> ColumnElement[bool]:
    """Condition on Decision: ``words`` stand in its number."""
    return Decision.number.contains(words, autoescape=True)


def readable_votes(actor: Actor) -> Select[int]:
    """Keys of the votes the actor may see."""
    return select(Vote.id).join(Body, Body.id == Vote.body_id).where(visible(actor))


# --- Everything that lay on the table when a decision was taken.


@dataclass(frozen=True, slots=True)
class RollEntry:
    """An elector with what the record says of its ballot: choice, content, or the commitment of a secret one."""

    elector: Elector
    ballot: Ballot | OptionBallot | BallotReceipt | None

    @property
    def choice(self) -> Choice | None:
        return self.ballot.choice if isinstance(self.ballot, Ballot) else None

    @property
    def content(self) -> Content | None:
        return loads(self.ballot.content) if isinstance(self.ballot, OptionBallot) else None

    @property
    def commitment(self) -> str:
        return self.ballot.commitment if isinstance(self.ballot, BallotReceipt) else ""


@dataclass(frozen=True, slots=True)
class DossierContents:
    """``own``: the reader's line on the roll; ``roll``: the first electors by code; ``more``: there are others.

    ``motion_id``: the motion whose discussion stands with them; None where the reader may not know it.
    """

    motion_id: int | None = None
    subjects: Sequence[SubjectLine] = ()
    versions: Sequence[TextVersion] = ()
    own: RollEntry | None = None
    roll: Sequence[RollEntry] = ()
    more: bool = False
    annulment: Annulment | None = None


def read_dossier_contents(actor: Actor, sheet: VoteDetail, decision: Decision, *, electors: int) -> DossierContents:
    """The papers of a declared decision with at most ``electors`` lines of its roll, and the actor's own."""
    table = ballots_of(sheet.vote)
    of_vote = Elector.vote_id == sheet.vote.id
    first = select(Elector.id).where(of_vote).order_by(Elector.code).limit(electors + 1).correlate(None)
    entries: Select[Elector, Any, bool] = select(Elector, table, own(actor)).outerjoin(
        table, table.elector_id == Elector.id
    )
    rows = db.session.execute(
        entries.where(of_vote, or_(Elector.id.in_(first), own(actor))).order_by(Elector.code)
    ).all()
    roll = [RollEntry(elector, ballot) for elector, ballot, _is_own in rows]
    return DossierContents(
        motion_id=sheet.motion.id,
        subjects=list_subject_lines(sheet.motion.id),
        versions=list_versions_of(sheet.motion),
        own=next((RollEntry(elector, ballot) for elector, ballot, is_own in rows if is_own), None),
        roll=roll[:electors],
        more=len(roll) > electors,
        annulment=find_annulment(decision.id) if sheet.vote.annulled_at else None,
    )


# --- The content of a certificate, built from what is frozen and counted.

FORMAT = "govern-certificate/1"


def hash_of(verdict: Verdict) -> str:
    return sha256_hex(canonical_text(verdict.to_dict()).encode())


def certificate_document(decision: Decision, *, declared_as: str) -> dict[str, object]:
    """Everything a decision rests on: rule in sentences, roll, recusals, proxies, arithmetic, hashes, declarer.

    A vote that is no motion adds what its kind says of it.
    """
    sheet = get_vote_detail(decision.vote_id)
    vote, call, result = sheet.vote, find_call(decision.vote_id), loads(decision.result)
    bylaw, told = bylaw_of_vote(sheet), {}
    if kind := signals.vote_kinds.find(vote.kind):
        asked = kind.get(vote)
        bylaw, told = kind.explain(asked, bylaw), kind.certify(asked, result)
    return told | {
        "format": FORMAT,
        "number": decision.number,
        "title": decision.title,
        "body": sheet.body_name,
        "vote": vote.id,
        "call": call.call if call else 1,
        "rule": {"name": sheet.profile.name, "version": sheet.profile.version, "source": sheet.profile.source},
        "sentences": sentences(bylaw),
        "rule_hash": vote.rule_hash,
        "terms_hash": sha256_hex(vote.terms.encode()),
        "text_hash": vote.text_hash,
        "record_date": vote.record_date,
        "opened_at": vote.opens_at,
        "closed_at": vote.closes_at,
        "extensions": [
            {"from": each.closed_at, "to": each.closes_at, "reason": each.reason} for each in list_extensions(vote.id)
        ],
        "roll": _roll(vote),
        "proxies": [{"code": code, "label": label, "holder": holder} for code, label, holder in list_carriers(vote.id)],
        "resolutions": {code: number for code, _label, number in list_mandates(vote.id) if number},
        "outcome": decision.outcome,
        "steps": steps_of(result),
        "result_hash": decision.result_hash,
        "declared_by": decision.declared_by,
        "declared_as": declared_as,
        "declared_at": decision.declared_at,
    }


def in_words(sheet: VoteDetail, told: Sequence[str]) -> list[str]:
    """Sentences about the rule and the count, stored in English, as messages that become the reader's.

    One that rule and ballots no longer give stays as it was stored. Counts the ballots again, but not for English.
    """
    if str(get_locale() or "en").startswith("en"):
        return list(told)
    bylaw = bylaw_of_vote(sheet)
    if kind := signals.vote_kinds.find(sheet.vote.kind):
        bylaw = kind.explain(kind.get(sheet.vote), bylaw)
    known = {line: line for line in (*sentences(bylaw), *steps_of(verdict_of(sheet.vote, sheet.count).to_dict()))}
    return [known.get(line, line) for line in told]


def _roll(vote: Vote) -> dict[str, object]:
    columns = (Elector.code, Elector.label, Elector.college, Elector.weight, Elector.entitled, Elector.recused)
    statement = select(*columns).where(Elector.vote_id == vote.id).order_by(Elector.code)
    rows = db.session.execute(statement).all()
    voting = [row for row in rows if row.entitled and not row.recused]
    colleges = Counter(row.college or "" for row in voting)
    return {
        "entitled": len(voting),
        "votes": sum(row.weight for row in voting),
        "without_a_vote": sum(not row.entitled for row in rows),
        "colleges": dict(sorted(colleges.items())),
        # A certificate is handed to outsiders. The format has a ground; it is the roll that keeps it.
        "recused": [{"code": row.code, "label": row.label, "ground": ""} for row in rows if row.recused],
    }
