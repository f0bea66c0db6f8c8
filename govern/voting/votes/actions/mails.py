"""The mails about votes: notices and changes. They say nothing of any ballot."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from secrets import token_hex
from typing import Any

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.invited import Invitation, list_invited_voters
from govern.people.accounts.queries.people import get_user, list_held
from govern.people.accounts.queries.signed_in import capacity_of
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import closing_text, link, zone_text
from govern.services.notifications.actions.notices import begin_notice, follow_notice, note_mails
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Fact, Facts, Parts, parts_of
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.roll import RollLine
from govern.voting.votes.models import Elector, Proxy, Vote
from govern.voting.votes.queries.access import find_ground, guarded_votes, seat_holder
from govern.voting.votes.queries.premises import premise_of_vote
from govern.voting.votes.queries.reach import notice_topic
from govern.voting.votes.queries.roll import roll_of_prepared
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.lifecycle import VoteState, state_of


@dataclass(frozen=True, slots=True)
class Letter:
    """What a mail says. ``go``: what can be done at ``path``, by default the page of the vote.

    ``inside``: what follows ``said`` for those who have no conflict of interest in the matter.
    ``perishable``: it is not sent once the vote's notice or closing has changed, or the vote has moved on.
    """

    subject: str
    said: Parts
    go: str = ""
    path: str = ""
    inside: Parts = ""
    perishable: bool = False
    enclosure: str = ""
    """A file for those who get ``inside``, as ``queue_mail`` names it."""


Writer = Callable[[], Letter]
"""Writes the letter in the language now in force."""
Reader = tuple[User, str]
"""A person, and the key of the role in which the mail concerns it; "" for whichever it wears."""


def tell(
    vote: Vote, readers: Iterable[Reader], key: str, write: Writer, invited: Iterable[tuple[Appointment, User]] = ()
) -> None:
    """Queue a mail about a vote for each reader, in their language and with only what they may read.

    ``write`` words the letter. ``key`` stands for what happened, so that nobody gets it twice. ``invited`` are people
    who could vote but have not accepted their invitation. Their address is not confirmed, so they get no words of a
    matter that is kept from anybody, and their button accepts the invitation.
    """
    roles = dict(readers)
    # Reversed, so that the first invitation of a person is the one that stays.
    invitations = {user: appointment for appointment, user in reversed(list(invited)) if user not in roles}
    question = get_motion(vote.motion_id).shown_title
    guarded = bool(invitations) and is_guarded(vote)
    for user in [*roles, *invitations]:
        invitation = invitations.get(user)
        with translated_for(user):
            letter = write()
            title = question
            text = parts_of(letter.said)
            # The address of somebody who has not accepted may be wrong, so even the title is left out.
            if invitation and vote.confidential:
                title = _("Vote %(number)s", number=vote.id)
                text = parts_of(f"{letter.subject}.")
            enclosure = ""
            # This part speaks of the matter itself, so it is not for a reader with a conflict of interest.
            if letter.inside and not (invitation and guarded) and may_read_words(user, vote):
                text += parts_of(letter.inside)
                enclosure = letter.enclosure
            text.append(Facts([Fact(_("Question"), title, wraps=True), *_state_facts(vote)]))
            path = letter.path or f"/votes/{vote.id}"
            button_text = str(letter.go or _("See the vote"))
            button = None
            if invitation:
                text.append(link_accepts(invitation))
                button = accepting_button(invitation, path)
            elif letter.path or vote.announced_at or vote.opens_at:  # before its notice nobody can see the vote
                button = (button_text, link(path, roles[user]))
            queue_mail(
                key=f"{key}-{user.id}",
                to=user.email,
                subject=f"{letter.subject}: {title}",
                text=text,
                button=button,
                user_id=user.id,
                enclosure=enclosure,
                secret=invitation is not None,
                premise=premise_of_vote(vote.id) if letter.perishable else "",
            )


def is_guarded(vote: Vote) -> bool:
    """Whether its words are closed to somebody, or may yet be."""
    return db.session.scalar(guarded_votes().where(Vote.id == vote.id)) is not None


def may_read_words(user: User, vote: Vote) -> bool:
    """Whether no conflict of interest, in any of its roles, keeps the person from the matter."""
    return find_ground(seat_holder(user.id, vote.body_id), vote) is None


def _state_facts(vote: Vote) -> list[Fact]:
    """Return the row of a mail that says that the vote is not open yet, or when it closes; none after its end."""
    state = state_of(vote, clock.now())
    if state is VoteState.PREPARED:
        return [Fact(_("Status"), _("Not open yet"))]
    if state is VoteState.OPEN and vote.room is not None:
        # Its stored end is only a limit for a vote that the chair forgets to close.
        return [Fact(_("Status"), _("Open until the chair closes it"))]
    if state is VoteState.OPEN:
        return [Fact(_("Closes"), closing_of(vote))]
    return []


def closing_of(vote: Vote) -> str:
    """When it closes, with the time zone: "Thu 24 Dec 2026, 24:00 (Lisbon)"; "" where no end is set."""
    if vote.closes_at is None:
        return ""
    return f"{closing_text(vote.closes_at)} ({zone_text()})"


def tell_roll(vote: Vote, what: str, write: Writer, *, without: Collection[str] = ()) -> None:
    """Write to everybody who may vote in an opened vote, or is invited to. ``what`` is part of the mail's key.

    ``without``: the parties that hear of it in another mail.
    """
    if vote.recorded:
        # It has no roll of its own.
        tell_expected(vote, what, write)
        return
    statement = select(Elector.member_id, Elector.seat_id).where(Elector.vote_id == vote.id, Elector.entitled.is_(True))
    electors = [elector for elector in db.session.execute(statement) if party_of(*elector) not in without]
    tell(vote, list_readers(electors), f"vote-{vote.id}-{what}", write, list_invited_for(electors))


def tell_result_readers(
    actor: Actor, vote: Vote, readers: Mapping[User, Appointment | None], what: str, write: Writer
) -> None:
    """Write to everybody who could vote, and to these other ``readers`` of the result with their invitations."""
    tell_roll(vote, what, write)
    # The result of a confidential vote gave the others only its number.
    if vote.confidential:
        return
    others = {user: invitation for user, invitation in readers.items() if user.id != actor.user_id}
    accepted = [(user, "") for user, invitation in others.items() if invitation is None]
    invited = [(invitation, user) for user, invitation in others.items() if invitation is not None]
    # The key spares voters a second email.
    tell(vote, accepted, f"vote-{vote.id}-{what}", write, invited)


def tell_expected(vote: Vote, what: str, write: Writer) -> None:
    """Write to everybody who could vote in a prepared vote if it opened today."""
    electors = [(line.member_id, line.seat_id) for line in _list_expected(vote)]
    tell(vote, list_readers(electors), f"vote-{vote.id}-{what}", write, list_invited_for(electors))


def send_notice(vote: Vote, write: Writer) -> None:
    """Give notice to everybody who could vote today, and keep the record of who is told."""
    lines = _list_expected(vote)
    begin_notice(notice_topic(vote.id), {party_of(line.member_id, line.seat_id): line.label for line in lines})
    send_owed_notices(vote, write, lines)


def send_owed_notices(vote: Vote, write: Writer, lines: Sequence[RollLine] | None = None) -> None:
    """Send the notice to whoever could vote today and has not had it. ``lines``: today's voters, if known."""
    if lines is None:
        lines = _list_expected(vote)
    electors = [(line.member_id, line.seat_id) for line in lines]
    members, seats = _members_and_seats(electors)
    invited = list_invited_for(electors)
    holders = [*list_voting_appointments(members, seats, today_here()), *invited]
    topic = notice_topic(vote.id)
    names = {party_of(line.member_id, line.seat_id): line.label for line in lines}
    owed = follow_notice(topic, names, [(party_of(post.member_id, post.seat_id), user.email) for post, user in holders])
    if not owed:
        return

    # A changed motion needs a second notice, and so does a corrected address.
    key = f"vote-{vote.id}-announced-{token_hex(4)}"
    readers = [(user, role) for user, role in list_readers(electors) if user.email in owed]
    tell(vote, readers, key, write, [(post, user) for post, user in invited if user.email in owed])
    told = [(post, user) for post, user in holders if user.email in owed]
    note_mails(topic, [(party_of(post.member_id, post.seat_id), f"{key}-{user.id}") for post, user in told])


def _list_expected(vote: Vote) -> list[RollLine]:
    roll = roll_of_prepared(vote, get_profile(vote.profile_id), today_here())
    return [line for line in roll if line.entitled]


def tell_elector(vote: Vote, member_id: int | None, seat_id: int | None, key: str, write: Writer) -> list[str]:
    """Write to those who vote for one member or one seat, or are invited to. Return the keys of the mails."""
    electors = [(member_id, seat_id)]
    readers = list_readers(electors)
    invited = list_invited_for(electors)
    tell(vote, readers, key, write, invited)
    users = [user for user, _role in readers] + [user for _post, user in invited]
    return [f"{key}-{user.id}" for user in users]


def tell_delegate(arguments: Mapping[str, Any]) -> None:
    """Tell a member's delegate who has cast its ballot, never how. It runs as a job after such a ballot."""
    elector = db.session.get_one(Elector, arguments["elector"])
    vote = get_vote(elector.vote_id)
    caster_id = arguments["user"]
    # A job queued by version 0.1 has no "proxy": it names the proxy as a negative user.
    proxy_id = arguments.get("proxy", max(-(caster_id or 0), 0))
    if proxy_id:
        name = db.session.get_one(Proxy, proxy_id).holder_name
    else:
        name = get_user(caster_id).name
    delegates = []
    # The first list has the members, the second the seats. Only a member has a delegate; no member has the key 0.
    for appointment, user in list_voting_appointments([elector.member_id or 0], [], today_here()):
        if appointment.role is Role.DELEGATE and user.id != caster_id:
            delegates.append((user, capacity_of(appointment)))

    def write() -> Letter:
        message = _("%(name)s has voted on behalf of %(member)s.", name=name, member=elector.label)
        is_open = state_of(vote, clock.now()) is VoteState.OPEN
        button_text = _("Check if you can still change the vote") if is_open else _("See the vote")
        return Letter(_("Somebody else has cast your vote"), message, button_text)

    # One mail for each caster. A proxy is told from a user by its negative sign.
    tell(vote, delegates, f"cast-for-{elector.id}-{caster_id or -proxy_id}", write)


def list_readers(electors: Iterable[Any]) -> Sequence[Reader]:
    """Everybody who may cast the vote of one of these (member, seat), once, also who may do so for several."""
    members, seats = _members_and_seats(electors)
    appointments = list_voting_appointments(members, seats, today_here())
    return list({user.id: (user, capacity_of(appointment)) for appointment, user in reversed(appointments)}.values())


def list_invited_for(electors: Iterable[Any]) -> Sequence[Invitation]:
    """Everybody who could cast the vote of one of these (member, seat) by accepting an invitation."""
    members, seats = _members_and_seats(electors)
    return list_invited_voters(members, seats, today_here())


def _members_and_seats(electors: Iterable[Any]) -> tuple[set[int], set[int]]:
    """Sort pairs of (member id, seat id) into members that vote themselves, and seats."""
    members = set()
    seats = set()
    for member_id, seat_id in electors:
        if seat_id:
            seats.add(seat_id)
        else:
            members.add(member_id)
    return members, seats


def reader(user_id: int, label: str = "") -> Reader:
    """Return a person in the role with this label or, without a label, in their first role for a member."""
    for appointment, appointment_label in list_held(user_id, today_here()):
        if label:
            fits = appointment_label == label
        else:
            fits = appointment.kind is Capacity.MEMBER
        if fits:
            return get_user(user_id), capacity_of(appointment)
    return get_user(user_id), ""


def answer_key(*message: object) -> str:
    """Return a part of a mail's key, so that the same answer is mailed once and a changed one again."""
    return sha256_hex(canonical_text([str(part) for part in message]).encode())[:12]
