"""What a letter does to the lines of its review. The caller has locked them and checked the letter."""

from collections.abc import Sequence
from datetime import time, timedelta

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.reviews.models import LateReaction, Letter, LetterPart, ReviewPause
from govern.reviews.queries.letters import day_of, find_answer, list_letters, order_of
from govern.reviews.queries.objections import list_replaced
from govern.reviews.queries.reviews import Correspondence, ReviewLine, pauses_of
from govern.reviews.rules.clock import Answer, is_in_time
from govern.reviews.rules.letters import (
    ANSWERS,
    COUNTED,
    DECIDING,
    REPLY_DAYS,
    LetterEffect,
    LetterKind,
    effect_of_agreement,
    effect_of_objection,
)
from govern.reviews.rules.record import ANSWERED, PAUSED, REACTED_LATE, UNANSWERED
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here


def weigh_parts(review: Correspondence, letter: Letter, parts: Sequence[LetterPart]) -> None:
    """Set what these parts of an answer would do now. Refuse to lift an objection whose subject was replaced."""
    lines = {line.id: line for line in review.lines}
    letters = list_letters(review.id)
    overtaken = _list_answered_later(letter, letters)
    for part in parts:
        line = lines[part.review_id]
        in_time = comes_in_time(line, letter, letters)
        if line.id in overtaken or (not part.named and line.review.answer is not None):
            part.effect = LetterEffect.OVERTAKEN
        elif objects(letter, part):
            part.effect = effect_of_objection(is_in_time=in_time, has_taken_effect=line.review.effective_at is not None)
        else:
            part.effect = effect_of_agreement(line.state, is_in_time=in_time)
    lifted = [lines[part.review_id].review.subject_code for part in parts if part.effect is LetterEffect.LIFTED]
    check_not_replaced(review, lifted)


def check_not_replaced(review: Correspondence, codes: Sequence[str]) -> None:
    """Refuse to free a blocked subject that was decided again, because both versions would then apply."""
    replaced = list_replaced(review) if codes else {}
    for code in codes:
        if code in replaced:
            raise RuleBrokenError(
                _(
                    "The objection to %(code)s cannot be lifted, because decision %(number)s has replaced that part.",
                    code=code,
                    number=replaced[code],
                )
            )


def comes_in_time(line: ReviewLine, letter: Letter, letters: Sequence[Letter]) -> bool:
    """Go by the dates on the letters, because one may be entered or confirmed weeks later."""
    answer = find_answer(letters, line.id)
    agreed_on = day_of(answer) if answer else None
    return is_in_time(line.review, line.state, day_of(letter), agreed_on, get_cluster().zone)


def objects(letter: Letter, part: LetterPart) -> bool:
    return letter.kind is LetterKind.OBJECTS and part.named


def _list_answered_later(letter: Letter, letters: Sequence[Letter]) -> set[int]:
    """Return the ids of the lines on which a later letter has had the last word."""
    line_ids = set()
    for other in letters:
        if other.kind not in ANSWERS or order_of(other) <= order_of(letter):
            continue
        for part in other.parts:
            # Repeating an objection too late takes nothing from the one that was in time.
            is_late_objection = objects(other, part) and part.effect is LetterEffect.NOTED
            if part.named and part.effect in COUNTED and not is_late_objection:
                line_ids.add(part.review_id)
    return line_ids


def apply_part(actor: Actor, line: ReviewLine, letter: Letter, part: LetterPart) -> None:
    """Write a weighed part onto its line."""
    if part.effect in DECIDING:
        _store_answer(actor, line, letter, part)
    elif part.effect is LetterEffect.NOTED and part.named:
        answer = Answer.OBJECTED if objects(letter, part) else Answer.NO_OBJECTION
        after = {"answer": answer, "ground": letter.ground, "remark": letter.text, "at": clock.now(), "by": _by(letter)}
        db.session.add(LateReaction(review_id=line.id, **after))
        record(actor, REACTED_LATE, "review", line.id, after=after)
    db.session.flush()


def restore_answer(actor: Actor, line: ReviewLine, earlier: Letter | None) -> None:
    """Put a line back to what an earlier letter made of it, or to having no answer."""
    row = line.review
    if earlier is None:
        after = {"answer": None, **UNANSWERED}
        record(actor, ANSWERED, "review", row.id, before={"state": line.state}, after=after)
        for name, value in after.items():
            setattr(row, name, value)
    else:
        [part] = [part for part in earlier.parts if part.review_id == line.id]
        _store_answer(actor, line, earlier, part)


def _store_answer(actor: Actor, line: ReviewLine, letter: Letter, part: LetterPart) -> None:
    row = line.review
    before = {"state": line.state}
    row.answered_by = _by(letter)
    row.answered_at = clock.now()
    if objects(letter, part):
        row.answer = Answer.OBJECTED
        row.ground = letter.ground
        row.remedy = letter.text
        row.remark = ""
    else:
        row.answer = Answer.NO_OBJECTION
        row.ground = None
        row.remedy = ""
        row.remark = letter.text if part.named else ""
    after = {
        name: getattr(row, name) for name in ("answer", "ground", "remark", "remedy", "answered_at", "answered_by")
    }
    record(actor, ANSWERED, "review", row.id, before=before, after=after)


def _by(letter: Letter) -> str:
    if letter.is_entered:
        return in_cluster_language(_("Letter entered by %(name)s", name=letter.by))
    return letter.by


def pause_days(actor: Actor, line: ReviewLine, letter: Letter) -> None:
    """Stop the clock of a waiting line until the department has a reply to this question."""
    pauses = pauses_of(line.id)
    if line.paused:
        # A reply that is on its way does not answer this question.
        pauses[-1].reply_id = None
        return
    asked_at = letter.at
    if letter.dated_on is not None:
        # The days in the post are not the department's, but no day is paused twice.
        written_at = clock.at_local(letter.dated_on, time.min, get_cluster().zone)
        asked_at = max([written_at, *(pause.answered_at for pause in pauses if pause.answered_at)])
    after = {"question": letter.text, "asked_at": asked_at, "asked_by": _by(letter)}
    db.session.add(ReviewPause(review_id=line.id, due_on=today_here() + timedelta(days=REPLY_DAYS), **after))
    line.review.reminded_at = letter.at
    db.session.flush()
    record(actor, PAUSED, "review", line.id, after=after)
