"""Telling each member, once, that an edition is in force and what it has to do."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from flask_babel import gettext as _
from flask_babel import ngettext

from govern import texts
from govern.database import upsert_into
from govern.extensions import db
from govern.kernel.messages import shown
from govern.people.accounts.models import Appointment, User
from govern.people.members.models import Member
from govern.reviews.queries.letters import list_reservations
from govern.reviews.queries.wording import name_reservation
from govern.services.cluster.queries import get_set_up_day, today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.jobs.rules import Finish
from govern.services.notifications.rules.shape import Item, Listing, Part, Quote
from govern.standards.mails import MailText, mail_member, note_asked, or_by_letter
from govern.standards.models import Announcement
from govern.standards.queries.commitments import CommitmentLine, Party, list_parties, open_book
from govern.standards.queries.editions import AdoptedEdition, in_force, list_adopted, list_courses
from govern.standards.queries.reach import answers_topic
from govern.standards.rules.commitments import Proof
from govern.standards.rules.document import is_whole
from govern.tasks.mails.readers import readers_for_member
from govern.voting.votes.models import Decision

FIRST_RUN = "first run"


def plan_announcements(groups: Sequence[Sequence[int]]) -> None:
    """Queue a job for each of these groups of members, for each edition that has newly come into force."""
    # What was in force before an upgrade brought these emails is no news.
    _note_once(FIRST_RUN)
    first_day = db.session.get_one(Announcement, FIRST_RUN).made_on
    for adopted in in_force(today_here()):
        # Moving in promises to email nobody about what applied before the cluster had Govern.
        if adopted.recorded_on and adopted.since < get_set_up_day():
            continue
        key = _key_of(adopted)
        if adopted.asked_from >= first_day and _note_once(key):
            for number, group in enumerate(groups):
                enqueue(f"in-force:{key}:{number}", "standards.announce", {"adoption": key, "members": group})


def _key_of(adopted: AdoptedEdition) -> str:
    # A decision on paper can be undone, and recorded again with a corrected text under the same ids.
    return f"{adopted.edition.id}:{adopted.decision_id or 0}:{texts.hash_of(adopted.text)[:12]}"


def list_told_in_force(decision: Decision) -> dict[User, Appointment | None]:
    """Return the people of all members, if the decision adopted a standard that has taken effect."""
    adoptions = list_adopted(list_courses(today_here()))
    if not any(adopted.decision_id == decision.id for adopted in adoptions):
        return {}
    people: dict[User, Appointment | None] = {}
    for member in list_parties(today_here()):
        people |= {reader.user: reader.invitation for reader in readers_for_member(member.id).values()}
    return people


def _note_once(key: str) -> bool:
    """Store the key, and return whether it is new."""
    added = upsert_into(Announcement).values(key=key, made_on=today_here())
    return db.session.scalar(added.on_conflict_do_nothing().returning(Announcement.key)) is not None


def announce(arguments: Mapping[str, Any]) -> Finish:
    """Email some ``members`` about an ``adoption``, unless it was undone meanwhile. This is a slow job."""
    today = today_here()
    book = open_book(today, *arguments["members"])
    mails = []
    for questionnaire in book.catalogue.current:
        adopted = questionnaire.adopted
        if _key_of(adopted) != arguments["adoption"]:
            continue
        for member in list_parties(today, Member.id.in_(arguments["members"])):
            lines = book.lines_of_standard(member, questionnaire)
            mails.append(partial(_send, adopted, member, lines, book.list_lost_evidence(member, questionnaire)))

    def write() -> None:
        for send in mails:
            send()

    return write


def announcement_key(adopted: AdoptedEdition, member_id: int) -> str:
    return f"standard-in-force:{_key_of(adopted)}:{member_id}"


def _send(adopted: AdoptedEdition, member: Party, lines: Sequence[CommitmentLine], lost: Sequence[Proof]) -> None:
    key = announcement_key(adopted, member.id)
    path = f"/standards/commitments/{member.id}" if lines else f"/standards/{adopted.standard.code}"
    write = partial(_write, adopted, member, lines, lost, is_confirmed=True)
    for_invited = partial(_write, adopted, member, lines, (), is_confirmed=False)
    if any(line.waits for line in lines):
        for_invited = partial(or_by_letter, for_invited)
    # The secretariat knows, and would get an email for each member that has nobody in Govern yet.
    mail_member(member.id, key, path, write, for_invited=for_invited, passed_on=False)
    for due_on in {line.due_on(member.joined_on) for line in lines if line.waits}:
        note_asked(member.id, answers_topic(member.id, due_on), key)


def _write(
    adopted: AdoptedEdition,
    member: Party,
    lines: Sequence[CommitmentLine],
    lost: Sequence[Proof],
    *,
    is_confirmed: bool,
) -> MailText:
    """Word the email. ``is_confirmed``: its reader has accepted an invitation, so the address is known to be right."""
    title = f"{adopted.standard.title} {adopted.edition.label}"
    subject = _("%(title)s is in force", title=title)
    parts: list[Part] = [_("The standard applies from %(day)s.", day=shown(adopted.since))]
    for reservation in list_reservations([adopted.number]):
        headline = f"{reservation.line.department} · {name_reservation(reservation)}"
        parts.append(Quote(reservation.letter.text, headline) if is_confirmed else headline)
    # A clause that was left unanswered in the edition before keeps its earlier date.
    due = Counter(line.due_on(member.joined_on) for line in lines if line.waits)
    for due_on, count in sorted(due.items()):
        if is_whole(adopted.text):
            parts.append(_ask_for_whole(member, due_on))
        else:
            parts.append(_ask_for_clauses(member, count, due_on))
    if not due:
        parts.append(_("There are no clauses that %(name)s needs to respond to.", name=member.name))
    items = [Item(proof.title, note=proof.name_of_other_side(member.id)) for proof in lost]
    parts.append(
        Listing(items, _("Evidence and agreements that no longer count because clauses were changed or deleted"))
    )
    if any(line.offers for line in lines):
        parts.append(_("You can resubmit your earlier evidence."))
    return subject, parts, _("Answer") if due else _("View")


def _ask_for_whole(member: Party, due_on: date) -> str:
    # To members the document is the standard. "1 clause" would read as if the others did not bind them.
    sentence = _(
        "%(name)s must say whether it complies with the whole standard. Due date: %(day)s.",
        name=member.name,
        day=shown(due_on),
    )
    return str(sentence)


def _ask_for_clauses(member: Party, count: int, due_on: date) -> str:
    if due_on < today_here():
        sentence = ngettext(
            "%(name)s has still not responded to %(num)s clause. The deadline was %(day)s.",
            "%(name)s has still not responded to %(num)s clauses. The deadline was %(day)s.",
            count,
            name=member.name,
            day=shown(due_on),
        )
    else:
        sentence = ngettext(
            "%(name)s must respond to %(num)s clause by %(day)s.",
            "%(name)s must respond to %(num)s clauses by %(day)s.",
            count,
            name=member.name,
            day=shown(due_on),
        )
    return str(sentence)
