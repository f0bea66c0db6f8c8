"""Undoing a letter that the secretariat entered by mistake. That can free a line, so it takes a second person."""

from collections.abc import Collection, Sequence

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.reviews import signals
from govern.reviews.actions.answers import apply_part, check_not_replaced, objects, restore_answer, weigh_parts
from govern.reviews.actions.clocks import move_last_day
from govern.reviews.actions.letters import drop_waiting_parts, log_letter
from govern.reviews.actions.outcomes import conclude, store_effects
from govern.reviews.actions.telling import end_pause, lock_up_to_date
from govern.reviews.mails.news import mail_undone
from govern.reviews.models import Letter, LetterPart
from govern.reviews.queries.letters import find_answer, get_letter, list_letters
from govern.reviews.queries.reviews import Correspondence, ReviewLine, get_correspondence, pauses_of
from govern.reviews.rules.clock import OPEN, ReviewState
from govern.reviews.rules.letters import HOLDING, LetterEffect, LetterKind
from govern.reviews.rules.record import LETTER_COUNTED, LETTER_UNDONE, UNDO_ASKED, UNDO_REFUSED
from govern.reviews.second_person import describe_entry
from govern.second_person import check_asked, check_second_person
from govern.services.cluster.queries import day_here, today_here
from govern.voting.votes.queries.votes import find_annulment


def ask_to_undo(actor: Actor, letter_id: int) -> None:
    """Ask a second person to agree that an entry was a mistake. Any part of it that still waits is withdrawn."""
    review, letter = _lock(letter_id)
    if letter.undo_asked_by_id is not None or not letter.undoable_parts or find_annulment(review.decision_id):
        raise RuleBrokenError(
            _("Either this entry cannot be undone or somebody has already asked for it to be undone.")
        )
    check_not_replaced(review, [line.review.subject_code for line in _list_answered_by(review, letter)])
    drop_waiting_parts(actor, letter)
    letter.undo_asked_by_id = actor.user_id
    letter.undo_asked_by = actor.signature
    log_letter(actor, UNDO_ASKED, letter)
    ask_second_person(describe_entry(letter, review.first))


def undo_letter(actor: Actor, letter_id: int) -> None:
    """Agree to the undoing: from now on each line stands as the other letters leave it. The entry stays in the list."""
    review, letter = _lock(letter_id)
    check_second_person(actor.user_id, letter.undo_asked_by_id)
    answered = _list_answered_by(review, letter)
    check_not_replaced(review, [line.review.subject_code for line in answered])
    tell_asker_of_agreement(actor, describe_entry(letter, review.first))
    store_effects(review.decision_id)

    parts = letter.undoable_parts
    changes_objection = any(part.effect in HOLDING or part.effect is LetterEffect.LIFTED for part in parts)
    for part in parts:
        part.effect = LetterEffect.UNDONE
    letter.undo_asked_by_id = None
    letter.undone_at = clock.now()
    letter.undone_by = actor.signature
    log_letter(actor, LETTER_UNDONE, letter)

    letters = list_letters(review.id)
    for line in answered:
        restore_answer(actor, line, find_answer(letters, line.id))
    blocks_anew = _count_overtaken_objections(actor, review, letters, {part.review_id for part in parts})
    for line in answered:
        _give_days_back(actor, line, letter)
    for line in review.lines_in(ReviewState.PAUSED):
        if letter.kind is LetterKind.ASKS and not _has_open_question(line, letters):
            end_pause(actor, line.review, clock.now())
    review = get_correspondence(review.id)
    store_effects(review.decision_id, at=clock.now())
    conclude(review)
    suspends = any(line.review.effective_at and line.state in OPEN for line in answered)
    tells_all = changes_objection or blocks_anew or suspends or letter.kind is LetterKind.OBJECTS
    mail_undone(actor, review, letter, tells_all=tells_all)
    if changes_objection or blocks_anew:
        signals.objections_changed.send(actor, review)


def keep_letter(actor: Actor, letter_id: int) -> None:
    """Refuse or withdraw the request to undo an entry."""
    review, letter = _lock(letter_id)
    check_asked(letter.undo_asked_by_id)
    tell_asker_of_refusal(actor, describe_entry(letter, review.first))
    drop_undo_request(actor, letter)
    conclude(review)


def drop_undo_request(actor: Actor, letter: Letter) -> None:
    letter.undo_asked_by_id = None
    letter.undo_asked_by = ""
    log_letter(actor, UNDO_REFUSED, letter)


def _lock(letter_id: int) -> tuple[Correspondence, Letter]:
    review = lock_up_to_date(get_letter(letter_id).review_id)
    return review, get_letter(letter_id)


def _list_answered_by(review: Correspondence, letter: Letter) -> list[ReviewLine]:
    """Return the lines that would lose their answer with this letter."""
    letters = list_letters(review.id)
    line_ids = {part.review_id for part in letter.undoable_parts}
    return [line for line in review.lines if line.id in line_ids and find_answer(letters, line.id) is letter]


def _count_overtaken_objections(
    actor: Actor, review: Correspondence, letters: Sequence[Letter], line_ids: Collection[int]
) -> bool:
    """Apply the objections to these lines that only the mistaken entry had outweighed; tell if there were any."""
    lines = {line.id: line for line in review.lines}
    any_counts = False
    for letter in letters:
        overtaken = [part for part in letter.parts if _was_outweighed(part, lines[part.review_id])]
        parts = [part for part in overtaken if objects(letter, part) and part.review_id in line_ids]
        weigh_parts(review, letter, parts)
        for part in parts:
            apply_part(actor, lines[part.review_id], letter, part)
        if any(part.effect is not LetterEffect.OVERTAKEN for part in parts):
            log_letter(actor, LETTER_COUNTED, letter)
            any_counts = True
    return any_counts


def _was_outweighed(part: LetterPart, line: ReviewLine) -> bool:
    # An objection to a line that waits again came too late only because the line looked agreed.
    return part.effect is LetterEffect.OVERTAKEN or (part.effect is LetterEffect.NOTED and line.state in OPEN)


def _has_open_question(line: ReviewLine, letters: Sequence[Letter]) -> bool:
    """Return whether a question that still counts has been asked since the line's days last resumed."""
    resumptions = [pause.answered_at for pause in pauses_of(line.id) if pause.answered_at]
    for letter in letters:
        pauses_line = any(part.review_id == line.id and part.effect is LetterEffect.PAUSED for part in letter.parts)
        if pauses_line and all(letter.at >= resumed_at for resumed_at in resumptions):
            return True
    return False


def _give_days_back(actor: Actor, line: ReviewLine, letter: Letter) -> None:
    """Do not count as silence the days on which a line looked answered."""
    entered_on = day_here(letter.at)
    if line.review.answer is None and line.last_day is not None and entered_on <= line.last_day:
        move_last_day(actor, line, line.last_day + (today_here() - entered_on))
