"""What every change of a case does: lock it, note the entry, count the days, tell the sides, and log its hash."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from govern.conduct import mails
from govern.conduct.models import Case, CaseEntry, CaseFile
from govern.conduct.queries.cases import UNKEPT, get_by_laws, position_of
from govern.conduct.queries.people import list_readers
from govern.conduct.queries.proof import fingerprint
from govern.conduct.rules.procedure import (
    PARTIES,
    READERS,
    Circle,
    Outcome,
    Side,
    Stance,
    State,
    Step,
    deadline,
    whose_turn,
)
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import list_holidays, today_here
from govern.services.files.rules import Checked

MOST_FILES = 20
"""Of one side in one case."""


class Hand(NamedTuple):
    """Who takes a step. A complainant with a private link has neither key nor name."""

    side: Side | None
    user_id: int = 0
    name: str = ""


CLOCK = Hand(None)


@dataclass(frozen=True, slots=True)
class Doing:
    """A step while it is taken."""

    hand: Hand
    case: Case
    entry: CaseEntry


@contextmanager
def changing(case: Case, hand: Hand = CLOCK, *, is_new: bool = False) -> Iterator[None]:
    """Hold the case while it changes; then log it, without an actor, and write to whom the new entries concern."""
    if not is_new:
        db.session.flush()
        db.session.expire(case)
        db.session.refresh(case, with_for_update=True)
    before, known = None if is_new else {"hash": fingerprint(case)}, len(case.entries)
    waited = frozenset(case.waits_for.split())
    yield
    db.session.flush()
    turn = note_turn(case)
    after = {"state": case.state, "hash": fingerprint(case)}
    record(SYSTEM, "case.changed", "case", case.number, before=before, after=after)
    if news := case.entries[known:]:
        sides = {side for side in turn if side not in waited}.union(*(_concerned(each, turn) for each in news))
        if hand.side is Side.COMPLAINANT and not is_new:
            sides.discard(Side.COMPLAINANT)
        mails.tell(case, str(news[-1].id), sides, turn, but=hand.user_id)


def _concerned(entry: CaseEntry, turn: frozenset[Side]) -> frozenset[Side]:
    """Parties hear of every entry that they read; office and benches of messages, and of what needs them."""
    readers = READERS[entry.circle]
    return readers if entry.step in {Step.WRITE, Step.WITHDRAW} else readers & (PARTIES | turn)


def note_turn(case: Case) -> frozenset[Side]:
    """Keep whose turn it is, for Home."""
    turn = whose_turn(position_of(case))
    unkept = [UNKEPT] if Side.OFFICE in turn and not list_readers(case, Side.OFFICE) else []
    case.waits_for = " ".join([*sorted(turn), *unkept])
    db.session.flush()
    return turn


def add_entry(case: Case, hand: Hand, step: Step, text: str = "", files: Sequence[Checked] = ()) -> CaseEntry:
    if len(files) + sum(len(each.files) for each in case.entries if each.side is hand.side) > MOST_FILES:
        raise InputError(_("Each side can add at most %(most)s files to a case. Send fewer.", most=MOST_FILES))
    kept = [CaseFile(media_type=one.media_type, sha256=sha256_hex(one.content), content=one.content) for one in files]
    entry = CaseEntry(
        step=step, side=hand.side, circle=Circle.ALL, on=today_here(), by=hand.name, text=text, files=kept
    )
    case.entries.append(entry)
    return entry


def last_day(days: int, start: date | None = None) -> date:
    """So many days after ``start``, or after today."""
    start = start or today_here()
    return deadline(start, days, list_holidays(start.year, start.year + 2))


def enter(case: Case, state: State) -> None:
    """Begin a state with its own days; what was said or drafted in the one before counts no longer."""
    if (case.state, state) != (State.REMEDY, State.CLOSED):  # who has seen the report has seen it
        case.member_says = case.complainant_says = None
    case.state, case.due_on = state, last_day(get_by_laws().days_for(state, case.source))
    case.outcome = case.closed_on = case.paused_on = None
    case.proved = False
    drop_draft(case)


def close(case: Case, outcome: Outcome) -> None:
    enter(case, State.CLOSED)
    case.outcome, case.closed_on = outcome, today_here()


def drop_draft(case: Case) -> None:
    if case.draft is not None:
        case.rulings.remove(case.draft)
    forget_answers(case)


def forget_answers(case: Case) -> None:
    for sitter in case.sitters:
        sitter.agrees = None


def say(case: Case, side: Side | None, stance: Stance | None) -> None:
    if side is Side.COMPLAINANT:
        case.complainant_says = stance
    else:
        case.member_says = stance
