"""The complainant's own data: another address, a new private link, and erasure on request."""

from collections.abc import Sequence
from secrets import token_hex, token_urlsafe

from govern.conduct import mails
from govern.conduct.actions.appeals import drop_appeal, make_final
from govern.conduct.actions.changes import Author, StepInProgress, close_case, empty_entries
from govern.conduct.actions.hearing import note_answer
from govern.conduct.actions.notices import drop_notices
from govern.conduct.actions.requests import forget_request
from govern.conduct.actions.screening import check_found
from govern.conduct.models import Case
from govern.conduct.queries.papers import KNOWING, as_passed_on
from govern.conduct.queries.position import position_of
from govern.conduct.rules.procedure import ABOUT_DATA
from govern.conduct.rules.terms import Circle, Occasion, Outcome, Side, Source, Stance, State, Step
from govern.conduct.rules.withholding import BLACK, black_out, list_genitives, list_name_parts
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here


def change_address(move: StepInProgress, *, email: str, postal_address: str = "") -> None:
    """Correct or add an address. With a new email address the link changes, as the old one may be with a stranger."""
    move.entry.circle = Circle.COMPLAINANT
    if postal_address:
        move.case.postal_address = postal_address
    if email:
        move.case.email = email
        renew_link(move)


def renew_link(move: StepInProgress) -> None:
    _end_link(move)
    move.entry.circle = Circle.COMPLAINANT
    move.case.token = token_urlsafe(24)


def _end_link(move: StepInProgress) -> None:
    move.entry.ended_link = sha256_hex((move.case.token or "").encode())
    move.case.token = None
    mails.delete_mails(move.case, ending=f":{mails.BY_LINK}")


def check_link_undisputed(case: Case, step: Step, side: Side) -> None:
    """Let nobody erase or move a case with a link that the secretariat wants to end, since a stranger may hold it."""
    if side is Side.COMPLAINANT and step in ABOUT_DATA and case.asked_step in {Step.ADDRESS, Step.NEW_LINK}:
        raise RuleBrokenError(
            _("The secretariat is replacing this link. Wait for the new link, or send the secretariat a message.")
        )


def check_removal(case: Case, *, words: Sequence[str], file_ids: Sequence[int]) -> None:
    if not words and not file_ids:
        raise InputError(_("Enter the words to remove, or tick a file."))
    check_found(case, words)


def remove(move: StepInProgress, *, words: Sequence[str], file_ids: Sequence[int]) -> None:
    """Delete words and files for good from what complainant and secretariat have sent."""
    case = move.case
    for entry in case.entries:
        if entry.side in KNOWING:
            entry.text = black_out(entry.text, words)
            entry.files = [file for file in entry.files if file.id not in file_ids]
    # The list of covered words must not keep them either.
    covered = [black_out(word, words) for word in case.covered_words]
    case.covered = "\n".join(word for word in covered if word != BLACK)
    # Without the old salt nobody can test guesses against the earlier hashes in the log.
    case.salt = token_hex(16)


def erase(move: StepInProgress) -> None:
    """Erase the complainant's data, and end their part in the case.

    Where the case goes on, what the member has read stays until it closes, without the name: it needs that to defend
    itself.
    """
    case = move.case
    _end_link(move)
    if case.asked_step in ABOUT_DATA:
        forget_request(case)
    _erase_papers(case)
    case.name = case.email = case.locale = ""
    case.covered = case.postal_address = None
    case.salt = token_hex(16)
    case.forgotten_on = today_here()
    drop_notices(case, set(Occasion), Side.COMPLAINANT)
    _leave_case(move)


def _erase_papers(case: Case) -> None:
    name_parts = list_name_parts(case.name, case.email)
    # No other endings: nobody checks these bars, and they stay for good.
    name_parts += list_genitives(name_parts)
    is_needed = case.told and case.state is not State.CLOSED
    for entry in case.entries:
        is_private = entry.circle in {Circle.COMPLAINANT, Circle.OFFICE}
        if is_private or entry.held or (entry.is_complainants and not is_needed):
            empty_entries([entry])
        # A withheld name is not blacked out in the member's own words, where that would confirm a guess.
        elif entry.side in KNOWING or case.name_shown:
            passed = as_passed_on(case, entry)
            entry.text = black_out(passed.text, name_parts, as_names=not entry.is_complainants)
            entry.files = list(passed.files)
    if case.name_shown:
        for ruling in case.rulings:
            for field in ("reasons", "remedy", "departure", "stop"):
                setattr(ruling, field, black_out(getattr(ruling, field), name_parts, as_names=True))


def _leave_case(move: StepInProgress) -> None:
    """Withdraw what the complainant had asked for, and wait for them no longer."""
    case = move.case
    at = position_of(case)
    if Side.COMPLAINANT in at.awaited:
        note_answer(case, Side.COMPLAINANT)
    if at.is_unruled and case.source is Source.PERSON:
        close_case(case, Outcome.WITHDRAWN)
    elif case.complainant_says is Stance.APPEALS:
        drop_appeal(StepInProgress(Author(Side.COMPLAINANT), case, move.entry))
    elif case.state is State.RULED and not at.without(Stance.ACCEPTS):
        make_final(case)
