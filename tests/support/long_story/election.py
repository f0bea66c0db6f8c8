"""Two seats of college II on the board, elected in the spring assembly."""

from functools import partial

from govern.demo.election import prepare_election
from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.demo.record import Record
from govern.voting.elections.queries.contests import get_contest
from govern.voting.secret_ballots.actions.casting import seal_ballot
from govern.voting.secret_ballots.actions.ceremony import give_share
from govern.voting.secret_ballots.actions.keys import derive_key, name_holders, set_passphrase
from govern.voting.secret_ballots.queries.boxes import salt_of
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.rules.ballots import read_fields

BALLOTS = {
    "M13": ("Elena Marsh", "Jonas Feld"),
    "M14": ("Elena Marsh", "Jonas Feld"),
    "M15": ("Elena Marsh", "Jonas Feld"),
    "M16": ("Elena Marsh", "Ruta Vale"),
    "M17": ("Elena Marsh", "Jonas Feld"),
    "M18": ("Ruta Vale",),
}
FIVE_WORDS = "five boats leave the quay"
"""Of the returning officer, for this vote alone."""
CALLED_OUT = "7 11 23 31 40"
"""Numbers called out in the hall when the vote opened: the lot follows from them."""


def plan(world: World, record: Record) -> None:
    """Add the election's events to the timeline: nominations, one hour in the assembly, the declaration."""
    line = world.timeline
    day = line.working(-240)
    line.add_on(-262, 10, lambda: prepare_election(record, "Two board seats of college II", CALLED_OUT))
    line.add(line.at(day, 11), lambda: _open(world, record))
    for minute, code in enumerate(BALLOTS, 5):
        line.add(line.at(day, 11, minute * 2), partial(_cast, world, record, code))
    line.add(line.at(day, 12, 5), lambda: _declare(world, record))


def _open(world: World, record: Record) -> None:
    line = world.timeline
    clerk = world.staff(RECORDS)
    vote = record.votes["election"]
    name_holders(clerk, vote, [clerk.user_id], needed=1)
    set_passphrase(clerk, vote, derive_key(FIVE_WORDS))
    open_vote(clerk, vote, closes_at=line.at(line.working(-240), 12))


def _cast(world: World, record: Record, code: str) -> None:
    vote_id = record.votes["election"].id
    sheet = get_contest(vote_id)
    numbers = {option["label"]: str(option["number"]) for option in sheet.frozen["options"]}
    content = read_fields(sheet.paper, {"mark": [numbers[name] for name in BALLOTS[code]]})
    seal_ballot(world.delegate(code), vote_id, content)


def _declare(world: World, record: Record) -> None:
    """The returning officer opens the ballots, then the result is declared."""
    clerk = world.staff(RECORDS)
    vote = record.votes["election"]
    salt = salt_of(clerk, vote.id)
    give_share(clerk, vote, derive_key(FIVE_WORDS, salt).private)
    record.decisions["election"] = declare(clerk, vote)
