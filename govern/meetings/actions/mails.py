"""The mails about meetings, each in its reader's language."""

from collections.abc import Sequence
from json import loads

from flask_babel import gettext as _
from flask_babel import ngettext

from govern.kernel.actor import Capacity, Role
from govern.meetings.models import Correction, Meeting
from govern.meetings.queries.agenda import day_of
from govern.meetings.queries.meetings import ItemLine
from govern.meetings.rules.lifecycle import Participant
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_holders
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Quote
from govern.tasks.queries import list_kept
from govern.voting.votes.queries.access import seat_holder
from govern.voting.votes.rules.decisions import winners_of

MOST_DECISIONS = 3
"""Named in a mail; the others are in the minutes."""


def circulated(meeting: Meeting, people: Sequence[Participant], lines: Sequence[ItemLine]) -> None:
    """What was decided, what the reader has to do, and until when corrections are possible."""
    until = meeting.corrections_until
    if until is None:
        raise AssertionError("circulated minutes have a last day for corrections")
    for reader in {each.user_id: each for each in people}.values():
        own = [each for each in people if each.user_id == reader.user_id]
        with translated_for(reader):
            ready = _("The minutes of the %(body)s are ready.", body=meeting.body.name)
            facts = [Fact(_("Meeting"), meeting.title, wraps=True), Fact(_("Corrections until"), until)]
            silence = _("You can ask for corrections until the end of that day. If you do not answer, you agree.")
            queue_mail(
                key=f"minutes-circulated:{meeting.id}:{reader.user_id}",
                to=reader.email,
                subject=_("Minutes of %(day)s: %(title)s", day=day_of(meeting), title=meeting.title),
                text=[ready, Facts(facts), silence, *_decided(lines), _tasks_of(own, meeting, lines)],
                button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", reader.role)),
                user_id=reader.user_id,
            )


def _decided(lines: Sequence[ItemLine]) -> tuple[Listing, str]:
    """The first decisions with their numbers, and how many more there are."""
    words = {"adopted": _("adopted"), "rejected": _("rejected"), "no_quorum": _("no quorum"), "tied": _("tied")}
    words["further_ballot"] = _("further ballot")
    made = [
        each.sheet.decision for line in lines for each in line.held if each.sheet.decision and not each.vote.annulled_at
    ]
    told = [
        f"{one.number} {one.title}: {words.get(one.outcome) or '; '.join(winners_of(loads(one.result))) or _('vacant')}"
        for one in made[:MOST_DECISIONS]
    ]
    others = len(made) - len(told)
    more = ngettext("and %(num)s more", "and %(num)s more", others) if others else ""
    return Listing([Item(line) for line in told], _("Decided:")), more


def _tasks_of(reader: Sequence[Participant], meeting: Meeting, lines: Sequence[ItemLine]) -> Listing:
    """What the organisations that somebody represents, or the body it sits on, have to do."""
    members = {each.member_id for each in reader if each.member_id is not None}
    bodies = {meeting.body_id for each in reader if each.seat_id is not None}
    tasks = [row.Task for line in lines for row in line.tasks]
    of_body = {task.id for task in tasks if task.body_id in bodies}
    if of_body:
        of_body -= list_kept(seat_holder(reader[0].user_id, meeting.body_id), of_body)
    told = [
        _("%(task)s, until %(day)s", task=task.title, day=day_text(task.due_on))
        for task in tasks
        if task.member_id in members or task.id in of_body
    ]
    return Listing([Item(line) for line in told], _("Your tasks:"))


def correction_asked(meeting: Meeting, correction: Correction) -> None:
    """To the secretariat: a correction waits for its answer."""
    for user in list_holders({Role.SECRETARIAT}, today_here()):
        with translated_for(user):
            queue_mail(
                key=f"correction-asked:{correction.id}:{user.id}",
                to=user.email,
                subject=_("Correction to the minutes: %(title)s", title=meeting.title),
                text=[_("%(by)s asks for a correction:", by=correction.by), Quote(correction.text)],
                button=(_("Answer"), link(f"/meetings/corrections/{correction.id}/answer", Capacity.STAFF)),
                user_id=user.id,
            )


def correction_answered(meeting: Meeting, correction: Correction, reader: User) -> None:
    """To whoever asked: what became of the correction, and how the text reads now."""
    with translated_for(reader):
        if correction.accepted:
            subject = _("Your correction was accepted: %(title)s", title=meeting.title)
        else:
            subject = _("Your correction was not accepted: %(title)s", title=meeting.title)
        parts = [
            Quote(correction.text, _("You asked")),
            Quote(correction.answer, _("Answer of %(by)s", by=correction.answered_by)),
            Quote(correction.text_after, _("New text")),
        ]
        queue_mail(
            key=f"correction-answered:{correction.id}:{reader.id}",
            to=reader.email,
            subject=subject,
            text=[subject, *parts],
            button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", correction.role)),
            user_id=reader.id,
        )


def to_sign(meeting: Meeting, reader: User) -> None:
    """To who presided: the approved minutes wait for a signature."""
    with translated_for(reader):
        queue_mail(
            key=f"minutes-to-sign:{meeting.id}:{reader.id}",
            to=reader.email,
            subject=_("Sign the minutes: %(title)s", title=meeting.title),
            text=[
                _("The minutes of the meeting that you chaired are approved. Only your signature is missing."),
                Facts([Fact(_("Meeting"), meeting.title, wraps=True), Fact(_("Day"), day_of(meeting))]),
            ],
            button=(_("Sign the minutes"), link(f"/meetings/{meeting.id}/minutes", "")),
            user_id=reader.id,
        )
