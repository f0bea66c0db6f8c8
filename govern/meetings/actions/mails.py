"""The mails about minutes, each in its reader's language."""

from collections.abc import Collection, Mapping, Sequence
from json import loads
from typing import NamedTuple

from flask_babel import gettext as _
from flask_babel import ngettext

from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.actions.task_lists import list_invited_tasks, list_own_tasks, tasks_by_reader
from govern.meetings.models import Correction, ItemDecision, Meeting
from govern.meetings.queries.approval import revision_mark
from govern.meetings.queries.attendance import list_minutes_recipients
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.draft_notes import list_draft_notes
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.queries.next_agenda import meeting_day_text
from govern.meetings.queries.participants import list_invited_readers, list_participants
from govern.meetings.queries.reach import minutes_topic
from govern.meetings.rules.corrections import describe_silence
from govern.meetings.rules.document import ENCLOSED_MINUTES
from govern.meetings.rules.lifecycle import Participant
from govern.people.accounts.actions.login import link_for_invited
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_holders
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules.sign_in import INVITATION_LIFETIME
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.notices import begin_notice, note_mails
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Part, Quote
from govern.voting.votes.rules.decisions import ONLY_ADVICE
from govern.voting.votes.rules.results import winners_of

MOST_DECISIONS = 20
"""Named in a mail; the others are in the minutes."""


class Recipients(NamedTuple):
    """Who is written to about minutes, each person once however many posts they have."""

    accepted: list[Participant]
    invited: list[Appointment]


def get_recipients(meeting: Meeting) -> Recipients:
    accepted = {person.user_id: person for person in list_minutes_recipients(meeting)}
    invited: dict[int, Appointment] = {}
    for invitation in list_invited_readers(meeting.body, list_participants(meeting.body, today_here())):
        if invitation.user_id not in accepted:
            invited.setdefault(invitation.user_id, invitation)
    return Recipients(list(accepted.values()), list(invited.values()))


def send_circulated(
    meeting: Meeting, recipients: Recipients, lines: Sequence[ItemLine], approved: Sequence[Meeting]
) -> None:
    """Tell each person what was decided, which tasks they have, and when silence approves the minutes.

    ``approved`` are earlier minutes that were sealed just now, of which this email tells too.
    """
    tasks = tasks_by_reader(meeting)
    draft_notes = list_draft_notes(meeting)
    keys = {}
    for reader in recipients.accepted:
        key = f"minutes-circulated:{meeting.id}:{reader.user_id}"
        keys[reader.user_id] = key
        with translated_for(reader):
            queue_mail(
                key=key,
                to=reader.email,
                subject=_describe_minutes(meeting),
                text=[
                    *_describe_circulated(meeting, approved),
                    *_list_decisions(lines, draft_notes),
                    list_own_tasks(tasks[reader.user_id]),
                ],
                button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", reader.role)),
                user_id=reader.user_id,
                enclosure=f"{ENCLOSED_MINUTES}:{meeting.id}",
            )
    for invitation in recipients.invited:
        with translated_for(invitation.user):
            own_tasks = list_invited_tasks(meeting, tasks[invitation.user_id], invitation)
            text = [*_describe_circulated(meeting, approved), own_tasks]
            key = f"minutes-waiting:{meeting.id}:{invitation.user_id}"
            send_to_invited(meeting, invitation, key=key, subject=_describe_minutes(meeting), text=text)
            keys[invitation.user_id] = key
    note_who_may_correct(meeting, recipients, keys)


def note_who_may_correct(meeting: Meeting, recipients: Recipients, keys: Mapping[int, str]) -> None:
    """Keep the record of whom the days for corrections were announced to. ``keys`` are those of the mails, by user."""
    people = list_participants(meeting.body, today_here())
    names = {party_of(person.member_id, person.seat_id): person.organisation for person in people}
    if meeting.body_kind is BodyKind.ASSEMBLY:
        names |= {party_of(member.id, None): member.name for member in list_roll(today_here())}
    mails = []
    readers: list[Participant | Appointment] = [*people, *recipients.accepted, *recipients.invited]
    for reader in readers:
        if reader.user_id in keys:
            mails.append((party_of(reader.member_id, reader.seat_id), keys[reader.user_id]))
    begin_notice(minutes_topic(meeting.id), names)
    note_mails(minutes_topic(meeting.id), mails)


def _describe_minutes(meeting: Meeting) -> str:
    return str(_("Minutes of %(day)s: %(title)s", day=meeting_day_text(meeting), title=meeting.shown_title))


def _describe_circulated(meeting: Meeting, approved: Sequence[Meeting]) -> list[Part]:
    return [
        _("The minutes of the %(body)s are ready.", body=meeting.body.name),
        Facts([Fact(_("Meeting"), meeting.shown_title, wraps=True)]),
        describe_silence(meeting.corrections_until),
        *(_describe_approval(earlier) for earlier in approved),
    ]


def _describe_approval(meeting: Meeting) -> str:
    """Say that minutes are approved, and which of their decisions were corrected. It quotes nothing."""
    sentences = [_("The minutes of %(day)s are approved.", day=meeting_day_text(meeting))]
    for decided in list_decided(meeting.id, ItemDecision.replaces_number.is_not(None)):
        if decided.decision is not None and not decided.annulled_at:
            sentences.append(
                _(
                    "Decision %(old)s has been corrected, and its new number is %(new)s.",
                    old=decided.replaces_number,
                    new=decided.decision.number,
                )
            )
    return " ".join(sentences)


def send_to_invited(meeting: Meeting, invitation: Appointment, *, key: str, subject: str, text: Sequence[Part]) -> None:
    """Send a new link that accepts the invitation and opens the minutes.

    Nobody has confirmed this address, and an email cannot be taken back, so ``text`` must not quote the minutes.
    """
    path = f"/meetings/{meeting.id}/minutes"
    address = link_for_invited(invitation, path, clock.now() + INVITATION_LIFETIME)
    queue_mail(
        key=key,
        to=invitation.user.email,
        subject=subject,
        text=[*text, link_accepts(invitation)],
        button=(_("Accept invitation and read minutes"), address),
        small=_(
            "This link is just for you and only works once. Do not forward it. Once you have used it,"
            " sign in here: %(page)s",
            page=link(path, capacity_of(invitation)),
        ),
        user_id=invitation.user_id,
        secret=True,
    )


def send_approved(meeting: Meeting, told: Collection[int]) -> None:
    """Tell the readers that the minutes are approved, except the users who are ``told`` in another way."""
    recipients = get_recipients(meeting)
    for reader in recipients.accepted:
        if reader.user_id in told:
            continue
        with translated_for(reader):
            queue_mail(
                key=f"minutes-approved:{meeting.id}:{reader.user_id}",
                to=reader.email,
                subject=_name_approved(meeting),
                text=[_describe_approval(meeting)],
                button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", reader.role)),
                user_id=reader.user_id,
            )
    for invitation in recipients.invited:
        if invitation.user_id in told:
            continue
        with translated_for(invitation.user):
            key = f"minutes-approved:{meeting.id}:{invitation.user_id}"
            text = [_describe_approval(meeting)]
            send_to_invited(meeting, invitation, key=key, subject=_name_approved(meeting), text=text)


def _name_approved(meeting: Meeting) -> str:
    return str(_("Approved minutes of %(day)s: %(title)s", day=meeting_day_text(meeting), title=meeting.shown_title))


def _list_decisions(lines: Sequence[ItemLine], draft_notes: Mapping[int, Sequence[str]]) -> tuple[Listing, str]:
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
        if not result and decision.stated:
            result = _("elected")
        elif not result:
            # Any other outcome is that of an election.
            result = "; ".join(winners_of(loads(decision.result))) or _("vacant")
        notes = [ONLY_ADVICE] if decision.advisory else []
        note = " ".join(map(str, [*notes, *decision.tie_words]))
        items.append(Item(f"{decision.number} {decision.title}: {result}", note=note))
    for line in lines:
        for decided in line.decided:
            if decided.decision is None:
                result = outcomes.get(decided.result.register_outcome, _("elected"))
                note = " ".join(map(str, draft_notes[decided.id]))
                items.append(Item(f"{decided.title}: {result}", note=note))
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
                _(
                    "The decisions made at this meeting have been recorded. "
                    "They will take effect once you confirm them."
                ),
                Facts(
                    [Fact(_("Meeting"), meeting.shown_title, wraps=True), Fact(_("Date"), meeting_day_text(meeting))]
                ),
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
                    "These minutes have been corrected. Check that they match what was approved at the meeting on "
                    "%(day)s.",
                    day=meeting_day_text(decided_in),
                ),
                Facts(
                    [Fact(_("Meeting"), meeting.shown_title, wraps=True), Fact(_("Date"), meeting_day_text(meeting))]
                ),
            ],
            button=(_("Read the minutes"), link(f"/meetings/{meeting.id}/minutes", role.capacity_key)),
            user_id=reader.id,
        )


def send_request_to_sign(
    meeting: Meeting, reader: User, *, as_writer: bool = False, as_successor: bool = False
) -> None:
    """Ask whoever presided, their successor, or whoever wrote them to sign the approved minutes."""
    with translated_for(reader):
        if as_writer:
            request = _("The minutes that you wrote have been approved. They now need your signature.")
        elif as_successor:
            request = _(
                "These minutes have been approved. The person who chaired the meeting cannot sign them in Govern, "
                "so they need your signature as the current chair."
            )
        else:
            request = _("The minutes of the meeting that you chaired have been approved. They now need your signature.")
        queue_mail(
            key=f"minutes-to-sign:{meeting.id}:{reader.id}",
            to=reader.email,
            subject=_("Sign the minutes: %(title)s", title=meeting.shown_title),
            text=[
                request,
                Facts(
                    [Fact(_("Meeting"), meeting.shown_title, wraps=True), Fact(_("Date"), meeting_day_text(meeting))]
                ),
            ],
            button=(_("Sign the minutes"), link(f"/meetings/{meeting.id}/minutes", "")),
            user_id=reader.id,
        )
