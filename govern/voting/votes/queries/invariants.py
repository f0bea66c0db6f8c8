"""Self-checks that ``govern check`` runs over rolls, ballots and decisions."""

from collections.abc import Iterator
from itertools import groupby

from sqlalchemy import and_, func, or_, select

from govern.extensions import db
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.findings import Finding
from govern.services.audit.queries import read_afterwards
from govern.services.audit.queries.verification import missing_triggers
from govern.voting.votes.models import Ballot, BallotMandate, BallotReason, Decision, Elector, RollBlock, Vote
from govern.voting.votes.queries.evidence import list_frozen_roll
from govern.voting.votes.queries.recounts import check_results
from govern.voting.votes.rules.course import commitment, receipt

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


def check_commitments() -> Finding:
    """Every ballot is the one whose commitment the audit log holds last for its elector."""
    logged: dict[tuple[int, str], str] = {}
    for vote_id, after in read_afterwards(("ballot.cast", "ballot.replaced")):
        logged[int(vote_id), after["elector"]] = after["commitment"]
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
