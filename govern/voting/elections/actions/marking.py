"""Casting a ballot between options, and giving seats to those who were elected."""

from datetime import date
from secrets import token_hex

from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.mails import appointed as tell_appointed
from govern.people.accounts.actions.people import appoint
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.queries import get_body_by_id
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.elections.queries import Place, find_option_paper, get_contest, plan_seats
from govern.voting.elections.rules import commitment_of
from govern.voting.votes.actions.casting import Slot, check_paper, replace_ballot, until_stored
from govern.voting.votes.models import Decision, OptionBallot
from govern.voting.votes.queries.records import lock_vote
from govern.voting.votes.rules import contents, course
from govern.voting.votes.rules.contents import Content
from govern.voting.votes.rules.course import VoteKind, check_open, state_of

_COLUMNS = ("vote_id", "block", "content", "cast_at", "user_id", "rank", "salt", "receipt")


def cast_content(actor: Actor, vote_id: int, content: Content, *, mandate: str = "") -> str:
    """Cast or replace the ballot of the member or seat ``actor`` acts for; returns the receipt code.

    ``content`` was read by votes.rules.contents for this vote; ``mandate`` as in votes.actions.cast_by_key.
    RuleBrokenError when the vote is not open at this instant, or the person has voted for another elector;
    NotAllowedError, saying why and what to do, when the roll gives no vote.
    """
    return until_stored(lambda: put_content(actor, vote_id, content, _check(actor, vote_id, mandate)))


def _check(actor: Actor, vote_id: int, mandate: str) -> Slot:
    paper = find_option_paper(actor, vote_id)
    if paper is None or paper.kind is not VoteKind.OPTIONS:
        raise NotFoundError
    # The clock is read behind the lock: a ballot that waited for it beyond the closing time is too late.
    now = clock.now()
    check_open(state_of(paper, now))
    if paper.secret:
        raise RuleBrokenError(_("This vote is secret. Cast your ballot on its page."))
    return check_paper(actor, paper, now, mandate)


def put_content(actor: Actor, vote_id: int, content: Content, slot: Slot) -> str | None:
    """Store a ballot whose caster was checked, and its commitment in the log; returns the receipt code.

    None, and nothing is stored, where another ballot of the elector has come between (casting.until_stored).
    """
    salt, written = token_hex(16), contents.to_bytes(content)
    committed = commitment_of(vote_id, slot.code, written, salt)
    receipt = course.receipt(committed)
    values = (vote_id, slot.block, written.decode(), slot.at, slot.user_id, slot.rank, salt, receipt)
    if not replace_ballot(OptionBallot, slot, dict(zip(_COLUMNS, values, strict=True))):
        return None
    action = "marks.cast" if slot.standing is None else "marks.replaced"
    record(actor, action, "vote", vote_id, after=slot.told(committed))
    return receipt


def seat_elected(actor: Actor, decision: Decision, *, on: date) -> list[Place]:
    """Put everybody elected into a seat of the body from ``on``, or from the day after the last term ends.

    Who sits there already without an end stays. Returns the places.

    RuleBrokenError when the election was annulled, a person has no account, or too few seats are vacant: end the
    outgoing appointments first.
    """
    if lock_vote(decision.vote_id).annulled_at is not None:
        raise RuleBrokenError(_("This election was annulled, so it gives no seats."))
    sheet = get_contest(decision.vote_id)
    places = plan_seats(decision, sheet, on)
    missing = [place.label for place in places if place.user_id is None or place.seat is None]
    if missing:
        raise RuleBrokenError(
            _(
                "There is no vacant seat or no account for %(names)s. End the appointments of those who leave "
                "%(body)s, or add a seat.",
                names=missing,
                body=get_body_by_id(sheet.contest.body_id or 0).name,
            )
        )
    for place in places:
        if place.seat is None or place.user_id is None or place.sits_already:
            continue
        role = Role.CHAIR if place.seat.is_chair else Role.SEAT
        person = get_user(place.user_id)
        appointment = appoint(
            actor,
            person,
            Capacity.SEAT,
            role,
            valid_from=place.begins,
            seat_id=place.seat.id,
            document=in_cluster_language(_("Decision %(number)s", number=decision.number)),
        )
        tell_appointed(person, appointment, place.seat.label)
    record(actor, "elected.seated", "decision", decision.id, after={"from": on, "seats": [_told(p) for p in places]})
    return places


def _told(place: Place) -> dict[str, object]:
    return {"name": place.label, "seat": place.seat.id if place.seat else None, "again": place.sits_already}
