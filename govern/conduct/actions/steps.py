"""Taking a step in a case."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from govern.conduct.actions.appeals import accept, appeal, drop_appeal, go_on
from govern.conduct.actions.bench import replace, seat, stand_in, step_down
from govern.conduct.actions.changes import Author, StepInProgress, add_entry, changing, close_case
from govern.conduct.actions.complaints import admit, change_clauses, correct, refuse
from govern.conduct.actions.deadlines import extend, pause, resume
from govern.conduct.actions.exclusion import exclude, plead, propose_exclusion
from govern.conduct.actions.hearing import reply
from govern.conduct.actions.last_word import check_submission, follow_days, follow_step, have_last_word, waive_last_word
from govern.conduct.actions.letters import enter_letter
from govern.conduct.actions.parties import answer, disagree, end, reopen, settle, show_name, take_over, write
from govern.conduct.actions.personal_data import (
    change_address,
    check_link_undisputed,
    check_removal,
    erase,
    remove,
    renew_link,
)
from govern.conduct.actions.register import follow_register, link_cases
from govern.conduct.actions.reports import keep_back, note_seen, publish, restore, write_report
from govern.conduct.actions.requests import answer_request, store_request
from govern.conduct.actions.rulings import confirm, draft
from govern.conduct.actions.screening import check_withheld, cover, hold, pass_on
from govern.conduct.actions.telling import follow_mails, note_letter_sent, note_reached
from govern.conduct.actions.undertakings import confirm_kept, drop_round, prove, return_proof, send_back
from govern.conduct.actions.undoing import undo_letter
from govern.conduct.models import Case, Sitter
from govern.conduct.queries.papers import as_passed_on, list_name_warnings
from govern.conduct.queries.position import position_of
from govern.conduct.rules.procedure import Position, check_step, needs_second_person
from govern.conduct.rules.terms import PARTIES, READERS, Outcome, Reach, Side, Step
from govern.conduct.rules.withholding import DoubtError
from govern.extensions import db
from govern.kernel.errors import NotAllowedError
from govern.second_person import check_second_person
from govern.services.files.rules.uploads import CheckedUpload


def approve(move: StepInProgress, *, seen: int) -> None:
    """Take the step that somebody else of the secretariat has asked for."""
    case = move.case
    check_second_person(move.author.user_id, case.asked_by)
    step, given = answer_request(move, seen=seen)
    check_step(position_of(case), step, Side.OFFICE)
    entry = add_entry(case, Author(Side.OFFICE), step)
    EFFECTS[step](StepInProgress(move.author, case, entry), **given)


EFFECTS: Mapping[Step, Callable[..., object]] = {
    Step.ADMIT: admit,
    Step.REFUSE: refuse,
    Step.CORRECT: correct,
    Step.WRITE: write,
    Step.NAME: show_name,
    Step.SETTLE: settle,
    Step.DISAGREE: disagree,
    Step.ANSWER: answer,
    Step.WITHDRAW: lambda move: close_case(move.case, Outcome.WITHDRAWN),
    Step.REOPEN: reopen,
    Step.END: end,
    Step.EXTEND: extend,
    Step.PAUSE: pause,
    Step.RESUME: resume,
    Step.SEAT: seat,
    Step.STAND_IN: stand_in,
    Step.REPLACE: replace,
    Step.STEP_DOWN: step_down,
    Step.DRAFT: draft,
    Step.CONFIRM: confirm,
    Step.GO_ON: go_on,
    Step.ACCEPT: accept,
    Step.APPEAL: appeal,
    Step.SENT: note_letter_sent,
    Step.UNDO_LETTER: undo_letter,
    Step.DROP_APPEAL: drop_appeal,
    Step.PROVE: prove,
    Step.KEPT: confirm_kept,
    Step.NOT_KEPT: return_proof,
    Step.BACK: send_back,
    Step.DROP_BACK: drop_round,
    Step.REPORT: write_report,
    Step.SEEN: note_seen,
    Step.PUBLISH: publish,
    Step.KEEP_BACK: keep_back,
    Step.RESTORE: restore,
    Step.PLEAD: plead,
    Step.PROPOSE: propose_exclusion,
    Step.EXCLUDE: exclude,
    Step.REPLY: reply,
    Step.LAST_WORD: have_last_word,
    Step.WAIVE: waive_last_word,
    # Their entries are all that these two need.
    Step.CLOSE_SUBMISSIONS: lambda _move: None,
    Step.OPEN_SUBMISSIONS: lambda _move: None,
    Step.PASS_ON: pass_on,
    Step.COVER: cover,
    Step.REMOVE: remove,
    Step.ADDRESS: change_address,
    Step.NEW_LINK: renew_link,
    Step.ERASE: erase,
    Step.APPROVE: approve,
    Step.DECLINE: answer_request,
    Step.CLAUSES: change_clauses,
    Step.LINK: link_cases,
    Step.TAKE_OVER: take_over,
}


def take(
    author: Author, case: Case, step: Step, text: str = "", files: Sequence[CheckedUpload] = (), **given: Any
) -> None:
    """Take a step in a case, such as admitting or appealing it: record it with its text and files, and carry it out.

    ``given`` are the further fields of that step's form. Raise RuleBrokenError if this side cannot take the step now.
    Raise DoubtError if it may show who somebody is, unless the field ``checked`` says that it does not.
    """
    # An author without a side is the system itself, which takes no steps.
    if author.side is None:
        raise NotAllowedError
    checked = given.pop("checked", False)
    follow_mails(case)
    # A merger or the end of a term may have come with this day, before the daily job has run.
    follow_register(case)
    # A response or more time that comes just after the member's days still counts.
    if step not in {Step.LAST_WORD, Step.WAIVE, Step.EXTEND}:
        follow_days(case)
    with changing(case, author):
        _note_present(case, author.side)
        at = position_of(case)
        check_step(at, step, author.side)
        # Whoever of the secretariat works on a case is noted, so that they can never sit on its panel.
        if author.side is Side.OFFICE and all(sitter.user_id != author.user_id for sitter in case.sitters):
            case.sitters.append(Sitter(user_id=author.user_id, side=Side.OFFICE))
        check_link_undisputed(case, step, author.side)
        if step is Step.REMOVE:
            check_removal(case, **given)
        if step is Step.LETTER:
            move = enter_letter(author, case, text, files, **given)
        else:
            move = StepInProgress(author, case, add_entry(case, author, step, text, files))
            _carry_out(move, at, given)
        check_submission(at, move.entry)
        _protect_complainant(move)
        follow_step(case, at)
        # The step may have given its own author new days.
        _note_present(case, author.side)
        if move.doubts and not checked:
            raise DoubtError(move.doubts)
    # The step may have linked the case, or put it before a bench that was appointed long ago.
    follow_register(case)


def _note_present(case: Case, side: Side) -> None:
    """Count a party that takes a step as told, because it has the whole case before it."""
    if side in PARTIES:
        note_reached(case, case.list_untold(side), Reach.OWN)


def _carry_out(move: StepInProgress, at: Position, given: Mapping[str, Any]) -> None:
    """Let a step take effect, or store it as a request if it needs a second person."""
    step = move.entry.step
    if move.author.side and needs_second_person(at, step, move.author.side):
        move.entry.step = Step.REQUEST
        store_request(move, step, given)
    else:
        EFFECTS[step](move, **given)


def _protect_complainant(move: StepInProgress) -> None:
    """Hold a new entry of the complainant, and check one of the secretariat, before the member reads it.

    Other sides are not checked, because to them a warning would confirm a guess.
    """
    entry = move.entry
    if entry.is_complainants:
        hold(move.case, entry)
    elif entry.side is Side.OFFICE and Side.MEMBER in READERS[entry.circle]:
        db.session.flush()  # a warning names a file by its key
        check_withheld(move, [as_passed_on(move.case, entry)])
    elif entry.is_letter:
        # Only the secretariat sees this warning. It may have taken the complainant's letter for the member's.
        db.session.flush()
        move.doubts.extend(list_name_warnings(move.case, [as_passed_on(move.case, entry)]))
