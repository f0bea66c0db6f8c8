"""The emails that report what has happened in a review. Each person gets one for each event."""

from collections.abc import Collection, Sequence
from secrets import token_hex

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.reviews.mails.readers import Reader, chairs, desks_of, liaisons_of, reads_words, secretariat, send
from govern.reviews.models import Letter, LetterPart
from govern.reviews.queries.letters import day_of
from govern.reviews.queries.reviews import Correspondence, ReviewLine
from govern.reviews.queries.wording import KINDS, describe_parts, list_states, say_who_wrote
from govern.reviews.rules.clock import FREE
from govern.reviews.rules.letters import COUNTED, LetterEffect, LetterKind
from govern.services.cluster.models import Department
from govern.services.cluster.queries import day_here, today_here
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote, Words
from govern.voting.votes.actions.register_mails import list_who_heard
from govern.voting.votes.models import Decision


def mail_letter(actor: Actor, review: Correspondence, letter: Letter, parts: Sequence[LetterPart]) -> None:
    """Report these parts of a department's letter, which was just added or confirmed."""
    effects = {part.effect for part in parts}
    readers = []
    if letter.is_entered and letter.checked_at is None:
        readers += liaisons_of(review.department_id)
    if letter.kind is LetterKind.ASKS:
        readers += secretariat()
    elif effects != {LetterEffect.WAITS}:
        readers += desks_of(review)
    objects = letter.kind is LetterKind.OBJECTS and any(part.named and part.effect in COUNTED for part in parts)
    if objects or LetterEffect.LIFTED in effects or _sets_late_conditions(review, letter, parts):
        readers += _list_told_of_decision(review)
    others = [reader for reader in readers if reader.user.id not in {actor.user_id, letter.by_id}]
    key = f"review-letter:{letter.id}:{int(letter.checked_at is not None)}"
    send(key, _once_each(others), lambda reader: _write_letter(review, letter, parts, reader))


def _sets_late_conditions(review: Correspondence, letter: Letter, parts: Sequence[LetterPart]) -> bool:
    """Return whether it sets conditions on a line that was in force before, so that no other email reports them."""
    if letter.kind is not LetterKind.CONDITIONS:
        return False
    counts_from = letter.checked_at or letter.at
    in_force = {line.id for line in review.lines if line.review.effective_at and line.review.effective_at < counts_from}
    return any(part.named and part.effect in COUNTED and part.review_id in in_force for part in parts)


def mail_undone(actor: Actor, review: Correspondence, letter: Letter, *, tells_all: bool) -> None:
    """Tell those who heard of a letter that it was entered by mistake, and where the lines stand now."""
    first = review.first
    readers = liaisons_of(review.department_id) + desks_of(review)
    if tells_all:
        readers += _list_told_of_decision(review)
    is_suspended = any(line.review.effective_at and line.state not in FREE for line in review.lines)

    def write(reader: Reader) -> Words:
        lead = _(
            "The secretariat made a mistake on %(day)s when it entered a letter about %(title)s. "
            "That entry has been undone.",
            title=first.decision_title,
            day=day_here(letter.at),
        )
        text: list[Part] = [lead, _("%(kind)s, dated %(day)s", kind=KINDS[letter.kind], day=day_of(letter))]
        if is_suspended:
            text.append(
                _(
                    "Anything that is under review or subject to an objection is suspended, even if you were "
                    "told it was in force. Any action already taken remains valid."
                )
            )
        if reads_words(reader, review):
            text.append(Listing([Item(row) for row in list_states(review.lines)], _("Current status")))
        button = (_("See the decision"), f"/decisions/{first.number}")
        return Words(subject=_name_event(_("Entered by mistake"), first), text=text, button=button)

    others = [reader for reader in readers if reader.user.id not in {actor.user_id, letter.by_id}]
    send(f"review-undone:{letter.id}", _once_each(others), write)


def _name_event(what: str, line: ReviewLine) -> str:
    return _("%(what)s: decision %(number)s, %(department)s", what=what, number=line.number, department=line.department)


def _once_each(readers: Sequence[Reader]) -> Collection[Reader]:
    """Keep the first role of each person."""
    by_user: dict[int, Reader] = {}
    for reader in readers:
        by_user.setdefault(reader.user.id, reader)
    return by_user.values()


def _list_told_of_decision(review: Correspondence) -> list[Reader]:
    """Return those who hear that a decision is adopted, or that its subject is in force."""
    decision = db.session.get_one(Decision, review.decision_id)
    return [Reader(user, "", invitation) for user, invitation in list_who_heard(decision).items()]


def _write_letter(review: Correspondence, letter: Letter, parts: Sequence[LetterPart], reader: Reader) -> Words:
    first = review.first
    effects = {part.effect for part in parts}
    what = KINDS[letter.kind]
    if LetterEffect.LIFTED in effects and letter.kind is LetterKind.AGREES:
        what = _("Objection lifted")
    elif parts and not any(part.named for part in parts):
        what = _("No objection to the other lines")
    facts = [
        Fact(_("Department"), first.department, wraps=True),
        Fact(_("Decision"), f"{first.number} {first.decision_title}", wraps=True),
        Fact(_("Date on the letter"), day_of(letter)),
    ]
    text: list[Part] = [f"{what}."]
    # An invited person may not read the review yet, so only the department's own liaison gets its words.
    if reads_words(reader, review) and (reader.invitation is None or reader.is_liaison):
        facts.append(Fact(_("Reference"), letter.reference, wraps=True))
        done = [Item(f"{label}: {names}") for label, names in describe_parts(letter, parts, review.lines).items()]
        text += [Facts(facts), Quote(letter.text), Listing(done), say_who_wrote(letter)]
        button = (_("See the review"), f"/reviews/{review.id}")
    else:
        done = [Item(label) for label in describe_parts(letter, parts, review.lines)]
        text += [Facts(facts), Listing(done)]
        button = (_("See the decision"), f"/decisions/{first.number}")
    if LetterEffect.SUSPENDED in effects:
        text.append(
            _("The suspended part does not apply until the objection is lifted. Action already taken remains valid.")
        )
    if LetterEffect.LIFTED in effects:
        text.append(
            _(
                "As of %(day)s, this department is no longer blocking the part of the decision that it objected to.",
                day=today_here(),
            )
        )
    if LetterEffect.PAUSED in effects:
        text.append(_("The review period is paused until the secretariat replies."))
    if reader.is_liaison:
        text.append(_("If your department did not write this, tell the secretariat and the chair."))
    return Words(subject=_name_event(what, first), text=text, button=button)


def remind_to_reply(review: Correspondence, line: ReviewLine) -> None:
    facts = Facts([Fact(_("Decision"), line.number), Fact(_("Answer due by"), line.reply_by)])
    subject = _(
        "Reminder: reply to the %(department)s about decision %(number)s",
        department=line.department,
        number=line.number,
    )
    text: list[Part] = [_("The review period is paused until the secretariat replies."), facts]
    send(
        f"review-asked:{review.id}:{clock.now():%Y%m%d%H%M%S}",
        secretariat(),
        lambda _reader: Words(subject=subject, text=text, button=(_("Reply"), f"/reviews/{review.id}")),
    )


def mail_deemed(review: Correspondence, lines: Sequence[ReviewLine]) -> None:
    """Tell the department and the desks that the days of these lines have run out, which counts as no objection."""
    first = review.first
    if len(lines) == len(review.lines):
        what = _("No response by the deadline")
        lead = _(
            "No response to %(title)s was recorded by the deadline. The department is treated as having no objection.",
            title=first.decision_title,
        )
    else:
        what = _("No response to some lines")
        lead = _(
            "No response to some lines of %(title)s was recorded by the deadline. "
            "For those lines only, the department is treated as having no objection.",
            title=first.decision_title,
        )

    def write(reader: Reader) -> Words:
        text: list[Part] = [lead, Facts([Fact(_("Department"), first.department, wraps=True)])]
        button = (_("See the decision"), f"/decisions/{first.number}")
        if reads_words(reader, review):
            text.append(Listing([Item(line.name) for line in lines]))
            button = (_("See the review"), f"/reviews/{review.id}")
        return Words(subject=_name_event(what, first), text=text, button=button)

    send(f"review-deemed:{lines[0].id}", liaisons_of(review.department_id) + desks_of(review), write)


def mail_annulment(review: Correspondence, reason: str) -> None:
    """Tell a department that the decision is annulled. One that has already answered may be about to pay."""
    first = review.first

    def write(reader: Reader) -> Words:
        lead = _(
            "%(title)s (decision %(number)s) has been annulled. No part of it is in force, and no answer is needed.",
            title=first.decision_title,
            number=first.number,
        )
        return Words(
            subject=_("Decision %(number)s has been annulled", number=first.number),
            text=[lead, Quote(reason if reads_words(reader, review) else "", _("Reason"))],
            button=(_("See the decision"), f"/decisions/{first.number}"),
        )

    send(f"review-annulled:{review.id}", liaisons_of(review.department_id), write)


def mail_silence_changed(actor: Actor, department: Department) -> None:
    """Tell the liaisons and the chair what the department's silence means from now on."""
    if department.silence_agrees:
        rule = _("From now on, if the department does not respond in time, it will be treated as having no objection.")
    else:
        rule = _(
            "From now on, anything that the department reviews will take effect only once the department has "
            "agreed to it."
        )
    subject = _("Review procedure changed: %(department)s", department=department.name)
    text: list[Part] = [
        rule,
        _("Reviews that have already begun will not be affected."),
        Facts([Fact(_("Changed by"), actor.signature, wraps=True)]),
    ]
    send(
        f"review-silence:{token_hex(8)}",
        liaisons_of(department.id) + chairs(),
        lambda _reader: Words(subject=subject, text=text),
    )
