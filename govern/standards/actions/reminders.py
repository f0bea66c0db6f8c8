"""What a day brings to commitments: clauses that wait, proofs and exceptions that end. Each is told once."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import delete, func, select

from govern.database import Folded
from govern.extensions import db
from govern.kernel import clock
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.reviews.models import Review
from govern.services.cluster.queries import find_cluster, today_here
from govern.services.jobs.actions import Finish, enqueue
from govern.services.notifications.actions.queue import day_text
from govern.services.notifications.rules.shape import Item, Listing
from govern.standards.actions.evidence import follow_agreements, recount
from govern.standards.mails import Said, tell
from govern.standards.models import Waiting
from govern.standards.queries.commitments import CommitmentLine, count_waiting, list_parties, list_waiting, open_book
from govern.standards.rules.commitments import NAMED, WARNED, State
from govern.tasks.rules import Owner

AT_ONCE = 3
"""So many members are followed in one job, so that nobody waits long for the write lock."""


def plan_reminders(_arguments: object = None) -> None:
    """Daily job: queue the members in small groups, and then the board."""
    if find_cluster() is None:  # not founded yet: the worker runs before that as well
        return
    run, members = clock.now().isoformat(), [member.id for member in list_parties(today_here())]
    db.session.execute(delete(Waiting).where(Waiting.member_id.not_in(members)))
    for at in range(0, len(members), AT_ONCE):
        enqueue(f"commitments:{run}:{at}", "standards.remind_members", {"members": members[at : at + AT_ONCE]})
    enqueue(f"commitments:{run}:board", "standards.tell_board", {})


def count_soon(key: str) -> None:
    """An edition may have come into force: Home shall not wait for the night to say so."""
    enqueue(f"commitments:{key}", "standards.follow_commitments", {})


def follow_review(review: Review) -> None:
    if review.subject_kind == "standard":
        count_soon(f"review:{review.id}:{review.answer}")


def remind_members(arguments: Mapping[str, Any]) -> Finish:
    """Slow job: count what waits for the answers of some ``members``, remind the late ones, and warn of what ends."""
    today, wanted = today_here(), arguments["members"]
    book, counted = open_book(today, *wanted), list_waiting(wanted)
    mails: list[Callable[[], None]] = []
    outdated = []
    for member in list_parties(today, Member.id.in_(wanted)):
        lines = book.lines_of(member)
        waiting = count_waiting(member, lines)
        if waiting != counted[member.id]:
            outdated.append(member.id)
        mails += _warnings(member.id, lines, today)
        if waiting and (due_on := min(day for day, _number in waiting.values())) <= today:
            late = partial(_late, sum(number for _day, number in waiting.values()), due_on)
            page = f"/standards/commitments/{member.id}"
            mails.append(
                partial(tell, Owner(member_id=member.id), f"commitments-late:{member.id}:{due_on}", page, late)
            )

    def write() -> None:
        follow_agreements(*wanted)
        recount(*outdated)  # anew, because they may have answered meanwhile
        for send in mails:
            send()

    return write


def _warnings(member_id: int, lines: Sequence[CommitmentLine], today: date) -> list[Callable[[], None]]:
    """What sends the mails a month before an exception or the last proof of a clause ends; licences have their own."""
    owner = Owner(member_id=member_id)
    mails: list[Callable[[], None]] = []
    for line in lines:
        ends_on, proof, (standard_id, code) = line.ends_on, line.last_proof, line.address
        if ends_on is None or ends_on > today + WARNED:
            continue
        page = f"/standards/commitments/{member_id}/{standard_id}/{code}"
        if line.state is State.EXCEPTION and line.objection is not None:
            words = partial(_exception_ends, code, ends_on)
            mails.append(partial(tell, owner, f"exception-ends:{line.objection.id}", page, words))
        elif proof is not None and not proof.licensed:
            words = partial(_proof_ends, proof.title, code, ends_on)
            mails.append(partial(tell, owner, f"proof-ends:{proof.id}:{ends_on}", page, words))
    return mails


def _exception_ends(code: str, day: date) -> Said:
    text = _("Say whether you comply with %(code)s now or need more time.", code=code)
    return _("Your exception from %(code)s ends on %(day)s", code=code, day=day_text(day)), text, _("Answer")


def _proof_ends(title: str, code: str, day: date) -> Said:
    text = _("After that day you have no evidence for %(code)s. Add new evidence.", code=code)
    return _("%(title)s ends on %(day)s", title=title, day=day_text(day)), text, _("Add evidence")


def _late(clauses: int, due_on: date) -> Said:
    text = _("Your answer was due on %(day)s. In two weeks the board will be informed.", day=day_text(due_on))
    subject = ngettext("%(num)s clause waits for your answer", "%(num)s clauses wait for your answer", clauses)
    return subject, text, _("Answer")


def tell_board(_arguments: object = None) -> None:
    """Job: two weeks after the reminder the board hears of all members whose time ended on one day."""
    due = func.min(Waiting.due_on)
    late = select(Member.name, due).join(Waiting).group_by(Member.id).having(due <= today_here() - NAMED)
    named: defaultdict[date, list[str]] = defaultdict(list)
    for name, due_on in db.session.execute(late.order_by(Folded(Member.name))).all():
        named[due_on].append(name)
    boards = [Owner(body_id=body.id) for body in list_bodies() if body.kind is BodyKind.BOARD]
    for due_on, members in named.items():
        for board in boards:
            tell(board, f"commitments-named:{due_on}", "/standards/matrix", partial(_named, due_on, members))


def _named(due_on: date, members: Sequence[str]) -> Said:
    subject = ngettext("%(num)s member has not answered", "%(num)s members have not answered", len(members))
    text = _("The answers were due on %(day)s. These members have not answered:", day=day_text(due_on))
    return subject, [text, Listing([Item(name) for name in members])], _("See all answers")
