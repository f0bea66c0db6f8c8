"""What ``govern check`` verifies of motions, rolls, ballots and decisions."""

from collections.abc import Iterator
from itertools import groupby
from typing import Any

from sqlalchemy import and_, func, or_, select

from govern.extensions import db
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.findings import Finding
from govern.services.audit.queries import compare_with_entries, read_afterwards
from govern.services.audit.queries.verification import missing_triggers
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.rules.roll import title_of_call
from govern.voting.votes.models import (
    Ballot,
    BallotMandate,
    BallotReason,
    Decision,
    Elector,
    InRoom,
    Motion,
    RollBlock,
    Subject,
    SubjectShare,
    TextVersion,
    Vote,
)
from govern.voting.votes.queries.ballots import list_frozen_roll
from govern.voting.votes.queries.counting import check_results
from govern.voting.votes.queries.votes import drafts_of
from govern.voting.votes.rules.figures import agree
from govern.voting.votes.rules.lifecycle import commitment, receipt


def check_present() -> Finding:
    """Who was in the room when a vote closed there is who the log says."""
    logged = {int(vote_id): after["present"] for vote_id, after in read_afterwards(("vote.closed",))}
    statement = select(InRoom.vote_id, Elector.code).join(Elector, Elector.id == InRoom.elector_id)
    found: dict[int, list[str]] = {vote_id: [] for vote_id in logged}
    for vote_id, code in db.session.execute(statement.order_by(Elector.code)):
        found.setdefault(vote_id, []).append(code)
    faults = [
        f"Vote {vote_id}: who was in the room is not what the audit log recorded at closing."
        for vote_id, codes in sorted(found.items())
        if sorted(codes) != logged.get(vote_id)
    ]
    return Finding("votes in meetings: who was in the room", len(found), faults)


CASTING = [f"{kind}.{how}" for kind in ("ballot", "marks", "sealed_ballot") for how in ("cast", "replaced")]


def check_ballots() -> Finding:
    """Ballots are cast by entitled electors of that vote who are not recused, and while it is open."""
    wrong = or_(
        Elector.vote_id != Ballot.vote_id,
        Elector.entitled.is_(False),
        Elector.recused.is_(True),
        Vote.opens_at.is_(None),
        Ballot.cast_at < Vote.opens_at,
        Ballot.cast_at >= Vote.closes_at,
    )
    statement = (
        select(Ballot.vote_id, Elector.code)
        .join(Elector, Elector.id == Ballot.elector_id)
        .join(Vote, Vote.id == Ballot.vote_id)
        .where(wrong)
        .order_by(Ballot.vote_id, Elector.code)
    )
    faults = [
        f"Vote {vote_id}: the ballot of {code} was cast without a right to vote, or not while the vote was open."
        for vote_id, code in db.session.execute(statement)
    ]
    total = db.session.scalars(select(func.count()).select_from(Ballot)).one()
    return Finding("ballots: one for each elector, entitled, in time", total, faults)


def last_commitments(kind: str) -> dict[tuple[int, str], str]:
    """By vote and code of the elector: what the audit log holds last of a ballot of this kind."""
    entries = read_afterwards((f"{kind}.cast", f"{kind}.replaced"))
    return {(int(vote_id), after["elector"]): after["commitment"] for vote_id, after in entries}


def check_commitments() -> Finding:
    """Every ballot is the one whose commitment the audit log holds last for its elector."""
    logged = last_commitments("ballot")
    statement = (
        select(Ballot.vote_id, Elector.code, Ballot.choice, Ballot.salt, Ballot.receipt)
        .join(Elector, Elector.id == Ballot.elector_id)
        .order_by(Ballot.vote_id, Elector.code)
    )
    faults, seen = [], set()
    for key, code, choice, salt, shown in db.session.execute(statement):
        committed = commitment(key, code, choice, salt)
        seen.add((key, code))
        if logged.get((key, code)) != committed or receipt(committed) != shown:
            faults.append(f"Vote {key}: the ballot of {code} is not the one that the audit log recorded.")
    missing = sorted(set(logged) - seen)
    faults += [
        f"Vote {vote_id}: the ballot of {code} is in the audit log and not among the ballots."
        for vote_id, code in missing
    ]
    return Finding("ballots: as committed to in the audit log", len(seen), faults)


def check_statements() -> Finding:
    """The reason and the resolution that go with a ballot are those that the audit log holds with it."""
    told = {
        (int(vote_id), after["elector"]): (after.get("reason_hash"), after.get("resolution"))
        for vote_id, after in read_afterwards(CASTING)
    }
    counted = and_(BallotReason.elector_id == Elector.id, BallotReason.receipt == Ballot.receipt)
    statement = (
        select(Elector.vote_id, Elector.code, BallotReason.text, BallotMandate.number)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .outerjoin(BallotReason, counted)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(or_(BallotReason.text.is_not(None), BallotMandate.number != ""))
    )
    kept = {
        (vote_id, code): (text and sha256_hex(text.encode()), number or None)
        for vote_id, code, text, number in db.session.execute(statement)
    }
    faults = [
        f"Vote {key[0]}: the reason or the resolution of {key[1]} is not the one that the audit log recorded."
        for key in sorted(kept.keys() | told.keys())
        if kept.get(key, (None, None)) != told.get(key, (None, None))
    ]
    return Finding("ballots: reasons and resolutions as in the audit log", len(kept), faults)


def check_frozen() -> Finding:
    """Rule, text and roll of every opened vote are those whose hashes were logged at its opening."""
    logged = {int(vote_id): after for vote_id, after in read_afterwards(("vote.opened",))}
    votes = db.session.scalars(select(Vote).where(Vote.opens_at.is_not(None)).order_by(Vote.id)).all()
    faults = [fault for vote in votes for fault in _thawed(vote, logged.get(vote.id, {}))]
    return Finding("votes: rule, text and roll as frozen at opening", len(votes), faults)


def _thawed(vote: Vote, logged: dict[str, object]) -> Iterator[str]:
    found = {
        "rule": (sha256_hex(vote.rule.encode()), vote.rule_hash, logged.get("rule_hash")),
        "text": (sha256_hex(vote.text.encode()), vote.text_hash, logged.get("text_hash")),
        "terms": (sha256_hex(vote.terms.encode()), logged.get("terms_hash", sha256_hex(b"{}"))),
        "roll": (digest(list_frozen_roll(vote.id)), logged.get("roll_hash")),
    }
    for what, hashes in found.items():
        if len(set(hashes)) > 1:
            yield f"Vote {vote.id}: its {what} is not the one that was frozen at opening."


def check_frozen_triggers() -> Finding:
    """The triggers that keep rule, text and roll of opened votes are there, awake, and refuse."""
    lite = db.engine.dialect.name == "sqlite"
    last = "replace" if lite else "truncate"
    kinds = {"vote": ("update", "delete", last)} | dict.fromkeys(
        ("elector", "roll_block"), ("insert", "update", "delete", last)
    )
    expected = {f"{table}_frozen_{kind}": table for table, found in kinds.items() for kind in found}
    return Finding("votes: triggers that keep them frozen", len(expected), missing_triggers(expected))


def check_blocks() -> Finding:
    """The blocks from which votes are counted say what the roll says, and each ballot stands in its elector's."""
    like = (
        RollBlock.kind,
        RollBlock.college,
        RollBlock.category,
        RollBlock.weight,
        RollBlock.recused,
        RollBlock.casting,
    )
    same = [getattr(Elector, column.key).is_not_distinct_from(column) for column in like]
    members = (
        select(func.count())
        .where(
            Elector.vote_id == RollBlock.vote_id, Elector.block == RollBlock.number, Elector.entitled.is_(True), *same
        )
        .correlate(RollBlock)
        .scalar_subquery()
    )
    wrong = select(RollBlock.vote_id, RollBlock.number).where(RollBlock.electors != members)
    faults = [
        f"Vote {vote_id}: block {number} of its roll does not hold the electors it says."
        for vote_id, number in db.session.execute(wrong.order_by(RollBlock.vote_id, RollBlock.number))
    ]
    astray = (
        select(Ballot.vote_id, Elector.code)
        .join(Elector, Elector.id == Ballot.elector_id)
        .where(Elector.block.is_distinct_from(Ballot.block))
        .order_by(Ballot.vote_id, Elector.code)
    )
    faults += [
        f"Vote {key}: the ballot of {code} is counted in another block." for key, code in db.session.execute(astray)
    ]
    total = db.session.scalars(select(func.count()).select_from(RollBlock)).one()
    return Finding("votes: blocks of the roll as counted", total, faults)


def check_numbers() -> Finding:
    """Decisions of each year are numbered from 1 on without a gap."""
    rows = db.session.execute(
        select(Decision.year, Decision.sequence, Decision.number).order_by(Decision.year, Decision.sequence)
    ).all()
    faults: list[str] = []
    for year, numbered in groupby(rows, key=lambda row: row[0]):
        sequences = [row[1] for row in numbered]
        gaps = sorted(set(range(1, max(sequences) + 1)) - set(sequences))
        faults += [f"Decision {year}-{gap:03} is missing." for gap in gaps]
    return Finding("decisions: numbered without a gap", len(rows), faults)


CHECKS = (
    check_ballots,
    check_commitments,
    check_statements,
    check_frozen,
    check_frozen_triggers,
    check_blocks,
    check_numbers,
    check_results,
)


# --- Self-check that ``govern check`` runs over by-laws, the texts of motions and the figures in them.

ACTIONS = ("motion.drafted", "motion.revised", "motion.amended", "vote.call_planned")


def check_motions() -> Finding:
    """Each motion has question, text, versions and subjects, to the minor unit, as the audit log says."""
    told, known = _logged()
    motions = {motion.id: motion for motion in db.session.scalars(select(Motion).order_by(Motion.id))}
    subjects: dict[int, list[Any]] = {key: [] for key in motions}
    statement = select(Subject, SubjectShare.department_id, SubjectShare.minor)
    statement = statement.outerjoin(SubjectShare, SubjectShare.subject_id == Subject.id)
    for row in db.session.execute(statement.order_by(Subject.id, SubjectShare.department_id)):
        subjects[row.Subject.motion_id].append(tuple(row))
    faults = []
    for key, motion in motions.items():
        said, text_hash = told.get(key, {}), sha256_hex(motion.text.encode())
        if motion.title != said.get("title", motion.title):
            faults.append(f"Motion {key}: its question is not the one that the audit log recorded.")
        if text_hash != said.get("text_hash", text_hash):
            faults.append(f"Motion {key}: its text is not the one that the audit log recorded.")
        if "subjects" in said and not agree(drafts_of(subjects[key]), said["subjects"]):
            faults.append(f"Motion {key}: its subjects, or their amounts, are not those that the audit log recorded.")
    for version in db.session.scalars(select(TextVersion).order_by(TextVersion.motion_id, TextVersion.number)):
        if sha256_hex(version.text.encode()) not in known.get(version.motion_id, {version.text_hash}):
            faults.append(f"Motion {version.motion_id}: version {version.number} is no text that the audit log knows.")
    return Finding("motions: text and figures as in the audit log", len(motions), faults)


def _logged() -> tuple[dict[int, dict[str, Any]], dict[int, set[str]]]:
    """What the log says last of each motion, and the hashes of all its texts.

    A further call has the subjects of the call before it, which earlier entries do not repeat.
    """
    told: dict[int, dict[str, Any]] = {}
    known: dict[int, set[str]] = {}
    motion_of = {row.id: row.motion_id for row in db.session.execute(select(Vote.id, Vote.motion_id))}
    for key, after in read_afterwards(ACTIONS):
        motion = after["motion"] if "earlier" in after else int(key)
        before = told.get(motion_of[after["earlier"]], {}) if "earlier" in after else told.get(motion, {})
        if "earlier" in after and "title" in before:
            # Old entries do not name it, and all were in English.
            before = before | {"title": title_of_call(before["title"], after["call"], str.__str__)}
        told[motion] = before | after
        known.setdefault(motion, set()).add(after["text_hash"])
    return told, known


def check_rules() -> Finding:
    """Every version of a rule says what it said when it was entered."""
    stored = {one.id: {"rule": one.rule, "terms": one.terms} for one in db.session.scalars(select(RuleProfile))}
    faults = compare_with_entries("Rule version", stored, "rule.adopted", "rule.drafted")
    return Finding("by-laws: rules as in the audit log", len(stored), faults)


TEXT_CHECKS = (check_motions, check_rules)
