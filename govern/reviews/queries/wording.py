"""Reviews and letters in words, the same for pages, emails, certificates and sheets."""

from collections.abc import Iterable, Sequence
from datetime import date

from govern.kernel.messages import gettext as _
from govern.reviews.models import Letter, LetterPart, Review
from govern.reviews.queries.letters import Reservation, day_of, list_letters, list_reservations, order_of
from govern.reviews.queries.reviews import Correspondence, ReviewLine
from govern.reviews.rules.clock import FREE, Ground, ReviewState
from govern.reviews.rules.letters import ANSWERS, LetterEffect, LetterKind
from govern.services.cluster.queries import day_here, today_here

STATES = {
    ReviewState.NO_OBJECTION: _("No objection"),
    ReviewState.DEEMED: _("No response by the deadline"),
    ReviewState.OBJECTED: _("Objection raised"),
    ReviewState.UNTOLD: _("Not notified yet"),
    ReviewState.RUNNING: _("In progress"),
    ReviewState.PAUSED: _("Paused"),
    ReviewState.WITHDRAWN: _("Withdrawn"),
}
ANSWER_WAITS = _("Answer awaiting confirmation")
KINDS = {
    LetterKind.AGREES: _("No objection"),
    LetterKind.CONDITIONS: _("No objection, with conditions"),
    LetterKind.OBJECTS: _("Objection"),
    LetterKind.ASKS: _("Question from the department"),
    LetterKind.REPLIES: _("Reply from the secretariat"),
}
GROUNDS = {
    Ground.PUBLIC_MONEY: _("Eligibility for public funding"),
    Ground.LICENCE_LAW: _("Licensing law"),
    Ground.COMPETITION_LAW: _("Competition law"),
    Ground.EQUAL_ACCESS: _("Equal access"),
    Ground.PROCEDURE: _("Procedure"),
}
EFFECTS = {
    LetterEffect.BLOCKED: _("Blocked by the objection"),
    LetterEffect.SUSPENDED: _("Suspended by the objection"),
    LetterEffect.LIFTED: _("Objection lifted"),
    LetterEffect.PAUSED: _("Deadline paused"),
    LetterEffect.OVERTAKEN: _("Superseded by a later letter"),
    LetterEffect.WAITS: _("Will count as the department's agreement once a second person confirms the entry"),
    LetterEffect.REFUSED: _("Not confirmed, so it does not count"),
    LetterEffect.UNDONE: _("Entered by mistake, so it does not count"),
}


def name_state(line: ReviewLine) -> str:
    return ANSWER_WAITS if line.only_seems_silent else STATES[line.state]


def name_effect(kind: LetterKind, effect: LetterEffect) -> str:
    if effect in EFFECTS:
        return EFFECTS[effect]
    if kind is LetterKind.OBJECTS:
        return _("Objection made after the deadline, so it does not block the decision")
    return KINDS[kind]


def name_reservation(reservation: Reservation) -> str:
    if reservation.letter.kind is LetterKind.CONDITIONS:
        return str(KINDS[LetterKind.CONDITIONS])
    return str(name_effect(reservation.letter.kind, reservation.effect))


def flag_reservation(reservation: Reservation) -> str:
    """Return a word or two to put beside a line."""
    if reservation.letter.kind is LetterKind.CONDITIONS:
        return str(_("With conditions"))
    return str(_("Late objection") if reservation.effect is LetterEffect.NOTED else _("Objection raised"))


def describe_parts(letter: Letter, parts: Iterable[LetterPart], lines: Iterable[ReviewLine]) -> dict[str, str]:
    """Return the names of the lines under what the letter did to them, those that it names first."""
    if letter.kind not in ANSWERS:
        return {}
    names = {line.id: line.name for line in lines}
    by_label: dict[str, list[str]] = {}
    for part in sorted(parts, key=lambda part: not part.named):
        kind = letter.kind if part.named else LetterKind.AGREES
        by_label.setdefault(str(name_effect(kind, part.effect)), []).append(names[part.review_id])
    return {label: "; ".join(of_label) for label, of_label in by_label.items()}


def name_letter(letter: Letter) -> str:
    kind = _("Entered by mistake") if letter.undone_at else KINDS[letter.kind]
    return _("%(kind)s, dated %(day)s", kind=kind, day=day_of(letter))


def say_who_wrote(letter: Letter) -> str:
    if not letter.is_entered:
        return str(_("Written by %(name)s.", name=letter.by))
    sentences = [_("Entered by %(name)s on %(day)s.", name=letter.by, day=day_here(letter.at))]
    if letter.checked_at and letter.is_confirmed:
        sentences.append(
            _("Confirmed by %(name)s on %(day)s.", name=letter.checked_by, day=day_here(letter.checked_at))
        )
    if letter.undone_at:
        names = {"name": letter.undo_asked_by, "second": letter.undone_by}
        sentences.append(
            _(
                "Undone on %(day)s by %(name)s, with the agreement of %(second)s.",
                day=day_here(letter.undone_at),
                **names,
            )
        )
    return " ".join(map(str, sentences))


def write_out(letter: Letter, lines: Iterable[ReviewLine]) -> list[str]:
    """Return a whole letter as rows of text, as far as it is about these lines."""
    by_id = {line.id: line for line in lines}
    parts = [part for part in letter.parts if part.review_id in by_id]
    rows = [str(name_letter(letter))]
    if letter.reference:
        rows.append(f"{_('Reference')}: {letter.reference}")
    rows += [f"{label}: {names}" for label, names in describe_parts(letter, parts, by_id.values()).items()]
    if letter.ground:
        rows.append(f"{_('Legal grounds')}: {GROUNDS[letter.ground]}")
    if letter.text:
        rows.append(f"“{letter.text}”")
    return [*rows, say_who_wrote(letter)]


def write_out_letters(review: Correspondence) -> list[str]:
    return ["\n".join(write_out(letter, review.lines)) for letter in sorted(list_letters(review.id), key=order_of)]


def list_states(lines: Sequence[ReviewLine]) -> list[str]:
    """Return a row for each state that these lines of a decision are in, with their names and reservations."""
    reservations = list_reservations([lines[0].number])
    names: dict[str, list[str]] = {}
    for line in lines:
        flags = {flag_reservation(each) for each in reservations if each.line.id == line.id and line.state in FREE}
        name = f"{line.name} ({', '.join(sorted(flags))})" if flags else line.name
        names.setdefault(str(name_state(line)), []).append(name)
    return [f"{state}: {'; '.join(of_state)}" for state, of_state in names.items()]


def say_how_told(review: Review) -> str:
    if review.notified_at is None:
        return _("There is no record that the department was notified.")
    day = day_here(review.notified_at)
    if review.told_by:
        return _(
            "%(name)s stated on %(day)s that a letter had been sent: %(how)s",
            name=review.told_by,
            day=day,
            how=review.told_to,
        )
    if review.told_to:
        return _("Emailed to %(name)s on %(day)s.", name=review.told_to, day=day)
    return _("The review period started on %(day)s. There is no record of how the department was notified.", day=day)


def list_tellings(lines: Iterable[ReviewLine]) -> list[str]:
    """Say how the department was told. Lines are named only where that differs between them."""
    codes: dict[str, list[str]] = {}
    for line in lines:
        codes.setdefault(str(say_how_told(line.review)), []).append(line.review.subject_code)
    if len(codes) == 1:
        return list(codes)
    return [f"{', '.join(of_sentence)}: {sentence}" for sentence, of_sentence in codes.items()]


def say_silence(review: Review, last_day: date) -> str:
    if review.silence_agrees:
        return _("If the department does not answer by the end of %(day)s, that counts as no objection.", day=last_day)
    if last_day < today_here():
        return _(
            "The department's response was due by %(day)s. The part under review will take effect only once the "
            "department agrees.",
            day=last_day,
        )
    return _(
        "The department has been asked to respond by %(day)s. The part under review will take effect only once the "
        "department agrees.",
        day=last_day,
    )
