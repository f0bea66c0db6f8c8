"""The mails about votes: notices and changes. They say nothing of any ballot."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.people.accounts.actions.login import make_ballot_link
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import Invitation, list_invited_voters
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.accounts.rules import INVITATION_LIFETIME
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import closing_text, link, queue_mail, zone_text
from govern.services.notifications.rules.shape import Fact, Facts, Parts, parts_of
from govern.voting.bylaws.queries import get_profile
from govern.voting.votes.models import Elector, Proxy, Vote
from govern.voting.votes.queries.access import find_ground, guarded_votes, seat_holder
from govern.voting.votes.queries.roll import roll_of_prepared
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.lifecycle import (
    VoteState,
    state_of,
)


@dataclass(frozen=True, slots=True)
class Letter:
    """What a mail says. ``go``: what can be done at ``path``, by default the page of the vote.

    ``inside``: what follows ``said`` for those who have no conflict of interest in the matter.
    """

    subject: str
    said: Parts
    go: str = ""
    path: str = ""
    inside: Parts = ""


Writer = Callable[[], Letter]
"""Writes the letter in the language now in force."""
Reader = tuple[User, str]
"""A person, and the key of the role in which the mail concerns it; "" for whichever it wears."""


def tell(vote: Vote, readers: Iterable[Reader], key: str, write: Writer, invited: Iterable[Invitation] = ()) -> None:
    """Write to each of them once under this ``key``, which stands for what happened.

    ``invited``: who has not accepted yet. Such an address is not confirmed, so it gets no words of closed matters.
    """
    roles = dict(readers)
    invitations = {user: post for post, user in reversed(list(invited)) if user not in roles}
    question = get_motion(vote.motion_id).title
    guarded = bool(invitations) and is_guarded(vote)
    for user in [*roles, *invitations]:
        invitation = invitations.get(user)
        with translated_for(user):
            letter = write()
            title = question
            text = parts_of(letter.said)
            if invitation and vote.confidential:
                title = _("Vote %(number)s", number=vote.id)
                text = parts_of(f"{letter.subject}.")
            if letter.inside and not (invitation and guarded) and may_read_words(user, vote):
                text += parts_of(letter.inside)
            text.append(Facts([Fact(_("Question"), title, wraps=True), *_course(vote)]))
            path = letter.path or f"/votes/{vote.id}"
            go = str(letter.go or _("See the vote"))
            button = None
            if invitation:
                text.append(link_accepts(invitation))
                button = accepting_button(invitation, path)
            elif letter.path or vote.announced_at or vote.opens_at:  # before its notice nobody can see the vote
                button = (go, link(path, roles[user]))
            queue_mail(
                key=f"{key}-{user.id}",
                to=user.email,
                subject=f"{letter.subject}: {title}",
                text=text,
                button=button,
                user_id=user.id,
                secret=invitation is not None,
            )


def accepting_button(invitation: Appointment, path: str) -> tuple[str, str]:
    """The button that accepts an invitation and then leads to ``path``."""
    expires_at = clock.now() + INVITATION_LIFETIME
    address = make_ballot_link(invitation.user, invitation, next_url=path, expires_at=expires_at)
    return str(_("Accept the invitation and read more")), address


def is_guarded(vote: Vote) -> bool:
    """Whether its words are closed to somebody, or may yet be."""
    return db.session.scalar(guarded_votes().where(Vote.id == vote.id)) is not None


def may_read_words(user: User, vote: Vote) -> bool:
    """Whether no conflict of interest, in any of its roles, keeps the person from the matter."""
    return find_ground(seat_holder(user.id, vote.body_id), vote) is None


def _course(vote: Vote) -> list[Fact]:
    state = state_of(vote, clock.now())
    if state is VoteState.PREPARED:
        return [Fact(_("State"), _("Not open yet"))]
    if state is VoteState.OPEN:
        return [Fact(_("Closes"), closing_of(vote))]
    return []


def closing_of(vote: Vote) -> str:
    """When it closes, with the time zone: "Thu 24 Dec 2026, 24:00 (Lisbon)"; "" where no end is set."""
    if vote.closes_at is None:
        return ""
    zone = get_cluster().zone
    return f"{closing_text(vote.closes_at, zone)} ({zone_text(zone)})"


def tell_roll(vote: Vote, what: str, write: Writer) -> None:
    """To everybody who votes or voted, or is invited to; ``what`` tells this from other mails about the vote."""
    statement = select(Elector.member_id, Elector.seat_id).where(Elector.vote_id == vote.id, Elector.entitled.is_(True))
    electors = db.session.execute(statement).all()
    tell(vote, _people(electors), f"vote-{vote.id}-{what}", write, list_invited_for(electors))


def tell_expected(vote: Vote, what: str, write: Writer) -> None:
    """The same for a vote that has not opened: to everybody who would vote if it did today."""
    profile, day = get_profile(vote.profile_id), today_here()
    electors = [(line.member_id, line.seat_id) for line in roll_of_prepared(vote, profile, day) if line.entitled]
    tell(vote, _people(electors), f"vote-{vote.id}-{what}", write, list_invited_for(electors))


def tell_elector(vote: Vote, member_id: int | None, seat_id: int | None, key: str, write: Writer) -> None:
    """To those who vote for one member or one seat, or are invited to."""
    electors = [(member_id, seat_id)]
    tell(vote, _people(electors), key, write, list_invited_for(electors))


def tell_delegate(arguments: Mapping[str, Any]) -> None:
    """The job behind a ballot that somebody else has cast: tell the member's delegate who it was, never how."""
    elector, caster = db.session.get_one(Elector, arguments["elector"]), arguments["user"]
    proxy_id = arguments.get("proxy", max(-(caster or 0), 0))  # a job of version 0.1 has it as a negative person
    name = db.session.get_one(Proxy, proxy_id).holder_name if proxy_id else get_user(caster).name
    posts = list_voting_posts([elector.member_id or 0], [], today_here())
    delegates = [(user, capacity_of(post)) for post, user in posts if post.role is Role.DELEGATE and user.id != caster]

    def write() -> Letter:
        said = _("%(name)s has cast the vote of %(member)s.", name=name, member=elector.label)
        return Letter(_("Somebody else has cast your vote"), said, _("See whether you can still change it"))

    tell(get_vote(elector.vote_id), delegates, f"cast-for-{elector.id}-{caster or -proxy_id}", write)


def _people(electors: Iterable[Any]) -> Sequence[Reader]:
    """Everybody who may cast the vote of one of these (member, seat), once, also who may do so for several."""
    members, seats = _members_and_seats(electors)
    posts = list_voting_posts(members, seats, today_here())
    return list({user.id: (user, capacity_of(post)) for post, user in reversed(posts)}.values())


def list_invited_for(electors: Iterable[Any]) -> Sequence[Invitation]:
    """Everybody who could cast the vote of one of these (member, seat) by accepting an invitation."""
    members, seats = _members_and_seats(electors)
    return list_invited_voters(members, seats, today_here())


def _members_and_seats(electors: Iterable[Any]) -> tuple[set[int], set[int]]:
    members, seats = set[int](), set[int]()
    for member_id, seat_id in electors:
        (seats if seat_id else members).add(seat_id or member_id)
    return members, seats


def reader(user_id: int, label: str = "") -> Reader:
    """One person in the role with this label, or else in the first in which it acts for a member."""
    held = list_held(user_id, today_here())
    fitting = [capacity_of(post) for post, name in held if (name == label if label else post.kind is Capacity.MEMBER)]
    return get_user(user_id), next(iter(fitting), "")


def answer_key(*said: object) -> str:
    """The part of a mail's key by which the same answer is told once, and a changed one again."""
    return sha256_hex(canonical_text([str(part) for part in said]).encode())[:12]
