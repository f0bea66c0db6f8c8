"""What ``govern check`` verifies of motions, rolls, ballots and decisions."""

from collections.abc import Iterator
from itertools import groupby

from sqlalchemy import and_, func, or_, select

from govern.extensions import db
from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.findings import Finding, RowFault, of_certified_rows
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.audit.queries.self_checks import missing_triggers
from govern.services.cluster.queries import list_given_outside
from govern.voting.votes.models import Ballot, BallotMandate, BallotReason, Decision, Elector, InRoom, RollBlock, Vote
from govern.voting.votes.queries.casters import check_casters
from govern.voting.votes.queries.exports import list_frozen_roll
from govern.voting.votes.queries.recounts import check_results
from govern.voting.votes.queries.row_faults import fault_of_elector, fault_of_vote
from govern.voting.votes.rules.decisions import SERIES
from govern.voting.votes.rules.receipts import commitment, receipt


def check_present() -> Finding:
    """Verify that those stored as present at the closing of a vote in a meeting are those that the log names."""
    logged = {int(vote_id): after["present"] for vote_id, after in read_afterwards(("vote.closed",))}
    statement = select(InRoom.vote_id, Elector.code).join(Elector, Elector.id == InRoom.elector_id)
    # Every logged vote starts with an empty list, so that one whose rows were all deleted is noticed too.
    stored: dict[int, list[str]] = {vote_id: [] for vote_id in logged}
    for vote_id, code in db.session.execute(statement.order_by(Elector.code)):
        stored.setdefault(vote_id, []).append(code)
    faults = []
    for vote_id, codes in sorted(stored.items()):
        if sorted(codes) != logged.get(vote_id):
            faults.append(f"Vote {vote_id}: who was in the room is not what the audit log recorded at closing.")
    return Finding("votes in meetings: who was in the room", len(stored), of_certified_rows(faults))


CASTING = [
    "ballot.cast",
    "ballot.replaced",
    "marks.cast",
    "marks.replaced",
    "sealed_ballot.cast",
    "sealed_ballot.replaced",
]


def check_ballots() -> Finding:
    """Verify that each ballot was cast while its vote was open, by an elector with a vote that is not recused."""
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
        fault_of_elector(
            vote_id, code, f"the ballot of {code} was cast without a right to vote, or not while the vote was open."
        )
        for vote_id, code in db.session.execute(statement)
    ]
    total = db.session.scalars(select(func.count()).select_from(Ballot)).one()
    return Finding("ballots: one for each elector, entitled, in time", total, faults)


def last_commitments(kind: str) -> dict[tuple[int, str], str]:
    """Return the last commitment that the audit log holds for ballots of this kind, by vote and elector's code."""
    entries = read_afterwards((f"{kind}.cast", f"{kind}.replaced"))
    return {(int(vote_id), after["elector"]): after["commitment"] for vote_id, after in entries}


def check_commitments() -> Finding:
    """Verify that every ballot is the one whose commitment the audit log holds last for its elector."""
    logged = last_commitments("ballot")
    statement = (
        select(Ballot.vote_id, Elector.code, Ballot.choice, Ballot.salt, Ballot.receipt)
        .join(Elector, Elector.id == Ballot.elector_id)
        .order_by(Ballot.vote_id, Elector.code)
    )
    faults = []
    seen = set()
    for vote_id, code, choice, salt, stored_receipt in db.session.execute(statement):
        committed = commitment(vote_id, code, choice, salt)
        seen.add((vote_id, code))
        if logged.get((vote_id, code)) != committed or receipt(committed) != stored_receipt:
            faults.append(
                fault_of_elector(vote_id, code, f"the ballot of {code} is not the one that the audit log recorded.")
            )
    for vote_id, code in sorted(logged.keys() - seen):
        faults.append(
            fault_of_elector(vote_id, code, f"the ballot of {code} is in the audit log and not among the ballots.")
        )
    return Finding("ballots: as committed to in the audit log", len(seen), faults)


def check_statements() -> Finding:
    """Verify that the reason and the resolution stored with each ballot are those that the audit log holds."""
    logged = {}
    for logged_id, after in read_afterwards(CASTING):
        # A later entry replaces an earlier one, as its ballot did.
        logged[int(logged_id), after["elector"]] = (after.get("reason_hash"), after.get("resolution"))
    is_reason_of_ballot = and_(BallotReason.elector_id == Elector.id, BallotReason.receipt == Ballot.receipt)
    statement = (
        select(Elector.vote_id, Elector.code, BallotReason.text, BallotMandate.number)
        .outerjoin(Ballot, Ballot.elector_id == Elector.id)
        .outerjoin(BallotReason, is_reason_of_ballot)
        .outerjoin(BallotMandate, BallotMandate.elector_id == Elector.id)
        .where(or_(BallotReason.text.is_not(None), BallotMandate.number != ""))
    )
    stored = {}
    for vote_id, code, reason, resolution in db.session.execute(statement):
        reason_hash = sha256_hex(reason.encode()) if reason else reason
        stored[vote_id, code] = (reason_hash, resolution or None)
    neither = (None, None)
    faults = []
    for vote_id, code in sorted(stored.keys() | logged.keys()):
        if stored.get((vote_id, code), neither) != logged.get((vote_id, code), neither):
            faults.append(
                fault_of_elector(
                    vote_id, code, f"the reason or the resolution of {code} is not the one that the audit log recorded."
                )
            )
    return Finding("ballots: reasons and resolutions as in the audit log", len(stored), faults)


def check_frozen() -> Finding:
    """Verify that rule, text and roll of every opened vote have the hashes that were logged at its opening."""
    logged = {int(vote_id): after for vote_id, after in read_afterwards(("vote.opened",))}
    opened_here = select(Vote).where(Vote.opens_at.is_not(None), ~Vote.recorded)
    votes = db.session.scalars(opened_here.order_by(Vote.id)).all()
    faults: list[str] = []
    for vote in votes:
        faults += _find_changes_since_opening(vote, logged.get(vote.id, {}))
    return Finding("votes: rule, text and roll as frozen at opening", len(votes), faults)


def _find_changes_since_opening(vote: Vote, logged: dict[str, object]) -> Iterator[str]:
    """Name each frozen part of a vote whose content, stored hash and logged hash are not all the same."""
    found = {
        "rule": (sha256_hex(vote.rule.encode()), vote.rule_hash, logged.get("rule_hash")),
        "text": (sha256_hex(vote.text.encode()), vote.text_hash, logged.get("text_hash")),
        # An entry without this hash is that of a vote with empty terms.
        "terms": (sha256_hex(vote.terms.encode()), logged.get("terms_hash", sha256_hex(b"{}"))),
        "roll": (digest(list_frozen_roll(vote.id)), logged.get("roll_hash")),
    }
    for what, hashes in found.items():
        if len(set(hashes)) > 1:
            text = f"Vote {vote.id}: its {what} is not the one that was frozen at opening."
            yield RowFault(text, digest(hashes))


def check_frozen_triggers() -> Finding:
    """Verify that the database triggers which protect rule, text and roll of opened votes exist and refuse."""
    # Each engine has one more way to lose rows that a delete trigger does not see.
    bulk_removal = "replace" if db.engine.dialect.name == "sqlite" else "truncate"
    refused_operations = {
        "vote": ("update", "delete", bulk_removal),
        "elector": ("insert", "update", "delete", bulk_removal),
        "roll_block": ("insert", "update", "delete", bulk_removal),
    }
    expected = {}
    for table, operations in refused_operations.items():
        for operation in operations:
            expected[f"{table}_frozen_{operation}"] = table
    return Finding("votes: triggers that keep them frozen", len(expected), missing_triggers(expected))


def check_blocks() -> Finding:
    """Verify that the blocks from which votes are counted match the roll, and that each ballot is in the right one.

    A block stands for electors that are alike in all that a count looks at, and stores how many they are.
    """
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
        fault_of_vote(vote_id, f"Vote {vote_id}: block {number} of its roll does not hold the electors it says.")
        for vote_id, number in db.session.execute(wrong.order_by(RollBlock.vote_id, RollBlock.number))
    ]
    astray = (
        select(Ballot.vote_id, Elector.code)
        .join(Elector, Elector.id == Ballot.elector_id)
        .where(Elector.block.is_distinct_from(Ballot.block))
        .order_by(Ballot.vote_id, Elector.code)
    )
    faults += [
        fault_of_elector(key, code, f"the ballot of {code} is counted in another block.")
        for key, code in db.session.execute(astray)
    ]
    total = db.session.scalars(select(func.count()).select_from(RollBlock)).one()
    return Finding("votes: blocks of the roll as counted", total, faults)


def check_numbers() -> Finding:
    """Verify that the decisions of each year are numbered without a gap, but for numbers given outside Govern."""
    drawn = select(Decision.year, Decision.sequence).where(Decision.numbered, Decision.sequence > 0)
    rows = db.session.execute(drawn.order_by(Decision.year, Decision.sequence)).all()
    given_outside = list_given_outside(SERIES)
    faults = []
    for year, rows_of_year in groupby(rows, key=lambda row: row.year):
        used = {row.sequence for row in rows_of_year}
        for sequence in range(1, max(used)):
            if sequence not in used and sequence not in given_outside[year]:
                faults.append(f"Decision {year}-{sequence:03} is missing.")
    return Finding("decisions: numbered without a gap", len(rows), of_certified_rows(faults))


CHECKS = (
    check_ballots,
    check_commitments,
    check_casters,
    check_statements,
    check_frozen,
    check_frozen_triggers,
    check_blocks,
    check_numbers,
    check_results,
)
