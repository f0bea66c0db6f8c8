"""The mails about minutes, each in its reader's language."""

from collections.abc import Sequence
from json import loads

from flask_babel import gettext as _
from flask_babel import ngettext

from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.actions.task_lists import list_own_tasks, tasks_by_reader
from govern.meetings.models import Correction, Meeting
from govern.meetings.queries.approval import revision_mark
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.queries.next_agenda import meeting_day_text
from govern.meetings.queries.participants import list_participants, split_audience
from govern.meetings.rules.corrections import describe_silence
from govern.meetings.rules.document import ENCLOSED_MINUTES
from govern.meetings.rules.lifecycle import Participant
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.actions.people import has_signed_in
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_holders
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Quote
from govern.voting.votes.rules.decisions import ONLY_ADVICE
from govern.voting.votes.rules.results import winners_of

MOST_DECISIONS = 20
"""Named in a mail; the others are in the minutes."""


def send_circulated(meeting: Meeting, people: Sequence[Participant], lines: Sequence[ItemLine]) -> None:
    """Tell each person what was decided, which tasks they have, and when silence approves the minutes."""
    until = meeting.corrections_until
    if until is None:
        raise AssertionError("circulated minutes have a last day for corrections")
    tasks = tasks_by_reader(meeting)
    # Somebody with several posts gets one mail, with the tasks of all of them.
    for reader in {person.user_id: person for person in people}.values():
        with translated_for(reader):
            ready = _("The minutes of the %(body)s are ready.", body=meeting.body.name)
            facts = [Fact(_("Meeting"), meeting.shown_title, wraps=True)]
            queue_mail(
                key=f"minutes-circulated:{meeting.id}:{reader.user_id}",
                to=reader.email,
                subject=_("Minutes of %(day)s: %(title)s", day=meeting_day_text(meeting), title=meeting.shown_title),
                text=[
                    ready,
                    Facts(facts),
                    describe_silence(until),
                    *_list_decisions(lines),
                    list_own_tasks(tasks[reader.user_id]),
                ],
                button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", reader.role)),
                user_id=reader.user_id,
                enclosure=f"{ENCLOSED_MINUTES}:{meeting.id}",
            )


def send_minutes_waiting(meeting: Meeting, told: Sequence[Participant]) -> None:
    """Tell those who use Govern, but have not accepted their seat, that minutes wait. It gives none of their words."""
    told_ids = {person.user_id for person in told}
    for reader, invitation in split_audience(list_participants(meeting.body, today_here())).invited:
        if reader.user_id in told_ids or not has_signed_in(invitation.user):
            continue
        with translated_for(reader):
            queue_mail(
                key=f"minutes-waiting:{meeting.id}:{reader.user_id}",
                to=reader.email,
                subject=_("Accept your seat to read the minutes of %(day)s", day=meeting_day_text(meeting)),
                text=[_("The minutes of the %(body)s are ready.", body=meeting.body.name), link_accepts(invitation)],
                button=accepting_button(invitation, f"/meetings/{meeting.id}/minutes"),
                user_id=reader.user_id,
                secret=True,
            )


def _list_decisions(lines: Sequence[ItemLine]) -> tuple[Listing, str]:
    """Return the meeting's first decisions as a list for a mail, and the words "and 2 more" if it has others."""
    outcomes = {
        "adopted": _("adopted"),
        "rejected": _("rejected"),
        "no_quorum": _("no quorum"),
        "tied": _("tied"),
        "further_ballot": _("further ballot"),
    }
    decisions = []
    for line in lines:
        for vote in line.held:
            if vote.detail.decision and not vote.vote.annulled_at and vote.vote.amends_id is None:
                decisions.append(vote.detail.decision)
        decisions += [decided.decision for decided in line.decided if decided.decision and not decided.annulled_at]

    items = []
    for decision in decisions:
        result = outcomes.get(decision.outcome)
        if not result:
            # Any other outcome is that of an election.
            result = "; ".join(winners_of(loads(decision.result))) or _("vacant")
        items.append(
            Item(f"{decision.number} {decision.title}: {result}", note=ONLY_ADVICE if decision.advisory else "")
        )
    for line in lines:
        for decided in line.decided:
            if decided.decision is None:
                result = outcomes["adopted" if decided.result.is_adopted else "rejected"]
                items.append(Item(f"{decided.title}: {result}", note=_("It has no effect until it is confirmed.")))
    others = len(items[MOST_DECISIONS:])
    more = ngettext("and %(num)s more", "and %(num)s more", others) if others else ""
    return Listing(items[:MOST_DECISIONS], _("Decided:")), more


def send_correction_asked(meeting: Meeting, correction: Correction) -> None:
    """Tell the secretariat that a correction waits for its answer."""
    for user in list_holders({Role.SECRETARIAT}, today_here()):
        with translated_for(user):
            queue_mail(
                key=f"correction-asked:{correction.id}:{user.id}",
                to=user.email,
                subject=_("Correction to the minutes: %(title)s", title=meeting.shown_title),
                text=[_("%(by)s has asked for a correction:", by=correction.by), Quote(correction.text)],
                button=(_("Answer"), link(f"/meetings/corrections/{correction.id}/answer", Capacity.STAFF)),
                user_id=user.id,
            )


def send_correction_answered(meeting: Meeting, correction: Correction, reader: User) -> None:
    """Tell whoever asked for a correction what became of it, and how the text reads now."""
    with translated_for(reader):
        if correction.accepted:
            subject = _("Your correction was accepted: %(title)s", title=meeting.shown_title)
        else:
            subject = _("Your correction was not accepted: %(title)s", title=meeting.shown_title)
        parts = [
            Quote(correction.text, _("Your request")),
            Quote(correction.answer, _("Answer from %(by)s", by=correction.answered_by)),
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


def send_request_to_confirm(meeting: Meeting, reader: User, role: Actor, *, first_id: int) -> None:
    """Ask somebody to confirm decisions. ``first_id`` is the first that waits: adding more sends no second email."""
    with translated_for(reader):
        queue_mail(
            key=f"decisions-to-confirm:{meeting.id}:{first_id}:{reader.id}",
            to=reader.email,
            subject=_("Confirm the decisions: %(title)s", title=meeting.shown_title),
            text=[
                _("The decisions of this meeting have been written down. They take effect once you confirm them."),
                Facts([Fact(_("Meeting"), meeting.shown_title, wraps=True), Fact(_("Day"), meeting_day_text(meeting))]),
            ],
            button=(_("See the decisions"), link(f"/meetings/{meeting.id}/decisions", role.capacity_key)),
            user_id=reader.id,
        )


def send_request_to_confirm_minutes(meeting: Meeting, decided_in: Meeting, reader: User, role: Actor) -> None:
    with translated_for(reader):
        queue_mail(
            key=f"minutes-to-confirm:{meeting.id}:{revision_mark(meeting)}:{reader.id}",
            to=reader.email,
            subject=_("Confirm the corrected minutes: %(title)s", title=meeting.shown_title),
            text=[
                _(
                    "These minutes were corrected after the meeting of %(day)s began. Check that they say what it "
                    "approved.",
                    day=meeting_day_text(decided_in),
                ),
                Facts([Fact(_("Meeting"), meeting.shown_title, wraps=True), Fact(_("Day"), meeting_day_text(meeting))]),
            ],
            button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", role.capacity_key)),
            user_id=reader.id,
        )


def send_request_to_sign(meeting: Meeting, reader: User, *, as_writer: bool = False) -> None:
    """Ask whoever presided, or wrote them, to sign the approved minutes."""
    if as_writer:
        request = _("The minutes that you wrote have been approved. They now need your signature.")
    else:
        request = _("The minutes of the meeting that you chaired have been approved. They now need your signature.")
    with translated_for(reader):
        queue_mail(
            key=f"minutes-to-sign:{meeting.id}:{reader.id}",
            to=reader.email,
            subject=_("Sign the minutes: %(title)s", title=meeting.shown_title),
            text=[
                request,
                Facts([Fact(_("Meeting"), meeting.shown_title, wraps=True), Fact(_("Day"), meeting_day_text(meeting))]),
            ],
            button=(_("Sign the minutes"), link(f"/meetings/{meeting.id}/minutes", "")),
            user_id=reader.id,
        )
