"""Enter a vote held on paper: one person adds its minutes, a second one compares them, and the members are told."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from govern.extensions import db
from govern.finance.dues.actions.tariffs import put_in_force
from govern.finance.dues.models import TariffDraft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.invited import list_invited_voters
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.second_person import check_second_person
from govern.services.attachments.queries import describe_papers
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Outcome, Quote
from govern.voting.bylaws.models import PaperVote, RuleProfile
from govern.voting.bylaws.queries.paper_votes import lock_paper_vote
from govern.voting.bylaws.queries.profiles import find_latest_version
from govern.voting.bylaws.rules.choices import ProfileStatus

MINUTES = "paper_vote"
"""The kind of place on which the minutes hang."""


def check_latest(profile: RuleProfile, day: date = date.max) -> None:
    """Raise RuleBrokenError where a version that is adopted already would replace this one by ``day``."""
    last = find_latest_version(profile.code, day)
    if last and (last.in_force_from, last.version) > (profile.in_force_from, profile.version):
        raise RuleBrokenError(
            _(
                "Version %(number)s applies from %(day)s and would replace this version. "
                "Enter the rule with a start date on or after that date.",
                number=last.version,
                day=last.in_force_from,
            )
        )


def enter(actor: Actor, vote: PaperVote, source: str, *, competition_confirmed: bool = False) -> PaperVote:
    """Let a vote wait for the second person. ``source`` says where it was held."""
    if not source.strip():
        raise InputError(_("Enter the meeting, date and agenda item where this decision was made."))
    vote.source = source.strip()
    vote.entered_at = clock.now()
    vote.entered_by_id = actor.user_id
    vote.entered_by = actor.signature
    db.session.add(vote)
    db.session.flush()
    after = {"title": vote.title, "source": vote.source}
    if competition_confirmed:
        after["competition_confirmed_by"] = actor.signature
    record(actor, "paper_vote.entered", "paper_vote", vote.id, after=after)
    return vote


def minutes_mark(vote: PaperVote) -> str:
    """Return a hash of the attached minutes, to notice whether they changed after somebody compared them."""
    return digest(describe_papers(MINUTES, vote.id))


def confirm(actor: Actor, vote: PaperVote, *, seen: str | None = None) -> None:
    """Vouch for what was entered, as the second person. ``seen``: a ``minutes_mark``."""
    check_second_person(actor.user_id, vote.entered_by_id)
    vote = _settle(actor, vote)
    minutes = describe_papers(MINUTES, vote.id)
    # The minutes of years gone by may be lost. Those of a vote held beside Govern are its only proof.
    if not minutes and not vote.earlier:
        raise RuleBrokenError(_("Add the minutes of the vote first."))
    if seen is not None and seen != minutes_mark(vote):
        raise RuleBrokenError(_("The minutes have changed since you opened this page. Check them again."))
    vote.confirmed = True
    # An entry of an earlier release may name its rule or tariff itself, and gets no place in the register.
    if vote.profile_id is not None:
        profile = db.session.get_one(RuleProfile, vote.profile_id)
        check_latest(profile)
        profile.status = ProfileStatus.ADOPTED
    elif vote.tariff_draft_id is not None:
        put_in_force(SYSTEM, db.session.get_one(TariffDraft, vote.tariff_draft_id), adopted_by=vote.source)
    record(actor, "paper_vote.confirmed", "paper_vote", vote.id, after={"title": vote.title, "papers": minutes})


def refuse(actor: Actor, vote: PaperVote) -> None:
    vote = _settle(actor, vote)
    if vote.profile_id is not None:
        db.session.get_one(RuleProfile, vote.profile_id).status = ProfileStatus.DROPPED
    record(actor, "paper_vote.refused", "paper_vote", vote.id, after={"title": vote.title})


def _settle(actor: Actor, vote: PaperVote) -> PaperVote:
    """Lock the paper vote and mark it as dealt with; RuleBrokenError if somebody else was quicker."""
    vote = lock_paper_vote(vote.id)
    if vote.settled_at is not None:
        raise RuleBrokenError(_("This request has already been decided."))
    vote.settled_at = clock.now()
    vote.settled_by = actor.signature
    return vote


class Reader(NamedTuple):
    """Somebody who votes for a member, or will after accepting the ``invitation``."""

    user: User
    invitation: Appointment | None

    @property
    def closing(self) -> list[str]:
        return [link_accepts(self.invitation)] if self.invitation else []

    def button(self, label: str, vote: PaperVote) -> tuple[str, str]:
        path = f"/votes/on-paper/{vote.id}"
        if self.invitation:
            return accepting_button(self.invitation, path)
        return str(label), link(path, "")


def list_people_to_tell(kept_by: Body | None, also_told: Sequence[User] = ()) -> list[Reader]:
    """Return who votes for the members, or who sits in the body that keeps a decision to itself, and ``also_told``."""
    today = today_here()
    members: Sequence[int] = []
    seats: Sequence[int] = []
    if kept_by is None:
        members = db.session.scalars(db.select(Member.id).where(on_the_roll(today))).all()
    else:
        seats = db.session.scalars(db.select(Seat.id).where(Seat.body_id == kept_by.id)).all()
    # Soon after moving in, most delegates have not accepted yet.
    readers = {user: Reader(user, invitation) for invitation, user in list_invited_voters(members, seats, today)}
    for _appointment, user in list_voting_appointments(members, seats, today):
        readers[user] = Reader(user, None)
    for user in also_told:
        readers.setdefault(user, Reader(user, None))
    return list(readers.values())


def tell_members(vote: PaperVote, readers: Sequence[Reader]) -> None:
    for reader in readers:
        user = reader.user
        with translated_for(user):
            message = _(
                "%(first)s has recorded a vote that was held on paper, and %(second)s has confirmed it: %(source)s.",
                first=vote.entered_by,
                second=vote.settled_by,
                source=vote.source,
            )
            then = _("If this is not what was decided, tell the chair.")
            subject = _("Decided on paper: %(title)s", title=vote.title)
            queue_mail(
                key=f"paper-vote-{vote.id}-{user.id}",
                to=user.email,
                subject=subject,
                text=[Outcome(subject), message, then, *reader.closing],
                button=reader.button(_("Read the decision and the minutes"), vote),
                more=[Quote(vote.text, _("Text of the decision"))],
                user_id=user.id,
            )
