"""What a day brings to commitments: clauses that wait, proofs and exceptions that end. Each is told once."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import delete, func, select

from govern.extensions import db
from govern.kernel import clock
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import find_cluster, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.words import day_text, link
from govern.standards.actions.commitments import count_waiting
from govern.standards.actions.mails import Said, tell_member
from govern.standards.models import Waiting
from govern.standards.queries import Line, open_book
from govern.standards.rules import NAMED, WARNED, State
from govern.tasks.actions.mails import owners
from govern.tasks.rules import Owner


def follow_commitments(_arguments: object = None) -> None:
    """Daily job: count what waits for answers, remind members, name them to the board, warn of what ends."""
    cluster = find_cluster()
    if cluster is None:  # not founded yet: the worker runs before that as well
        return
    today = clock.today(cluster.zone)
    book, roll = open_book(today), list_roll(today)
    db.session.execute(delete(Waiting))  # also of those who have left
    count_waiting(book, [member.id for member in roll])
    for member in roll:
        for line in book.lines_of(member.id, member.category_code):
            _warn(member.id, line, today)
    _press({member.id: member.name for member in roll}, today)


def _warn(member_id: int, line: Line, today: date) -> None:
    """A month before an exception ends, or the last proof of a clause; of licences the register warns."""
    ends_on, proof, answer = line.ends_on, line.last_proof, line.answer
    if ends_on is None or answer is None or ends_on > today + WARNED:
        return
    page = f"/standards/commitments/{member_id}/{line.key[0]}/{line.clause.code}"
    if line.state is State.EXCEPTION:
        tell_member(member_id, f"exception-ends:{answer.id}", page, partial(_exception_ends, line.clause.code, ends_on))
    elif proof is not None and not proof.licensed:
        words = partial(_proof_ends, proof.title, line.clause.code, ends_on)
        tell_member(member_id, f"proof-ends:{proof.id}:{ends_on}", page, words)


def _exception_ends(code: str, day: date) -> Said:
    text = _("Say whether you comply with %(code)s now or need more time.", code=code)
    return _("Your exception from %(code)s ends on %(day)s", code=code, day=day_text(day)), text, _("Answer")


def _proof_ends(title: str, code: str, day: date) -> Said:
    text = _("After that day you have no evidence for %(code)s. Add new evidence.", code=code)
    return _("%(title)s ends on %(day)s", title=title, day=day_text(day)), text, _("Add evidence")


def _press(names: Mapping[int, str], today: date) -> None:
    """Remind members whose time to answer is over; two weeks later the board hears of all of one day together."""
    due, number = func.min(Waiting.due_on), func.sum(Waiting.clauses)
    rows = db.session.execute(select(Waiting.member_id, due, number).group_by(Waiting.member_id).having(due <= today))
    named: defaultdict[date, list[str]] = defaultdict(list)
    for member_id, due_on, clauses in rows.all():
        key, page = f"commitments-late:{member_id}:{due_on}", f"/standards/commitments/{member_id}"
        tell_member(member_id, key, page, partial(_late, int(clauses), due_on))
        if due_on + NAMED <= today:
            named[due_on].append(names[member_id])
    for due_on, members in named.items():
        _tell_board(due_on, sorted(members))


def _late(clauses: int, due_on: date) -> Said:
    text = _("Your answer was due on %(day)s. In two weeks the board will be informed.", day=day_text(due_on))
    subject = ngettext("%(num)s clause waits for your answer", "%(num)s clauses wait for your answer", clauses)
    return subject, text, _("Answer")


def _tell_board(due_on: date, members: Sequence[str]) -> None:
    boards = [Owner(body_id=body.id) for body in list_bodies() if body.kind is BodyKind.BOARD]
    for reader, role in (each for board in boards for each in owners(board).values()):
        with translated_for(reader):
            subject = ngettext("%(num)s member has not answered", "%(num)s members have not answered", len(members))
            text = _("The answers were due on %(day)s. These members have not answered:", day=day_text(due_on))
            queue_mail(
                key=f"commitments-named:{due_on}:{reader.id}",
                to=reader.email,
                subject=subject,
                text="\n".join([text, "", *members]),
                button=(_("See all answers"), link("/standards/matrix", role)),
                user_id=reader.id,
            )
