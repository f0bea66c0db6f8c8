"""Evidence that a member keeps clauses, and the reminders when answers are due or evidence ends."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from functools import partial

from flask_babel import gettext as _
from flask_babel import ngettext
from sqlalchemy import delete, func, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import get_member, list_roll
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail
from govern.standards.actions.commitments import count_waiting
from govern.standards.models import Evidence, EvidenceClause, Waiting
from govern.standards.queries.commitments import Line, lock_evidence, open_book
from govern.standards.rules.commitments import NAMED, WARNED, State
from govern.tasks.mails import owners
from govern.tasks.rules import Owner

# --- Mails to those who answer for a member: what became of its agreements, and what ends or waits.

Said = tuple[str, str, str]
"""Subject, text and button of a mail."""


def tell_member(member_id: int, key: str, path: str, words: Callable[[], Said], *, but: int = 0) -> None:
    """One mail to each of its people, in their language; the button leads to ``path``.

    ``key``: what is told; nobody is told twice. ``but``: who did it knows it already.
    """
    for reader, role in owners(Owner(member_id=member_id)).values():
        if reader.id != but:
            with translated_for(reader):
                subject, text, press = words()
                button = press, link(path, role)
                to, who = reader.email, reader.id
                queue_mail(key=f"{key}:{who}", to=to, subject=subject, text=text, button=button, user_id=who)


# --- Show what proves that a member keeps clauses. Actions flush and never commit.


def add_evidence(  # noqa: PLR0913 - the fields of a piece of evidence
    actor: Actor,
    member_id: int,
    *,
    title: str,
    covers_from: date,
    covers_to: date | None = None,
    licence_id: int | None = None,
    partner_id: int | None = None,
    clauses: Collection[tuple[int, str]],
    files: Sequence[Upload] = (),
) -> Evidence:
    """Let one thing prove ``clauses`` (standard and code): files, a licence of the member, or what a partner confirms.

    The partner's people are asked by mail and on Home; until they say yes it proves nothing.
    """
    if covers_to is not None and covers_to < covers_from:
        raise InputError(_("The last day is before the first day."))
    if not clauses:
        raise InputError(_("Choose at least one clause that it proves."))
    values = {"title": title.strip(), "licence_id": licence_id, "partner_id": partner_id}
    covers = {"covers_from": covers_from, "covers_to": covers_to}
    piece = Evidence(member_id=member_id, **values, **covers, added_at=clock.now(), added_by=actor.signature)
    db.session.add(piece)
    db.session.flush()
    for standard_id, code in sorted(clauses):
        db.session.add(EvidenceClause(evidence_id=piece.id, standard_id=standard_id, code=code))
    db.session.flush()
    record(actor, "evidence.added", "evidence", piece.id, after={"member": member_id, **values, **covers})
    if files or (licence_id is None and partner_id is None):
        refused = add_papers(actor, find_place("evidence", piece.id), files).refused
        if refused:
            raise InputError(refused)
    if partner_id is not None:
        name = get_member(member_id).name
        _tell(piece, partner_id, "asked", lambda: _asked(name, piece.title))
    return piece


def confirm(actor: Actor, evidence_id: int) -> None:
    """The partner says that there is such an agreement."""
    piece = _open(evidence_id)
    if piece.confirmed_at is not None:
        raise RuleBrokenError(_("This agreement is already confirmed."))
    piece.confirmed_at = clock.now()
    record(actor, "evidence.confirmed", "evidence", piece.id)
    _tell(piece, piece.member_id, "confirmed", lambda: _confirmed(actor, piece.title))


def end(actor: Actor, evidence_id: int) -> None:
    """From now on it proves nothing: one of both sides ends it, or the partner says that there is no such agreement."""
    piece = _open(evidence_id)
    piece.ended_at, piece.ended_by = clock.now(), actor.signature
    record(actor, "evidence.ended", "evidence", piece.id)
    if piece.partner_id is not None:
        for side in (piece.member_id, piece.partner_id):
            _tell(piece, side, "ended", lambda: _ended(actor, piece), but=actor.user_id)


def _tell(piece: Evidence, member_id: int, what: str, words: Callable[[], Said], *, but: int = 0) -> None:
    tell_member(member_id, f"agreement-{what}:{piece.id}", f"/standards/evidence/{piece.id}", words, but=but)


def _asked(name: str, title: str) -> Said:
    text = _("%(name)s says that you have this agreement: %(title)s. Is that right?", name=name, title=title)
    return _("%(name)s asks you to confirm an agreement", name=name), text, _("Confirm or refuse")


def _confirmed(actor: Actor, title: str) -> Said:
    text = _("%(by)s has confirmed it. You can now use it as evidence.", by=actor.signature)
    return _("Your agreement is confirmed: %(title)s", title=title), text, _("See the agreement")


def _ended(actor: Actor, piece: Evidence) -> Said:
    text = _("%(by)s has ended it. It no longer counts as evidence.", by=actor.signature)
    if piece.confirmed_at is None:
        return _("Agreement not confirmed: %(title)s", title=piece.title), text, _("See the agreement")
    return _("Agreement ended: %(title)s", title=piece.title), text, _("See the agreement")


def _open(evidence_id: int) -> Evidence:
    piece = lock_evidence(evidence_id)
    if piece.ended_at is not None:
        raise RuleBrokenError(_("%(by)s has already ended it.", by=piece.ended_by))
    return piece


# --- What a day brings to commitments: clauses that wait, proofs and exceptions that end. Each is told once.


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
