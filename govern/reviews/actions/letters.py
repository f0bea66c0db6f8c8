"""Adding a letter to a review, and the second person's check of one that the secretariat entered."""

from collections.abc import Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.requests import ask_second_person, tell_asker_of_agreement, tell_asker_of_refusal
from govern.people.interests.queries import check_confirmed
from govern.reviews import signals
from govern.reviews.actions.answers import apply_part, comes_in_time, objects, pause_days, weigh_parts
from govern.reviews.actions.outcomes import conclude, store_effects
from govern.reviews.actions.telling import lock_up_to_date, resume_days
from govern.reviews.mails.news import mail_letter
from govern.reviews.mails.notices import send_reply
from govern.reviews.models import Letter, LetterPart
from govern.reviews.queries.exports import export_letters
from govern.reviews.queries.letters import find_answer, get_letter, list_letters, list_reservations
from govern.reviews.queries.liaisons import lines_open_to, list_liaisons
from govern.reviews.queries.reviews import Correspondence, ReviewLine, get_correspondence, pauses_of
from govern.reviews.rules.access import may_add_letter, may_manage_reviews
from govern.reviews.rules.clock import FREE, OPEN, ReviewState
from govern.reviews.rules.letters import (
    ANSWERS,
    COUNTED,
    HOLDING,
    LETTER_PLACE,
    LetterDraft,
    LetterEffect,
    LetterKind,
    check_words,
    refuse_conflict,
)
from govern.reviews.rules.record import LETTER_ADDED, LETTER_CONFIRMED, LETTER_REFUSED
from govern.reviews.second_person import describe_entry
from govern.second_person import NOTHING_WAITS, check_second_person
from govern.services.attachments.actions import Upload, add_to_new
from govern.services.attachments.queries import find_place
from govern.services.audit.actions import record
from govern.services.cluster.queries import day_here, today_here
from govern.services.notifications.rules.letters import check_date
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import find_annulment


def add_letter(
    actor: Actor, review_id: int, draft: LetterDraft, files: Sequence[Upload] = (), *, seen: int | None = None
) -> Letter:
    """Add a liaison's letter, the secretariat's reply, or a department's letter that the secretariat enters.

    ``seen``: how many letters its writer's page showed, so that nobody lifts an objection that they never read.
    """
    review = lock_up_to_date(review_id)
    _check_letter(actor, review, draft)
    if seen is not None and seen != len(list_letters(review.id)):
        raise RuleBrokenError(_("A letter has been added since you opened this page. Read it, then try again."))
    if not may_manage_reviews(actor):
        review = _note_reply_read(actor, review)
    lines = _list_lines(actor, review, draft)
    store_effects(review.decision_id)
    letter = _store_letter(actor, review, draft, files)

    if draft.kind is LetterKind.REPLIES:
        _reply(letter, lines)
    elif draft.kind is LetterKind.ASKS:
        _ask(actor, letter, lines)
    else:
        _answer(actor, review, letter, lines, draft)
    log_letter(actor, LETTER_ADDED, letter)

    review = get_correspondence(review_id)
    if draft.kind is LetterKind.REPLIES:
        send_reply(review, letter)
        return letter
    _announce(actor, review, letter, list(letter.parts))
    if letter.waits:
        ask_second_person(describe_entry(letter, review.first))
    return letter


def _check_letter(actor: Actor, review: Correspondence, draft: LetterDraft) -> None:
    if not may_add_letter(actor, review):
        raise NotAllowedError(_("This review belongs to another department. You can read it, but not respond to it."))
    if draft.kind is LetterKind.REPLIES and not may_manage_reviews(actor):
        raise NotAllowedError(_("Only the secretariat can answer questions from departments."))
    if find_annulment(review.decision_id) or review.lines_in(ReviewState.WITHDRAWN):
        raise RuleBrokenError(_("The decision has been annulled. There is nothing left to respond to."))
    check_words(draft)
    if _is_entered(actor, draft):
        decided_at = db.session.get_one(Decision, review.decision_id).decided_at
        check_date(draft.dated_on, earliest=day_here(decided_at), today=today_here())
    elif draft.kind in ANSWERS:
        check_confirmed(actor)


def _is_entered(actor: Actor, draft: LetterDraft) -> bool:
    return may_manage_reviews(actor) and draft.kind is not LetterKind.REPLIES


def _note_reply_read(actor: Actor, review: Correspondence) -> Correspondence:
    """Let the days run again for a liaison who writes below a reply whose email has not left."""
    own = lines_open_to(actor, review, list_liaisons(review))
    for line in review.open_lines:
        if line.reply_id is not None and line.id in own:
            resume_days(actor, line, clock.now(), told_to=actor.name)
    return get_correspondence(review.id)


def _list_lines(actor: Actor, review: Correspondence, draft: LetterDraft) -> list[ReviewLine]:
    """Return the lines that the letter can speak of. Refuse a tick on one in which its writer has an interest."""
    liaisons = list_liaisons(review)
    own = lines_open_to(actor, review, liaisons)
    for line in review.lines:
        if not own or (line.id in draft.line_ids and line.id not in own):
            others = [liaison.user.name for liaison in liaisons if line.id in liaison.line_ids]
            raise refuse_conflict(line.review.subject_code, others)
    wanted = draft.line_ids if draft.leaves_others else own
    return [line for line in review.lines if line.id in wanted]


def _store_letter(actor: Actor, review: Correspondence, draft: LetterDraft, files: Sequence[Upload]) -> Letter:
    letter = Letter(
        review_id=review.id,
        kind=draft.kind,
        text=draft.text.strip(),
        ground=draft.ground if draft.kind is LetterKind.OBJECTS else None,
        reference=draft.reference.strip(),
        dated_on=draft.dated_on if _is_entered(actor, draft) else None,
        at=clock.now(),
        by=actor.signature,
        by_id=actor.user_id,
        parts=[],
    )
    db.session.add(letter)
    db.session.flush()
    if files:
        add_to_new(actor, find_place(LETTER_PLACE, letter.id), files)
    return letter


def _reply(letter: Letter, lines: Sequence[ReviewLine]) -> None:
    for line in lines:
        if line.state is ReviewState.PAUSED:
            pauses_of(line.id)[-1].reply_id = letter.id
        letter.parts.append(LetterPart(review_id=line.id, named=True, effect=LetterEffect.NOTED))


def _ask(actor: Actor, letter: Letter, lines: Sequence[ReviewLine]) -> None:
    for line in lines:
        effect = LetterEffect.NOTED
        if line.state in OPEN:
            pause_days(actor, line, letter)
            effect = LetterEffect.PAUSED
        letter.parts.append(LetterPart(review_id=line.id, named=True, effect=effect))


def _answer(
    actor: Actor, review: Correspondence, letter: Letter, lines: Sequence[ReviewLine], draft: LetterDraft
) -> None:
    reserved = {reservation.line.id for reservation in list_reservations([review.first.number])}
    named = _choose_named(lines, draft, reserved)
    # The right letter is entered while the undoing of the wrong one still waits for its second person.
    to_be_undone = _list_to_be_undone(review) - named if letter.is_entered else set()
    parts = []
    for line in lines:
        if line.id in named | to_be_undone or (line.review.answer is None and comes_in_time(line, letter, ())):
            parts.append(LetterPart(review_id=line.id, named=line.id in named))
    weigh_parts(review, letter, parts)
    by_id = {line.id: line for line in lines}
    for part in parts:
        line = by_id[part.review_id]
        is_held = line.state not in FREE or (part.named and line.id in reserved)
        frees = is_held and part.effect in COUNTED and not objects(letter, part)
        if letter.is_entered and (frees or line.id in to_be_undone):
            part.effect = LetterEffect.WAITS
        letter.parts.append(part)
        apply_part(actor, line, letter, part)


def _list_to_be_undone(review: Correspondence) -> set[int]:
    """Return the ids of the lines whose answer the secretariat has asked to undo."""
    letters = list_letters(review.id)
    answers = {line.id: find_answer(letters, line.id) for line in review.lines}
    return {line_id for line_id, answer in answers.items() if answer and answer.undo_asked_by_id is not None}


def _choose_named(lines: Sequence[ReviewLine], draft: LetterDraft, reserved: set[int]) -> set[int]:
    """Return the ids of the lines that an answer is about. Ticks are needed only where they change the result."""
    every = {line.id for line in lines}
    if len(lines) == 1 or (draft.kind is LetterKind.AGREES and not every & reserved):
        return every
    ticked = every & set(draft.line_ids)
    if not ticked:
        raise InputError(_("Tick the lines that the letter is about."))
    return ticked


def confirm_letter(actor: Actor, letter_id: int) -> None:
    """Let what an entered letter frees count from now. The caller has checked who may be the second person."""
    review, letter, parts = _lock_waiting(letter_id)
    check_second_person(actor.user_id, letter.by_id)
    if _list_to_be_undone(review) & {part.review_id for part in parts}:
        raise RuleBrokenError(_("First respond to the request to undo an earlier entry in this review."))
    store_effects(review.decision_id)
    weigh_parts(review, letter, parts)
    lines = {line.id: line for line in review.lines}
    for part in parts:
        apply_part(actor, lines[part.review_id], letter, part)
    _note_check(actor, LETTER_CONFIRMED, letter)
    tell_asker_of_agreement(actor, describe_entry(letter, review.first))
    _announce(actor, review, letter, parts)


def refuse_letter(actor: Actor, letter_id: int) -> None:
    """Refuse or withdraw the part of an entered letter that waits. The letter stays in the list."""
    review, letter, _parts = _lock_waiting(letter_id)
    drop_waiting_parts(actor, letter)
    tell_asker_of_refusal(actor, describe_entry(letter, review.first))
    conclude(review)


def drop_waiting_parts(actor: Actor, letter: Letter) -> None:
    waiting = [part for part in letter.parts if part.effect is LetterEffect.WAITS]
    for part in waiting:
        part.effect = LetterEffect.REFUSED
    if waiting:
        _note_check(actor, LETTER_REFUSED, letter)


def _lock_waiting(letter_id: int) -> tuple[Correspondence, Letter, list[LetterPart]]:
    review = lock_up_to_date(get_letter(letter_id).review_id)
    letter = get_letter(letter_id)
    parts = [part for part in letter.parts if part.effect is LetterEffect.WAITS]
    if not parts:
        raise RuleBrokenError(NOTHING_WAITS)
    return review, letter, parts


def _note_check(actor: Actor, action: str, letter: Letter) -> None:
    letter.checked_at = clock.now()
    letter.checked_by = actor.signature
    log_letter(actor, action, letter)


def log_letter(actor: Actor, action: str, letter: Letter) -> None:
    db.session.flush()
    [after] = export_letters([letter])
    record(actor, action, "review", letter.review_id, after=after)


def _announce(actor: Actor, review: Correspondence, letter: Letter, parts: Sequence[LetterPart]) -> None:
    conclude(review)
    mail_letter(actor, review, letter, parts)
    if any(part.effect in HOLDING or part.effect is LetterEffect.LIFTED for part in parts):
        signals.objections_changed.send(actor, review)
