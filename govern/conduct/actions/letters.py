"""Entering a party's letter. It becomes that party's own entry, and only its label names the secretariat."""

from collections.abc import Sequence
from datetime import date

from govern.conduct.actions.appeals import appeal, stop_suspension
from govern.conduct.actions.changes import Author, StepInProgress, add_entry, enter_state, forget_answers
from govern.conduct.actions.exclusion import plead
from govern.conduct.actions.hearing import note_answer
from govern.conduct.actions.notices import note_told
from govern.conduct.actions.parties import write
from govern.conduct.actions.screening import mark_as_letter
from govern.conduct.actions.undertakings import prove
from govern.conduct.models import Case, CaseEntry
from govern.conduct.queries.position import position_of
from govern.conduct.rules.letters import LetterKind, list_possible_letters
from govern.conduct.rules.terms import TO_RESPOND, Occasion, Reach, Side, State, Step, write_sides
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here
from govern.services.files.rules.uploads import CheckedUpload
from govern.services.notifications.rules.letters import check_date

_ANSWERS_TO = {LetterKind.RESPONSE: TO_RESPOND, LetterKind.APPEAL: {Occasion.APPEAL}}


def enter_letter(  # noqa: PLR0913 - the fields of its form
    secretary: Author,
    case: Case,
    text: str,
    files: Sequence[CheckedUpload],
    *,
    party: str,
    kind: LetterKind,
    dated_on: date,
) -> StepInProgress:
    """Add a letter as the step of its writer, and carry that out."""
    side = Side(party)
    step = list_possible_letters(position_of(case)).get((side, kind))
    if step is None:
        raise RuleBrokenError(_("The case has moved to another stage. Choose the type of letter again."))
    if not text:
        _check_scan_is_enough(case, side, kind, files)
    check_date(dated_on, earliest=_earliest_date(case, kind), today=today_here())

    writer = Author(side)
    entry = add_entry(case, writer, step, text, files)
    mark_as_letter(case, entry, secretary.name, dated_on)
    _note_known(case, entry, kind)
    move = StepInProgress(writer, case, entry)
    match kind:
        case LetterKind.RESPONSE:
            _respond(case, side, step)
        case LetterKind.APPEAL:
            _appeal(move)
        case LetterKind.PROOF:
            prove(move)
        case LetterKind.STATEMENT:
            plead(move)
        case LetterKind.MESSAGE | LetterKind.PRIVATE:
            write(move, private=kind is LetterKind.PRIVATE)
    return move


def _earliest_date(case: Case, kind: LetterKind) -> date:
    """Return the first day that a letter can be dated. The date of an appeal decides whether it is in time."""
    if kind is LetterKind.APPEAL and case.told_rulings:
        return case.told_rulings[-1].told_on or case.received_on
    return min(case.happened_on, case.received_on)


def _check_scan_is_enough(case: Case, side: Side, kind: LetterKind, files: Sequence[CheckedUpload]) -> None:
    if not files:
        raise InputError(_("Add a scan of the letter, or type what it says."))
    if kind is LetterKind.STATEMENT:
        raise InputError(_("Type out the statement. The assembly will receive only the text, not the scan."))
    if side is Side.COMPLAINANT and case.hides_scans and kind is not LetterKind.PRIVATE:
        raise InputError(_("Type out the text of the letter, because the member will not receive the scan."))


def _note_known(case: Case, letter: CaseEntry, kind: LetterKind) -> None:
    """Count a party as told, from today, of what its letter answers. Nobody then needs to write to it about that."""
    written_on = letter.dated_on or letter.on
    known = []
    for notice in case.list_untold(letter.side):
        if notice.occasion in _ANSWERS_TO.get(kind, ()) and notice.entry.on <= written_on:
            known.append(notice)
    note_told(case, known, Reach.OWN)


def _appeal(move: StepInProgress) -> None:
    """Record an appeal, with the last day that it had. One that was in the post by then is in time."""
    case = move.case
    letter = move.entry
    letter.day = case.appeal_by
    appeal(move)
    if letter.is_appeal_dated_in_time and letter.side is Side.MEMBER:
        stop_suspension(case, letter)


def _respond(case: Case, side: Side, step: Step) -> None:
    """Count a response. The party keeps the days that it still has, so a wrong entry cannot shut it out."""
    at = position_of(case)
    if step is not Step.REPLY:
        case.answered = True
    if case.state is State.TALKS:
        return
    is_awaited = case.state is State.ANSWER or side in at.awaited
    keeps_days = is_awaited and not at.is_late
    if case.state is State.ANSWER:
        paused_on = case.paused_on
        enter_state(case, State.PANEL)
        case.paused_on = paused_on
        if keeps_days:
            case.awaited = write_sides([side])
            case.due_on = at.due_on
    elif keeps_days:
        forget_answers(case)
    else:
        note_answer(case, side)
