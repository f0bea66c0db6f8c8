"""The mails about ballot links: a new link in the place of a dead one, and the receipt of a ballot cast by one."""

from collections.abc import Mapping
from datetime import datetime
from secrets import token_hex
from typing import Any

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, SignInLink
from govern.people.accounts.queries.acting import list_acting_as
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.signed_in import capacity_of, find_actor
from govern.people.accounts.signals import VoteLinks
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link, moment_with_zone
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Part
from govern.voting.votes.actions.ballot_mails import title_for
from govern.voting.votes.actions.mails import list_invited_for
from govern.voting.votes.models import Elector, Vote
from govern.voting.votes.queries.attempts import follow_to_open_attempt
from govern.voting.votes.queries.links import (
    has_ended_since,
    is_link_current,
    is_voter_now,
    list_open_vote_ids,
    may_still_vote,
    offers_paper,
)
from govern.voting.votes.queries.premises import premise_of_being_open
from govern.voting.votes.queries.reminders import list_silent
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def find_voting_appointment(vote_id: int, dead: SignInLink) -> Appointment | None:
    """Return the appointment, accepted or not, by which the person may still vote in the role of this link."""
    vote = db.session.get(Vote, vote_id)
    if vote is None or state_of(vote, clock.now()) is not VoteState.OPEN:
        return None
    actor = find_actor(dead.user_id, dead.hat_key)
    for appointment in list_acting_as(dead.user_id, today_here()):
        if actor and capacity_of(appointment) == dead.hat_key:
            return appointment if may_still_vote(actor, vote) else None
    silent = [(elector.member_id, elector.seat_id) for elector in list_silent(vote.id)]
    for invitation, user in list_invited_for(silent):
        if user.id == dead.user_id and capacity_of(invitation) == dead.hat_key:
            return invitation
    return None


def mail_new_link(vote_id: int, appointment: Appointment) -> None:
    """Queue a new link to the ballot."""
    vote = get_vote(vote_id)
    if vote.closes_at is None:
        raise AssertionError("an open vote closes")
    user = get_user(appointment.user_id)
    address = make_ballot_link(user, appointment, next_url=f"/votes/{vote.id}", expires_at=vote.closes_at)
    with translated_for(user):
        text: list[Part] = [_("You can use the link once, until the vote closes. Do not forward it.")]
        button_text = _("Open your ballot")
        if appointment.awaits:
            text.append(link_accepts(appointment))
            button_text = _("Accept and open your ballot")
        queue_mail(
            key=f"new-ballot-link:{token_hex(8)}",
            to=user.email,
            subject=_(
                "Your new link to vote: %(title)s", title=title_for(vote, get_motion(vote.motion_id), appointment)
            ),
            text=text,
            button=(button_text, address),
            user_id=user.id,
            secret=True,
            urgent=True,
            premise=premise_of_being_open(vote.id),
        )


def mail_receipt(arguments: Mapping[str, Any]) -> None:
    """Job: tell a person that their link has cast a ballot. It reads no ballot, so it cannot name the choice."""
    elector = db.session.get_one(Elector, arguments["elector"])
    vote = get_vote(elector.vote_id)
    title = get_motion(vote.motion_id).shown_title
    user = get_user(arguments["user"])
    with translated_for(user):
        facts = {"member": elector.label, "moment": moment_with_zone(datetime.fromisoformat(arguments["at"]))}
        # A job that 0.6.0 left waiting is about a replacement, and has no receipt.
        if arguments.get("is_first"):
            subject = _("Your ballot was submitted: %(title)s", title=title)
            happened = _(
                "The ballot for %(member)s was submitted on %(moment)s, using a link that was emailed to you.", **facts
            )
        else:
            subject = _("Your ballot was replaced: %(title)s", title=title)
            happened = _(
                "The ballot for %(member)s was replaced on %(moment)s, using a link that was emailed to you.", **facts
            )
        text: list[Part] = [happened, _("If this was not you, tell the secretariat at once.")]
        if "receipt" in arguments:
            text.append(Facts([Fact(_("Receipt"), arguments["receipt"], wraps=True)]))
        queue_mail(
            key=f"ballot-receipt:{token_hex(8)}",
            to=user.email,
            subject=subject,
            text=text,
            button=(_("See the vote"), link(f"/votes/{vote.id}", arguments["role"])),
            user_id=user.id,
        )


VOTE_LINKS = VoteLinks(
    list_open=list_open_vote_ids,
    is_current=is_link_current,
    has_ended_since=has_ended_since,
    follow=follow_to_open_attempt,
    find_voter=find_voting_appointment,
    is_voter_now=is_voter_now,
    mail_new=mail_new_link,
    offers_paper=offers_paper,
)
