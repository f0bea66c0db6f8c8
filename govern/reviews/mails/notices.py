"""The emails that make a department's days run: the notice of a decision, and the reply to a question.

Which lines each one carries is kept under the topic of that notice or reply. The last day depends on when the email
leaves, so it is worded again at that moment.
"""

from collections.abc import Collection, Sequence
from datetime import date
from functools import partial

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.canonical import digest
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.kernel.messages import shown
from govern.people.accounts.models import User
from govern.reviews.mails.readers import Reader, as_liaison, reads_words, send, with_link
from govern.reviews.models import Letter, Review
from govern.reviews.queries.letters import get_letter
from govern.reviews.queries.liaisons import can_answer, list_liaisons
from govern.reviews.queries.reviews import (
    FIRST_ID,
    IS_WAITING,
    Correspondence,
    ReviewLine,
    get_correspondence,
    pauses_of,
)
from govern.reviews.queries.wording import say_silence
from govern.reviews.rules.clock import ReviewState, last_day_if_told
from govern.reviews.rules.letters import LETTER_PLACE
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.notices import note_mails
from govern.services.notifications.models import Mail, NoticeMail
from govern.services.notifications.queries import list_queued
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote, Words
from govern.voting.votes.actions.mails import may_read_words
from govern.voting.votes.queries.briefs import enclose_brief, path_of_brief
from govern.voting.votes.queries.votes import get_vote

NOTICE = "review-started"
REPLY = "review-reply"


def topic_of_notice(review_id: int) -> str:
    return f"{NOTICE}:{review_id}"


def topic_of_reply(letter_id: int) -> str:
    return f"{REPLY}:{letter_id}"


def list_asked(review: Correspondence) -> dict[Reader, list[ReviewLine]]:
    """Return each liaison who may open the review, with the waiting lines that they may answer."""
    vote = get_vote(review.first.vote_id)
    asked = {}
    for liaison in list_liaisons(review):
        if may_read_words(liaison.user, vote):
            reader = as_liaison(liaison.user, review.department_id, liaison.invitation)
            asked[reader] = [line for line in review.open_lines if line.id in liaison.line_ids]
    return asked


def list_owed_notices() -> dict[int, set[int]]:
    """Return, by the id of a waiting review, the liaisons who have had no notice of it at their present address."""
    asked = select(FIRST_ID, User).where(
        IS_WAITING, can_answer(Review.department_id, Review.subject_code, today_here())
    )
    keys = {}
    for review_id, user in db.session.execute(asked):
        # The second key is that of releases before 0.6.0.
        keys[review_id, user.id] = {
            f"{NOTICE}:{review_id}:{_mark_address(user)}:{user.id}",
            f"{NOTICE}:{review_id}:{user.id}",
        }
    queued = list_queued(set().union(*keys.values()))
    owed: dict[int, set[int]] = {}
    for (review_id, user_id), of_liaison in keys.items():
        if not of_liaison & queued:
            owed.setdefault(review_id, set()).add(user_id)
    return owed


def list_notified(decision_id: int) -> set[int]:
    """Return the ids of the users for whom a notice to review this decision has been queued."""
    review_ids = db.session.scalars(select(Review.id).where(Review.decision_id == decision_id))
    topics = [topic_of_notice(review_id) for review_id in review_ids]
    if not topics:
        return set()
    notices = select(NoticeMail.mail_key).where(NoticeMail.topic.in_(topics))
    user_ids = db.session.scalars(select(Mail.user_id).where(Mail.key.in_(notices)))
    return {user_id for user_id in user_ids if user_id is not None}


def _mark_address(user: User) -> str:
    """Return the part of a key by which a corrected address gets the notice again."""
    return digest(user.email)[:8]


def send_notice(review: Correspondence, reader: Reader, lines: Sequence[ReviewLine]) -> None:
    key = f"review-started:{review.id}:{_mark_address(reader.user)}"
    enclosure = enclose_brief(review.first.vote_id, review.department_id) if reads_words(reader, review) else ""
    send(key, [reader], partial(_write_notice, review, lines), enclosure=enclosure)
    _note_carried(topic_of_notice(review.id), key, reader, lines)


def send_reply(review: Correspondence, letter: Letter) -> None:
    key = f"review-reply:{letter.id}"
    for reader, lines in list_asked(review).items():
        enclosure = f"{LETTER_PLACE}:{letter.id}" if reads_words(reader, review) else ""
        send(key, [reader], partial(_write_reply, review, letter, lines), enclosure=enclosure)
        _note_carried(topic_of_reply(letter.id), key, reader, lines)


def _note_carried(topic: str, key: str, reader: Reader, lines: Sequence[ReviewLine]) -> None:
    note_mails(topic, [(str(line.id), f"{key}:{reader.user.id}") for line in lines])


def send_reminder(review: Correspondence, *, besides: Collection[int]) -> None:
    for reader, lines in _list_running(review, besides).items():
        key = f"review-reminded:{review.id}:{clock.now():%Y%m%d%H%M%S}"
        send(key, [reader], partial(_write_reminder, review, lines))


def send_extension(review: Correspondence, last_day: date) -> None:
    for reader, lines in _list_running(review).items():
        send(f"review-extended:{review.id}:{last_day}", [reader], partial(_write_extension, review, lines))


def _list_running(review: Correspondence, besides: Collection[int] = ()) -> dict[Reader, list[ReviewLine]]:
    asked = {}
    for reader, lines in list_asked(review).items():
        running = [line for line in lines if line.state is ReviewState.RUNNING and line.id not in besides]
        if running:
            asked[reader] = running
    return asked


def rewrite_notice(pieces: Sequence[str]) -> Words | None:
    key = ":".join([NOTICE, *pieces])
    review = get_correspondence(int(pieces[0]))
    reader, lines = _find_reader(review, key)
    if reader is None or not lines:
        return None
    return with_link(_write_notice(review, lines, reader), reader)


def rewrite_reply(pieces: Sequence[str]) -> Words | None:
    key = ":".join([REPLY, *pieces])
    letter = get_letter(int(pieces[0]))
    review = get_correspondence(letter.review_id)
    reader, lines = _find_reader(review, key)
    if reader is None:
        return None
    return with_link(_write_reply(review, letter, lines, reader), reader)


def _find_reader(review: Correspondence, key: str) -> tuple[Reader | None, list[ReviewLine]]:
    """Return the reader of a waiting email with their lines; nobody if they can no longer answer all it carries."""
    user_id = int(key.rpartition(":")[2])
    parties = set(db.session.scalars(select(NoticeMail.party).where(NoticeMail.mail_key == key)))
    carried = {line.id for line in review.open_lines if str(line.id) in parties}
    for reader, lines in list_asked(review).items():
        if reader.user.id == user_id and carried <= {line.id for line in lines}:
            return reader, lines
    return None, []


def _last_day(lines: Sequence[ReviewLine]) -> date:
    """Return the earliest last day of these lines, if those whose days stand still ran from today."""
    zone = get_cluster().zone
    days = []
    for line in lines:
        # The days of a line that is neither untold nor paused are stored, so its pauses need not be read.
        days.append(line.last_day or last_day_if_told(line.review, pauses_of(line.id), clock.now(), zone))
    return min(days)


def _write_notice(review: Correspondence, lines: Sequence[ReviewLine], reader: Reader) -> Words:
    first = review.first
    subject = _("Respond to decision %(number)s by %(day)s", day=_last_day(lines), number=first.number)
    lead = _("%(title)s (decision %(number)s) has been adopted.", title=first.decision_title, number=first.number)
    return _ask_for_answer(review, lines, reader, subject, lead)


def _write_reminder(review: Correspondence, lines: Sequence[ReviewLine], reader: Reader) -> Words:
    subject = _("Reminder: respond to decision %(number)s by %(day)s", day=_last_day(lines), number=review.first.number)
    return _ask_for_answer(review, lines, reader, subject, _say_still_waiting(review.first))


def _write_extension(review: Correspondence, lines: Sequence[ReviewLine], reader: Reader) -> Words:
    subject = _(
        "Deadline extended: respond to decision %(number)s by %(day)s", day=_last_day(lines), number=review.first.number
    )
    return _ask_for_answer(review, lines, reader, subject, _say_still_waiting(review.first))


def _say_still_waiting(line: ReviewLine) -> str:
    return _(
        "%(title)s (decision %(number)s) is still waiting for an answer.", title=line.decision_title, number=line.number
    )


def _ask_for_answer(
    review: Correspondence, lines: Sequence[ReviewLine], reader: Reader, subject: str, lead: str
) -> Words:
    first = review.first
    facts = Facts([Fact(_("Department"), first.department, wraps=True)])
    more: list[Part] = []
    if reads_words(reader, review):
        more.append(Listing([Item(line.name, note=_say_share(line)) for line in lines], _("Waiting for your answer")))
        address = link(path_of_brief(first.vote_id, review.department_id), reader.role)
        more.append(Listing([Item(_("Text and documents in a single PDF"), link=address)]))
    return Words(
        subject=subject,
        text=[lead, facts, say_silence(first.review, _last_day(lines))],
        button=(_("Answer"), f"/reviews/{review.id}"),
        more=more,
    )


def _say_share(line: ReviewLine) -> str:
    if not line.review.minor:
        return ""
    return f"{_('Your share:')} {shown(Money(line.review.minor, get_cluster().currency))}"


def _write_reply(review: Correspondence, letter: Letter, lines: Sequence[ReviewLine], reader: Reader) -> Words:
    first = review.first
    text: list[Part] = [
        _(
            "The secretariat has written about %(title)s (decision %(number)s).",
            title=first.decision_title,
            number=first.number,
        )
    ]
    if reads_words(reader, review):
        text += [Quote(letter.text), Facts([Fact(_("Reference"), letter.reference, wraps=True)])]
    if lines:
        text.append(say_silence(first.review, _last_day(lines)))
    return Words(
        subject=_("Reply from the secretariat on decision %(number)s", number=first.number),
        text=text,
        button=(_("See the review"), f"/reviews/{review.id}"),
    )
