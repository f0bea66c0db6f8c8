"""What every change to a case shares: its lock, its entries, its states, the log and the mails."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import NamedTuple

from govern.conduct import mails
from govern.conduct.actions.notices import drop_notices
from govern.conduct.models import Case, CaseEntry, CaseFile
from govern.conduct.queries.cases import NO_HANDLER
from govern.conduct.queries.days import get_by_laws, last_day
from govern.conduct.queries.papers import KNOWING
from govern.conduct.queries.people import list_bench, list_readers
from govern.conduct.queries.position import position_of
from govern.conduct.queries.reports import is_under_appeal
from govern.conduct.queries.verification import fingerprint
from govern.conduct.rules.bench import BENCH
from govern.conduct.rules.news import ASKING_NOTHING, FOR_MEMBER, ROUTINE
from govern.conduct.rules.procedure import whose_turn
from govern.conduct.rules.terms import BENCHES, PARTIES, READERS, TO_RESPOND, Circle, Outcome, Side, Stance, State, Step
from govern.conduct.rules.withholding import BLACK
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.files.rules.uploads import CheckedUpload

MOST_FILES = 20
"""Of one side in one case."""


class Author(NamedTuple):
    """Whoever takes a step. A complainant with a private link has neither key nor name, and the clock has no side."""

    side: Side | None
    user_id: int = 0
    name: str = ""


CLOCK = Author(None)


@dataclass(frozen=True, slots=True)
class StepInProgress:
    """A step while it is taken: who takes it, in which case, and the entry that records it."""

    author: Author
    case: Case
    entry: CaseEntry
    doubts: list[str] = field(default_factory=list)
    """What its author must have checked for it to be taken."""


@contextmanager
def changing(case: Case, author: Author = CLOCK, *, is_new: bool = False) -> Iterator[None]:
    """Lock the case while the block changes it. Then log the change, and mail those whom its new entries concern.

    ``author`` is whoever makes the change, and gets no mail about it. A case that ``is_new`` needs no lock.
    """
    before = None
    if not is_new:
        db.session.flush()
        db.session.expire(case)
        db.session.refresh(case, with_for_update=True)
        before = {"hash": fingerprint(case)}
    asked_by = case.asked_by
    entries_before = len(case.entries)
    waited_before = frozenset(case.waits_for.split())

    yield

    db.session.flush()
    waited_for_now = note_turn(case)
    # People outside the case read the log, so it gets neither the author nor the content, only a salted hash.
    after = {"state": case.state, "hash": fingerprint(case)}
    record(SYSTEM, "case.changed", "case", case.number, before=before, after=after)

    new_entries = case.entries[entries_before:]
    if not new_entries:
        return
    # A side is also told when it has newly become its turn.
    news: dict[Side, list[Step]] = {side: [] for side in waited_for_now if side not in waited_before}
    for entry in new_entries:
        owed = {notice.side for notice in entry.notices if notice.is_untold}
        for side in _concerned(case, entry, waited_for_now) | owed:
            is_own_letter = entry.is_letter and side is entry.side and entry.step is not Step.COMPLAIN
            news.setdefault(side, []).append(Step.LETTER if is_own_letter else entry.step)
        # Whoever asked a second person hears the answer, even if the case no longer waits for the secretariat.
        if entry.step in {Step.APPROVE, Step.DECLINE} and author.user_id != asked_by:
            news.setdefault(Side.OFFICE, []).append(entry.step)
    # A complainant gets the receipt of the complaint, but no mail about their own later steps.
    if author.side is Side.COMPLAINANT and not is_new:
        news.pop(Side.COMPLAINANT, None)
    # The key of the last entry makes one mail for each reader and change.
    key = str(new_entries[-1].id)
    if case.token and any(entry.ended_link for entry in new_entries):
        news.pop(Side.COMPLAINANT, None)
        mails.send_link(case, key)
    for side, steps in sorted(news.items()):
        is_only_news = side in PARTIES and side in waited_before and ASKING_NOTHING.issuperset(steps)
        asked = () if is_only_news else waited_for_now
        mails.send_news(case, key, [side], asked, but=author.user_id, steps=steps)


def _concerned(case: Case, entry: CaseEntry, turn: frozenset[Side]) -> frozenset[Side]:
    """Return which readers of an entry get a mail about it.

    The parties do unless it is routine. Secretariat and panels do for messages and withdrawals, and on their turn.
    """
    readers = READERS[entry.circle]
    if entry.held:
        return KNOWING
    if entry.step is Step.SENT:
        return frozenset()
    if entry.step in FOR_MEMBER:
        readers -= {Side.COMPLAINANT}
    if entry.step in {Step.WRITE, Step.ARRANGE, Step.WITHDRAW, Step.PASS_ON, Step.ERASE}:
        # The first panel has done its work once the case is on appeal.
        return readers - {Side.PANEL} if case.state is State.APPEAL else readers
    # One email is enough for a panel, however many steps it took to appoint.
    if entry.step in {Step.SEAT, Step.STAND_IN}:
        bench = BENCHES[case.state]
        if len(list_bench(case, bench)) < BENCH:
            return frozenset()
        # They hear of it even if a party has to answer first.
        turn |= {bench}
    # The panel has the case no longer, and may be writing its ruling.
    if entry.step is Step.DROP_BACK:
        turn |= {Side.PANEL}
    # Whoever has yet to do the same has already been asked.
    if entry.step in {Step.CONFIRM, Step.SEEN} and not entry.text:
        return frozenset()
    if entry.step in ROUTINE:
        return readers & (turn - PARTIES)
    return readers & (PARTIES | turn)


def note_turn(case: Case) -> frozenset[Side]:
    """Work out whose turn it is, and store it on the case so that Home can find waiting cases in SQL."""
    turn = whose_turn(position_of(case))
    # If all of the secretariat have a conflict of interest, that is noted so that somebody else is found.
    without_handler = [NO_HANDLER] if Side.OFFICE in turn and not list_readers(case, Side.OFFICE) else []
    case.waits_for = " ".join([*sorted(turn), *without_handler])
    db.session.flush()
    return turn


def add_entry(case: Case, author: Author, step: Step, text: str = "", files: Sequence[CheckedUpload] = ()) -> CaseEntry:
    """Add the record of a step to the case's file, and return it. All sides read it, unless the caller narrows that.

    Refuse files beyond the number that one side may add. Their names are not kept, since they may tell who sent them.
    """
    if len(files) + sum(len(earlier.files) for earlier in case.entries if earlier.side is author.side) > MOST_FILES:
        raise InputError(_("Each side can add up to %(most)s files to a case. Send fewer files.", most=MOST_FILES))
    case_files = [
        CaseFile(media_type=upload.media_type, sha256=sha256_hex(upload.content), content=upload.content)
        for upload in files
    ]
    entry = CaseEntry(
        step=step, side=author.side, circle=Circle.ALL, on=today_here(), by=author.name, text=text, files=case_files
    )
    case.entries.append(entry)
    return entry


def enter_state(case: Case, state: State) -> None:
    """Move the case into a state with a new last day. Stances and drafts of the state before lapse."""
    # The report can be shown during the remedy, and a party that has read it need not say so again at the closing.
    if (case.state, state) != (State.REMEDY, State.CLOSED):
        case.member_says = case.complainant_says = None
    was_under_appeal = is_under_appeal(case)
    case.state = state
    if case.newest_report.is_public and is_under_appeal(case) != was_under_appeal:
        case.newest_report.revised_on = today_here()
    case.due_on = last_day(get_by_laws().days_for(state, case.source))
    case.outcome = case.closed_on = case.paused_on = None
    case.proved = False
    case.awaited = case.silent = ""
    # A member whose letter brings the case to the panel may still be owed the notice of other clauses.
    if state is not State.PANEL:
        drop_notices(case, TO_RESPOND)
    drop_draft(case)


def close_case(case: Case, outcome: Outcome) -> None:
    enter_state(case, State.CLOSED)
    case.outcome = outcome
    case.closed_on = today_here()
    if case.forgotten_on:
        # What was kept for the member's defence is no longer needed.
        empty_entries(entry for entry in case.entries if entry.is_complainants)


def empty_entries(entries: Iterable[CaseEntry]) -> None:
    """Delete the words and files of entries. That their steps were taken stays in the record."""
    for entry in entries:
        entry.text = BLACK if entry.text else ""
        entry.files = []
        entry.held = None


def wake_case(case: Case) -> None:
    """Give a last day to a closed case that waited for nobody, and now needs somebody again."""
    if case.state is State.CLOSED and not case.waits_for:
        case.due_on = last_day(get_by_laws().admit_days)


def drop_draft(case: Case) -> None:
    if case.draft is not None:
        case.rulings.remove(case.draft)
    forget_answers(case)


def forget_answers(case: Case) -> None:
    for sitter in case.sitters:
        sitter.agrees = None


def set_stance(case: Case, side: Side | None, stance: Stance | None) -> None:
    if side is Side.COMPLAINANT:
        case.complainant_says = stance
    else:
        case.member_says = stance
