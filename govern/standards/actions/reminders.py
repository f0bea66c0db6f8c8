"""What a day brings to commitments: clauses that wait, proofs and exceptions that end. Each is told once."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date, timedelta
from functools import partial
from itertools import batched
from typing import Any
from uuid import uuid4

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import delete, select

from govern.database import Folded
from govern.extensions import db
from govern.kernel.messages import shown
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.reviews.queries.reviews import Correspondence
from govern.services.cluster.queries import find_cluster, today_here
from govern.services.jobs.actions.queue import enqueue
from govern.services.jobs.rules import Finish
from govern.services.notifications.rules.shape import Item, Listing, Part
from govern.standards.actions.announcing import announcement_key, plan_announcements
from govern.standards.actions.answers import recount
from govern.standards.actions.evidence import follow_agreements
from govern.standards.actions.gaps import store_gaps
from govern.standards.mails import MailText, mail_body, mail_member, note_asked, or_by_letter
from govern.standards.models import Answer, Gap, Standard, Waiting
from govern.standards.queries.commitments import (
    CommitmentLine,
    Party,
    count_waiting,
    list_parties,
    list_waiting,
    open_book,
)
from govern.standards.queries.editions import list_courses
from govern.standards.queries.reach import answers_topic, list_due_days, list_unreached
from govern.standards.rules.commitments import ANSWER_PERIOD, BOARD_DELAY, GAP_INTERVAL, WARNING_PERIOD, State
from govern.tasks.mails.readers import readers_for_member
from govern.voting.votes.models import Decision, RegisterAct

MEMBERS_PER_JOB = 3
"""So many members are followed in one job, so that nobody waits long for the write lock."""


def plan_reminders(_arguments: object = None) -> None:
    """Queue the reminders of all members in small groups, and after them the report to the board. This is daily."""
    # The worker also runs before the cluster is founded.
    if find_cluster() is None:
        return
    # A job with a known key is dropped, so two runs at the same instant must not share theirs.
    run = uuid4().hex
    member_ids = [member.id for member in list_parties(today_here())]
    # Nothing waits any more for a member that has left.
    db.session.execute(delete(Waiting).where(Waiting.member_id.not_in(member_ids)))
    store_gaps()
    groups = [list(group) for group in batched(member_ids, MEMBERS_PER_JOB, strict=False)]
    for number, group in enumerate(groups):
        enqueue(f"commitments:{run}:{number}", "standards.remind_members", {"members": group})
    plan_announcements(groups)
    enqueue(f"commitments:{run}:board", "standards.tell_board", {})


def count_soon(key: str) -> None:
    """Queue a count of what waits for members now, because an edition may have come into force."""
    enqueue(f"commitments:{key}", "standards.follow_commitments", {})


def follow_review(review: Correspondence) -> None:
    if any(line.review.subject_kind == "standard" for line in review.lines):
        count_soon(f"review:{review.id}:{uuid4().hex}")


def follow_register(decision: Decision, act: RegisterAct) -> None:
    """Count again if the decision had adopted an edition, so that Home asks only for answers that are due."""
    if any(course.decision is decision for course in list_courses(today_here())):
        count_soon(f"register:{act.id}")


def remind_members(arguments: Mapping[str, Any]) -> Finish:
    """Count what waits for the answers of some ``members``, remind the late ones, and warn of what ends.

    This is a slow job: it only reads, and returns the function that then writes under the lock.
    """
    today = today_here()
    member_ids = arguments["members"]
    book = open_book(today, *member_ids)
    stored_counts = list_waiting(member_ids)
    mails: list[Callable[[], None]] = []
    outdated = []
    for member in list_parties(today, Member.id.in_(member_ids)):
        lines = book.lines_of(member)
        waiting = count_waiting(member, lines)
        if waiting != stored_counts[member.id]:
            outdated.append(member.id)
        mails += _list_warnings(member.id, lines, today)
        mails += _list_gap_reminders(member.id, lines, today)
        due_on = min((day for day, _number in waiting.values()), default=None)
        # A member that has nobody to write to is known to be unreached before any reminder.
        if due_on is not None and (due_on <= today or not readers_for_member(member.id)):
            mails.append(partial(_remind, member, lines, due_on))

    def write() -> None:
        follow_agreements(*member_ids)
        # They are counted again, because they may have answered meanwhile.
        recount(*outdated)
        for send in mails:
            send()

    return write


def _remind(member: Party, lines: Sequence[CommitmentLine], due_on: date) -> None:
    """Remind a member if its answers are due, and record which emails have asked for them."""
    waiting = [line for line in lines if line.waits]
    key = f"commitments-late:{member.id}:{due_on}"
    if due_on <= today_here():
        path = f"/standards/commitments/{member.id}"
        write = partial(_write_reminder, len(waiting), due_on)
        mail_member(member.id, key, path, write, for_invited=partial(or_by_letter, write))
    # An announcement may have gone out before such records were kept.
    first_due = [line for line in waiting if line.state is State.OPEN and line.due_on(member.joined_on) == due_on]
    editions = {line.standard_id: line.question.adopted for line in first_due}
    announcements = [announcement_key(adopted, member.id) for adopted in editions.values()]
    note_asked(member.id, answers_topic(member.id, due_on), key, *announcements)


def _list_warnings(member_id: int, lines: Sequence[CommitmentLine], today: date) -> list[Callable[[], None]]:
    """Return a function that sends a warning for each exception, or last proof of a clause, that ends soon."""
    mails: list[Callable[[], None]] = []
    for line in lines:
        ends_on = line.ends_on
        if ends_on is None or ends_on > today + WARNING_PERIOD:
            continue
        code = line.clause.code
        proof = line.last_proof
        path = f"/standards/commitments/{member_id}/{line.standard_id}/{code}"
        if line.state is State.EXCEPTION and line.objection is not None:
            mails.append(partial(_warn_of_exception, line.objection, path, code, ends_on))
        # The register of members warns of a licence that ends.
        elif proof is not None and not proof.licensed:
            write = partial(_write_proof_ends, proof.title, code, ends_on)
            untitled = partial(_write_proof_ends, None, code, ends_on)
            key = f"proof-ends:{proof.original_id}:{ends_on}"
            mails.append(partial(mail_member, member_id, key, path, write, for_invited=untitled))
    return mails


def _warn_of_exception(request: Answer, path: str, code: str, ends_on: date) -> None:
    key = f"exception-ends:{request.id}"
    mail_member(request.member_id, key, path, partial(_write_exception_ends, code, ends_on))
    note_asked(request.member_id, answers_topic(request.member_id, ends_on + ANSWER_PERIOD), key)


def _list_gap_reminders(member_id: int, lines: Sequence[CommitmentLine], today: date) -> list[Callable[[], None]]:
    """Return a function that sends a reminder for each gap: on its second day, and then at intervals."""
    # A member that has an exception, does not agree or only waits for the check needs none.
    lacking = {line.address for line in lines if line.state is State.NO_PARTNER}
    yesterday = today - timedelta(days=1)
    mails: list[Callable[[], None]] = []
    for gap in db.session.scalars(select(Gap).where(Gap.member_id == member_id, Gap.since <= yesterday)):
        if (gap.standard_id, gap.code) in lacking:
            number = (yesterday - gap.since) // GAP_INTERVAL
            key = f"agreement-missing:{member_id}:{gap.standard_id}:{gap.code}:{gap.since}:{number}"
            path = f"/standards/commitments/{member_id}/{gap.standard_id}/{gap.code}"
            write = partial(_write_unconfirmed if gap.awaits_confirmation else _write_gap, gap.code)
            mails.append(partial(mail_member, member_id, key, path, write))
    return mails


def _write_gap(code: str) -> MailText:
    text = _("An agreement counts as evidence once it has been confirmed by the other member and checked.")
    return _("You need an agreement for clause %(code)s", code=code), text, _("Add an agreement")


def _write_unconfirmed(code: str) -> MailText:
    text = _("Ask the other member to confirm the agreement, either in Govern or by writing to the secretariat.")
    return _("Your agreement for clause %(code)s has not been confirmed", code=code), text, _("View")


def _write_exception_ends(code: str, day: date) -> MailText:
    text = _("Say whether you now comply with %(code)s or need more time.", code=code)
    return _("Your exception to %(code)s ends on %(day)s", code=code, day=shown(day)), text, _("Answer")


def _write_proof_ends(title: str | None, code: str, day: date) -> MailText:
    text = _("After that date you will have no evidence for %(code)s. Add new evidence.", code=code)
    return _("%(title)s expires on %(day)s", title=title or _("Evidence"), day=shown(day)), text, _("Add evidence")


def _write_reminder(clauses: int, due_on: date) -> MailText:
    text = _(
        "Your answer was due on %(day)s. The board is informed when an answer is two weeks overdue.",
        day=shown(due_on),
    )
    subject = ngettext(
        "%(num)s clause is waiting for your answer", "%(num)s clauses are waiting for your answer", clauses
    )
    return subject, text, _("Answer")


def tell_board(_arguments: object = None) -> None:
    """Name to the board the members whose answers are two weeks overdue, and those that nothing reached. A job."""
    due_days = list_due_days(Waiting.due_on <= today_here() - BOARD_DELAY)
    unreached_ids = list_unreached(due_days)
    if unreached_ids != list_unreached(due_days, is_final=True):
        # A first request is only now on its way. Tomorrow it is known whom it has reached.
        return
    late = select(Member.id, Member.name).where(Member.id.in_(due_days)).order_by(Folded(Member.name))
    members = db.session.execute(late).all()
    board_ids = [body.id for body in list_bodies() if body.kind is BodyKind.BOARD]
    for due_on in sorted(set(due_days.values())):
        # Whoever was named before and has still not answered is named again, or the list would blame only the others.
        overdue = [member for member in members if due_days[member.id] <= due_on]
        silent = [member.name for member in overdue if member.id not in unreached_ids]
        unreached = [member.name for member in overdue if member.id in unreached_ids]
        unanswered = select(Waiting.standard_id).where(Waiting.due_on <= due_on)
        titles = select(Standard.title).where(Standard.id.in_(unanswered)).order_by(Standard.code)
        standards = ", ".join(db.session.scalars(titles))
        write = partial(_write_to_board, due_on, silent, unreached, standards)
        for board_id in board_ids:
            mail_body(board_id, f"commitments-named:{due_on}", "/standards/matrix", write)


def _write_to_board(due_on: date, silent: Sequence[str], unreached: Sequence[str], standards: str) -> MailText:
    parts: list[Part] = []
    if silent:
        subject = ngettext(
            "%(num)s member has not said whether it complies with %(standards)s",
            "%(num)s members have not said whether they comply with %(standards)s",
            len(silent),
            standards=standards,
        )
        parts.append(_("These members have not yet submitted the answers that were due by %(day)s:", day=shown(due_on)))
        parts.append(Listing([Item(name) for name in silent]))
    else:
        subject = ngettext(
            "%(num)s member has not received any email about %(standards)s",
            "%(num)s members have not received any email about %(standards)s",
            len(unreached),
            standards=standards,
        )
    if unreached:
        parts.append(_("No email has reached these members, so they may not know that they have to answer:"))
        parts.append(Listing([Item(name) for name in unreached]))
    return subject, parts, _("See all answers")
