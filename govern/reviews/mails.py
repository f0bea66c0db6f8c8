"""The mails about reviews, each in its reader's language."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import NamedTuple

from flask_babel import gettext as _

from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.clock import local_day
from govern.kernel.messages import shown
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_chairs, list_holders
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.reviews.models import ReviewPause
from govern.reviews.queries.liaisons import list_liaisons
from govern.reviews.queries.reviews import ReviewLine
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote, Words

Letter = Callable[[str], Words]
"""Writes the mail in the language now in force; its links open in the role that is given."""


class _Request(NamedTuple):
    """A review that somebody is asked to answer, and the names of the liaisons with a conflict of interest in it."""

    line: ReviewLine
    in_conflict: str


def call_to_answer(lines: Sequence[ReviewLine], *, again: bool = False) -> None:
    """Ask one department to answer its reviews of a decision, or remind it (``again``). Each reader gets one email.

    A liaison with a conflict of interest in a subject is not asked about it. What nobody can answer goes to the
    secretariat.
    """
    requests: dict[str, dict[User, list[_Request]]] = {}
    for line in lines:
        liaisons = list_liaisons(line.review)
        in_conflict = ", ".join(liaison.user.name for liaison in liaisons if liaison.has_conflict)
        as_liaison = capacity_key(Capacity.LIAISON, line.review.department_id)
        readers = [(liaison.user, as_liaison) for liaison in liaisons if not liaison.has_conflict]
        for user, role in readers or secretariat():
            by_user = requests.setdefault(role, {})
            by_user.setdefault(user, []).append(_Request(line, in_conflict))
    if again:
        key = f"review-reminded:{lines[0].id}:{clock.now():%Y%m%d%H%M%S}"
    else:
        key = f"review-started:{lines[0].id}"
    for role, by_user in requests.items():
        for user, of_user in by_user.items():
            send(key, [(user, role)], partial(_write_call, of_user, again=again))


def _write_call(requests: Sequence[_Request], role: str, *, again: bool) -> Words:
    """Write the email that asks for answers. The reviews are of one decision and department, and end on one day."""
    first = requests[0].line
    day = shown(local_day(first.last_moment, get_cluster().zone))
    values = {"title": first.decision_title, "number": first.number, "department": first.department, "day": day}
    if again:
        subject = _("Reminder: answer by %(day)s, decision %(number)s", **values)
        lead = _("%(title)s (decision %(number)s) is still waiting for an answer.", **values)
    else:
        subject = _("Answer by %(day)s: decision %(number)s", **values)
        lead = _("%(title)s (decision %(number)s) has been adopted.", **values)
    facts = [Fact(_("Department"), first.department, wraps=True), Fact(_("Answer due by"), day)]
    rule = _(
        "The department has until the end of that day to answer. If it does not respond, this "
        "will count as no objection."
    )
    items = []
    for line, in_conflict in requests:
        note = ""
        if in_conflict:
            note = _("%(names)s cannot answer: conflict of interest.", names=in_conflict)
        subject_name = f"{line.review.subject_code} {line.review.subject_title}"
        items.append(Item(subject_name, note=note, link=_link(line.id, role)))
    more: list[Part] = [Listing(items, _("To be answered"))]
    if role == Capacity.STAFF:
        if requests[0].in_conflict:
            more.append(_("It has no other liaison."))
        else:
            more.append(_("It has no liaison."))
        button = (_("Appoint a liaison"), link("/people", role))
    else:
        button = (_("Answer"), _link(first.id, role))
    return Words(subject=subject, text=[lead, Facts(facts), rule], button=button, more=more)


def mail_question(line: ReviewLine, pause: ReviewPause, *, again: bool = False) -> None:
    """Tell the secretariat that a department's question has paused the clock, or remind it of that (``again``)."""

    def write(role: str) -> Words:
        names = {"department": line.department, "number": line.number}
        if again:
            subject = _("Reminder: reply to the %(department)s, decision %(number)s", **names)
        else:
            subject = _("Question from the %(department)s on decision %(number)s", **names)
        return Words(
            subject=subject,
            text=[
                _("%(by)s has asked about %(subject)s:", by=pause.asked_by, subject=line.review.subject_title),
                Quote(pause.question),
                Facts([Fact(_("Decision"), line.number), Fact(_("Reply by"), pause.due_on)]),
            ],
            button=(_("Reply"), _link(line.id, role)),
            small=_("The deadline is paused until then."),
        )

    key = f"review-asked:{pause.id}"
    if again:
        key += f":{clock.now():%Y%m%d%H%M%S}"
    send(key, secretariat(), write)


def mail_reply(line: ReviewLine, pause: ReviewPause) -> None:
    """Send the secretariat's reply to the department's liaisons, with the new last day for their answer."""
    last_day = local_day(line.last_moment, get_cluster().zone)
    send(
        f"review-replied:{pause.id}",
        liaisons_of(line.review.department_id),
        lambda role: Words(
            subject=_("Reply to your question on decision %(number)s", number=line.number),
            text=[
                _("You asked about %(subject)s:", subject=line.review.subject_title),
                Quote(pause.question),
                Quote(pause.reply, _("The secretariat's reply")),
                Facts([Fact(_("Decision"), line.number), Fact(_("Answer due by"), last_day)]),
            ],
            button=(_("Answer"), _link(line.id, role)),
        ),
    )


def mail_objection(line: ReviewLine) -> None:
    """Tell the secretariat and the board's chair what a department has objected to."""
    review = line.review

    def write(role: str) -> Words:
        subject = _(
            "Objection from the %(department)s to %(code)s", department=line.department, code=review.subject_code
        )
        text: list[Part] = [
            _(
                "%(by)s objects to %(subject)s of decision %(number)s. Only this part is blocked.",
                by=review.answered_by,
                subject=review.subject_title,
                number=line.number,
            )
        ]
        # The chair may have a conflict of interest in the matter, so the department's words are left to the page.
        if role == Capacity.STAFF:
            text.append(Quote(review.remedy, _("What would remove the objection")))
        return Words(subject=subject, text=text, button=(_("See the objection"), _link(line.id, role)))

    send(f"review-objected:{line.id}:{clock.now():%Y%m%d%H%M%S}", _secretariat_and_chair(), write)


def mail_objection_withdrawn(line: ReviewLine) -> None:
    """Tell the same people that the objection of a moment ago was a mistake."""
    send(
        f"review-taken-back:{line.id}:{clock.now():%Y%m%d%H%M%S}",
        _secretariat_and_chair(),
        lambda role: Words(
            subject=_("Objection to %(code)s withdrawn", code=line.review.subject_code),
            text=_(
                "The %(department)s has corrected its answer on %(subject)s of decision %(number)s. There"
                " is no longer an objection.",
                department=line.department,
                subject=line.review.subject_title,
                number=line.number,
            ),
            button=(_("See the answer"), _link(line.id, role)),
        ),
    )


def mail_deemed(line: ReviewLine) -> None:
    """Tell the department and the secretariat that the clock has run out, which counts as no objection."""
    readers = {user.id: (user, role) for user, role in (*liaisons_of(line.review.department_id), *secretariat())}
    send(
        f"review-deemed:{line.id}",
        readers.values(),
        lambda role: Words(
            subject=_(
                "No answer, treated as no objection: %(code)s in decision %(number)s",
                code=line.review.subject_code,
                number=line.number,
            ),
            text=_(
                "The %(department)s did not respond about %(subject)s before the deadline. This counts as"
                " no objection.",
                department=line.department,
                subject=line.review.subject_title,
            ),
            button=(_("See the certificate"), link(f"/reviews/{line.id}/certificate", role)),
        ),
    )


def mail_review_withdrawn(line: ReviewLine) -> None:
    """Tell the department's liaisons that they need not answer, because the decision is annulled."""
    send(
        f"review-withdrawn:{line.id}",
        liaisons_of(line.review.department_id),
        lambda role: Words(
            subject=_("No answer needed: decision %(number)s has been annulled", number=line.number),
            text=_(
                "%(title)s (decision %(number)s) has been annulled. You no longer need to give an answer "
                "on %(subject)s.\n\nReason: %(reason)s",
                title=line.decision_title,
                number=line.number,
                subject=line.review.subject_title,
                reason=line.review.withdrawn_why,
            ),
            button=(_("See the decision"), _link(line.id, role)),
        ),
    )


def mail_annulment(line: ReviewLine, reason: str) -> None:
    """Tell the liaisons of a department that has already answered that the decision is annulled."""
    send(
        f"review-annulled:{line.id}",
        liaisons_of(line.review.department_id),
        lambda role: Words(
            subject=_("Decision %(number)s has been annulled", number=line.number),
            text=_(
                "%(title)s (decision %(number)s) has been annulled. No part of it is in force, regardless"
                " of your department's answer.\n\nReason: %(reason)s",
                title=line.decision_title,
                number=line.number,
                reason=reason,
            ),
            button=(_("See the decision"), _link(line.id, role)),
        ),
    )


def send(key: str, readers: Iterable[tuple[User, str]], letter: Letter) -> None:
    """Queue the letter for each reader in its language. ``readers`` are (user, role in which it concerns them)."""
    for reader, role in readers:
        with translated_for(reader):
            queue_mail(key=f"{key}:{reader.id}", to=reader.email, user_id=reader.id, **letter(role))


def liaisons_of(department_id: int) -> Sequence[tuple[User, str]]:
    """Return the department's liaisons, as ``send`` takes them."""
    found = list_holders({Role.LIAISON}, today_here(), department_id=department_id)
    return [(user, capacity_key(Capacity.LIAISON, department_id)) for user in found]


def secretariat() -> Sequence[tuple[User, str]]:
    """Return the people of the secretariat, as ``send`` takes them."""
    return [(user, Capacity.STAFF) for user in list_holders({Role.SECRETARIAT}, today_here())]


def _secretariat_and_chair() -> list[tuple[User, str]]:
    readers = dict(secretariat())
    for body in list_bodies():
        if body.kind is BodyKind.BOARD:
            for chair in list_chairs(body.id):
                readers.setdefault(chair, "")
    return list(readers.items())


def _link(review_id: int, role: str) -> str:
    return link(f"/reviews/{review_id}", role)
