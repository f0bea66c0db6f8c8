"""The mails about reviews, each in its reader's language."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial

from flask_babel import gettext as _

from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.clock import local_day
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_holders
from govern.people.accounts.rules import capacity_key
from govern.reviews.models import ReviewPause
from govern.reviews.queries import ReviewLine, list_liaisons
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote, Words

Letter = Callable[[str], Words]
"""Writes the mail in the language now in force; its links open in the role that is given."""


def call_to_answer(lines: Sequence[ReviewLine], *, again: bool = False) -> None:
    """To one department: what it is asked to look at in a decision, and until when; ``again`` while it is silent.

    Whoever has an interest of its own in a subject is not asked about it: another liaison is, and reads why. The
    secretariat gets what nobody can answer.
    """
    asked: dict[str, dict[int, tuple[User, list[tuple[ReviewLine, str]]]]] = {}
    for line in lines:
        liaisons = list_liaisons(line.review)
        away = ", ".join(each.user.name for each in liaisons if each.tied)
        free = [each.user for each in liaisons if not each.tied]
        role = capacity_key(Capacity.LIAISON, line.review.department_id) if free else Capacity.STAFF.value
        for reader in free or [user for user, _role in secretariat()]:
            asked.setdefault(role, {}).setdefault(reader.id, (reader, []))[1].append((line, away))
    which = f"reminded:{lines[0].id}:{clock.now():%Y%m%d%H%M%S}" if again else f"started:{lines[0].id}"
    for role, readers in asked.items():
        for reader, own in readers.values():
            send(f"review-{which}", [(reader, role)], partial(_call, own, again))


def _call(lines: Sequence[tuple[ReviewLine, str]], again: bool, role: str) -> Words:  # noqa: FBT001 - a partial
    """``lines``: each with the names of those who have an interest in it."""
    first = lines[0][0]
    told = {
        "title": first.decision_title,
        "number": first.number,
        "department": first.department,
        "day": day_text(local_day(first.last_moment, get_cluster().zone)),
    }
    subject = _("Answer by %(day)s: decision %(number)s", **told)
    lead = _("%(title)s (decision %(number)s) was adopted.", **told)
    if again:
        subject = _("Reminder: answer by %(day)s, decision %(number)s", **told)
        lead = _("%(title)s (decision %(number)s) has no answer yet.", **told)
    facts = [Fact(_("Department"), first.department, wraps=True), Fact(_("Answer by"), told["day"])]
    rule = _("The department can answer until the end of that day. If it does not answer, it does not object.")
    items = []
    for line, away in lines:
        tied = _("%(names)s cannot answer: conflict of interest.", names=away) if away else ""
        subject_name = f"{line.review.subject_code} {line.review.subject_title}"
        items.append(Item(subject_name, note=tied, link=_link(line.id, role)))
    more: list[Part] = [Listing(items, _("To be answered"))]
    if role == Capacity.STAFF:
        vacant = _("It has no other liaison.") if lines[0][1] else _("It has no liaison.")
        more.append(vacant)
        button = (_("Appoint a liaison"), link("/people", role))
    else:
        button = (_("Answer"), _link(first.id, role))
    return Words(subject=subject, text=[lead, Facts(facts), rule], button=button, more=more)


def asked(line: ReviewLine, pause: ReviewPause, *, again: bool = False) -> None:
    """To the secretariat: a question waits, the clock stands still; ``again`` when its day comes or has passed."""
    send(
        f"review-asked:{pause.id}" + (f":{clock.now():%Y%m%d%H%M%S}" if again else ""),
        secretariat(),
        lambda role: Words(
            subject=_(
                "Reminder: reply to the %(department)s, decision %(number)s",
                department=line.department,
                number=line.number,
            )
            if again
            else _(
                "Question of the %(department)s on decision %(number)s", department=line.department, number=line.number
            ),
            text=[
                _("%(by)s asks about %(subject)s:", by=pause.asked_by, subject=line.review.subject_title),
                Quote(pause.question),
                Facts([Fact(_("Decision"), line.number), Fact(_("Reply by"), pause.due_on)]),
            ],
            button=(_("Reply"), _link(line.id, role)),
            small=_("The deadline is paused until then."),
        ),
    )


def replied(line: ReviewLine, pause: ReviewPause) -> None:
    last_day = local_day(line.last_moment, get_cluster().zone)
    send(
        f"review-replied:{pause.id}",
        liaisons_of(line.review.department_id),
        lambda role: Words(
            subject=_("Reply to your question on decision %(number)s", number=line.number),
            text=[
                _("You asked about %(subject)s:", subject=line.review.subject_title),
                Quote(pause.question),
                Quote(pause.reply, _("The secretariat replies")),
                Facts([Fact(_("Decision"), line.number), Fact(_("Answer by"), last_day)]),
            ],
            button=(_("Answer"), _link(line.id, role)),
        ),
    )


def objected(line: ReviewLine) -> None:
    """To the secretariat: what is frozen, and what would remove the objection."""
    send(
        f"review-objected:{line.id}:{clock.now():%Y%m%d%H%M%S}",
        secretariat(),
        lambda role: Words(
            subject=_(
                "Objection of the %(department)s to %(code)s", department=line.department, code=line.review.subject_code
            ),
            text=[
                _(
                    "%(by)s objects to %(subject)s of decision %(number)s. Only this part is blocked.",
                    by=line.review.answered_by,
                    subject=line.review.subject_title,
                    number=line.number,
                ),
                Quote(line.review.remedy, _("What would remove the objection")),
            ],
            button=(_("See the objection"), _link(line.id, role)),
        ),
    )


def taken_back(line: ReviewLine) -> None:
    """To the secretariat: the objection told a moment ago was a mistake."""
    send(
        f"review-taken-back:{line.id}:{clock.now():%Y%m%d%H%M%S}",
        secretariat(),
        lambda role: Words(
            subject=_("Objection to %(code)s withdrawn", code=line.review.subject_code),
            text=_(
                "The %(department)s has corrected its answer on %(subject)s of decision %(number)s. "
                "There is no objection any more.",
                department=line.department,
                subject=line.review.subject_title,
                number=line.number,
            ),
            button=(_("See the answer"), _link(line.id, role)),
        ),
    )


def deemed(line: ReviewLine) -> None:
    """To the department and the secretariat: the clock ran out, the certificate is there."""
    readers = {user.id: (user, role) for user, role in (*liaisons_of(line.review.department_id), *secretariat())}
    send(
        f"review-deemed:{line.id}",
        readers.values(),
        lambda role: Words(
            subject=_(
                "No answer, counts as no objection: %(code)s of decision %(number)s",
                code=line.review.subject_code,
                number=line.number,
            ),
            text=_(
                "The %(department)s did not answer on %(subject)s before the deadline. This counts as no objection.",
                department=line.department,
                subject=line.review.subject_title,
            ),
            button=(_("See the certificate"), link(f"/reviews/{line.id}/certificate", role)),
        ),
    )


def withdrawn(line: ReviewLine) -> None:
    """To the department's liaisons: the decision is annulled, and their clock has ended with it."""
    send(
        f"review-withdrawn:{line.id}",
        liaisons_of(line.review.department_id),
        lambda role: Words(
            subject=_("No answer needed: decision %(number)s was annulled", number=line.number),
            text=_(
                "%(title)s (decision %(number)s) was annulled. You need not answer on %(subject)s any more.\n\n"
                "Reason: %(reason)s",
                title=line.decision_title,
                number=line.number,
                subject=line.review.subject_title,
                reason=line.review.withdrawn_why,
            ),
            button=(_("See the decision"), _link(line.id, role)),
        ),
    )


def annulled(line: ReviewLine, reason: str) -> None:
    """To the liaisons of a department that had no answer left to give."""
    send(
        f"review-annulled:{line.id}",
        liaisons_of(line.review.department_id),
        lambda role: Words(
            subject=_("Decision %(number)s was annulled", number=line.number),
            text=_(
                "%(title)s (decision %(number)s) was annulled. No part of it is in force, whatever your department "
                "answered.\n\nReason: %(reason)s",
                title=line.decision_title,
                number=line.number,
                reason=reason,
            ),
            button=(_("See the decision"), _link(line.id, role)),
        ),
    )


def send(key: str, readers: Iterable[tuple[User, str]], letter: Letter) -> None:
    """A mail to each in its language; ``readers``: each with the role in which the mail concerns it."""
    for reader, role in readers:
        with translated_for(reader):
            queue_mail(key=f"{key}:{reader.id}", to=reader.email, user_id=reader.id, **letter(role))


def liaisons_of(department_id: int) -> Sequence[tuple[User, str]]:
    """The department's liaisons, as ``send`` takes them."""
    found = list_holders({Role.LIAISON}, today_here(), department_id=department_id)
    return [(user, capacity_key(Capacity.LIAISON, department_id)) for user in found]


def secretariat() -> Sequence[tuple[User, str]]:
    """The people of the secretariat, as ``send`` takes them."""
    return [(user, Capacity.STAFF) for user in list_holders({Role.SECRETARIAT}, today_here())]


def _link(review_id: int, role: str) -> str:
    return link(f"/reviews/{review_id}", role)
