"""Write down an election that was held outside Govern, seat its slate once that is confirmed, and take it back."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import note_outcome
from govern.meetings.actions.decided import drop_slate, in_words, lock_draft, remove_leftovers, write_draft
from govern.meetings.actions.locks import lock_unapproved
from govern.meetings.models import AgendaItem, ItemDecision, Meeting, MinutedSeat, SettledElection
from govern.meetings.queries.decided import list_decided, pick_replaceable
from govern.meetings.queries.decided_checks import choose_election_rule
from govern.meetings.queries.decided_corrections import propose_words, why_not_correctable
from govern.meetings.queries.document import list_latest_for
from govern.meetings.queries.elected import (
    NOBODY_CHOSEN,
    PreparedElection,
    check_majority,
    count_announced_seats,
    list_known_people,
    list_prepared_elections,
    list_seats_of,
    slate_of,
)
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.rules.lifecycle import Outcome
from govern.people.accounts.actions.earlier_offices import add_without_account
from govern.people.accounts.actions.people import check_seat_owner
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.mailboxes import find_person
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.validity import last_instant_of
from govern.people.accounts.rules.names import same_name
from govern.people.bodies.actions.seats import add_elected_seat
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import count_ordinary_seats
from govern.people.bodies.rules import ORDINARY_SEAT
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.elections.actions.slates import seat_slate, unseat_slate
from govern.voting.elections.queries.slates import check_slate
from govern.voting.elections.rules.slates import word_election
from govern.voting.votes.actions.closing import end_undecided
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.decisions import list_entries_behind
from govern.voting.votes.queries.matters import MatterKind, Settlement
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules.minuted import StatedResult
from govern.voting.votes.rules.subjects import SubjectDraft


class Newcomer(NamedTuple):
    name: str
    email: str


@dataclass(frozen=True, eq=False)
class NewSeat:
    """A seat that the body does not have yet. ``office`` is one of the ``USUAL_OFFICES``."""

    body: Body
    office: str


@dataclass(frozen=True, slots=True)
class ElectionDraft:
    """What the writer says. ``elected`` has the id of a known person, or a newcomer, for seats of one body."""

    elected: Mapping[Seat | NewSeat, int | Newcomer]
    first_day: date
    last_day: date | None
    result: StatedResult
    further_words: str = ""


def add_election(
    actor: Actor, item: AgendaItem, draft: ElectionDraft, *, replaces: ItemDecision | None = None
) -> ItemDecision:
    """Write an election under an item. ``replaces``: the confirmed decision that gave it only in words."""
    lock_unapproved(item.meeting)
    if item.outcome is Outcome.NOT_REACHED:
        note_outcome(actor, item, None)
    written = list_decided(item.meeting_id)
    replaceable = {each: number for number, each in pick_replaceable(written).items() if each.item_id == item.id}
    if replaces is None:
        replaces = next((each for each in replaceable if each.is_election and each.annulled_at), None)
    elif replaces not in replaceable:
        raise InputError(_("Choose a decision from this meeting that has not already been replaced."))
    elif why := why_not_correctable(replaces):
        raise RuleBrokenError(why)

    decided = ItemDecision(item_id=item.id, writers="[]", title=item.shown_title, inquorate=False)
    before = ""
    if replaces is not None:
        decided.replaces_number = replaceable[replaces]
        decided.paragraphs = propose_words(replaces, list_latest_for(actor, item.meeting), written).paragraphs
    if replaces is not None and not replaces.annulled_at:
        decided.inquorate = replaces.inquorate
        before = in_words(replaces)
    _write(actor, item, decided, draft, before)
    return decided


def edit_election(actor: Actor, decided: ItemDecision, draft: ElectionDraft) -> None:
    """Change a written election, or make one of a draft that has only words so far."""
    lock_draft(decided)
    if decided.vote_id is not None:
        raise RuleBrokenError(_("This decision has already been entered."))
    meeting = decided.item.meeting
    decided.paragraphs = propose_words(decided, list_latest_for(actor, meeting), list_decided(meeting.id)).paragraphs
    _write(actor, decided.item, decided, draft, in_words(decided))


def _write(actor: Actor, item: AgendaItem, decided: ItemDecision, draft: ElectionDraft, before: str) -> None:
    _check_term(draft, day_of_meeting(item.meeting))
    earlier = drop_slate(decided) if decided.id else []
    added_ids = {row.seat_id for row in earlier if row.adds_seat}
    people: dict[Seat, User] = {}
    for wanted, chosen in draft.elected.items():
        if isinstance(wanted, NewSeat):
            seat = add_elected_seat(actor, wanted.body, wanted.office)
            added_ids.add(seat.id)
        else:
            seat = wanted
        people[seat] = _find_or_add(actor, chosen)
    _check_people(people, draft.first_day)
    settled = [each for each in list_prepared_elections(item) if _is_settled_by(each, list(people))]
    rule = get_profile(settled[0].vote.profile_id) if settled else choose_election_rule(item.meeting)
    sentences = []
    for seat, person in people.items():
        sentence = word_election(person.name, seat.full_name, draft.first_day, draft.last_day)
        words = in_cluster_language(sentence).split()
        if seat.id in added_ids:
            words.append(in_cluster_language(_("This seat is new.")))
        sentences.append(" ".join(words))
    columns = {
        "text": "\n\n".join(filter(None, [*sentences, draft.further_words])),
        "mover": decided.mover or "",
        "stated": draft.result.to_text(),
        "profile_id": rule.id,
    }
    write_draft(actor, item, decided, columns, before)
    check_majority(draft.result, terms_of(rule))

    days = {"first_day": draft.first_day, "last_day": draft.last_day}
    for seat, person in people.items():
        is_new = seat.id in added_ids
        db.session.add(MinutedSeat(decided_id=decided.id, seat_id=seat.id, user_id=person.id, adds_seat=is_new, **days))
    for election in settled:
        db.session.add(SettledElection(decided_id=decided.id, vote_id=election.vote.id))
    db.session.flush()
    remove_leftovers(actor, earlier)
    rows = list_seats_of(decided)
    _check_size(rows, settled)
    check_slate(rows[0].seat.body_id, slate_of(rows))


def _check_size(rows: Sequence[MinutedSeat], settled: Sequence[PreparedElection]) -> None:
    """Refuse new ordinary seats that make more than the notice announced."""
    body_id = rows[0].seat.body_id
    announced = count_announced_seats(settled, body_id)
    adds_ordinary = any(row.adds_seat and row.seat.facts == ORDINARY_SEAT for row in rows)
    if announced and adds_ordinary and count_ordinary_seats(body_id) > announced:
        raise InputError(
            _(
                "The new seats would give this body more ordinary seats than the notice announced (%(number)s). "
                "Use the seats that it already has first.",
                number=announced,
            )
        )


def _check_term(draft: ElectionDraft, held_on: date) -> None:
    if draft.first_day < held_on:
        raise InputError(_("The term cannot begin before the meeting, which was on %(day)s.", day=held_on))
    if draft.last_day is not None and draft.last_day < draft.first_day:
        raise InputError(_("The end date is before the start date. Change one of them."))
    if draft.last_day is not None and draft.last_day < today_here():
        raise InputError(_("The end date has passed. Choose a later one."))


def _find_or_add(actor: Actor, chosen: int | Newcomer) -> User:
    """Return the person. A newcomer gets no account and no email until the election is confirmed."""
    if not isinstance(chosen, Newcomer):
        return get_user(chosen)
    if person := find_person(chosen.email, chosen.name):
        return person
    # Under a second account, somebody could confirm their own election.
    known = db.session.scalars(select(User.name).where(User.id.in_(list_known_people())))
    if any(same_name(name, chosen.name) for name in known):
        raise InputError(
            _(
                "%(name)s is already in Govern. Choose them from the list. "
                "If you mean a different person, add something to the name to tell the two apart.",
                name=chosen.name,
            )
        )
    return add_without_account(actor, name=chosen.name, email=chosen.email.lower())


def _check_people(people: Mapping[Seat, User], first_day: date) -> None:
    if not people:
        raise InputError(NOBODY_CHOSEN)
    chosen = list(people.values())
    for seat, person in people.items():
        if chosen.count(person) > 1:
            raise InputError(
                _(
                    "You have selected %(name)s for more than one seat. Choose only one seat for this person.",
                    name=person.name,
                )
            )
        check_seat_owner(person, seat.id, max(first_day, today_here()))


def _is_settled_by(election: PreparedElection, seats: Sequence[Seat]) -> bool:
    if election.office_id is not None:
        return election.office_id in {seat.id for seat in seats}
    return election.body_id in {None, seats[0].body_id}


def follow_merge(duplicate: User, person: User) -> None:
    """Let the elections that wait seat the person, and not their second entry."""
    for row in db.session.scalars(select(MinutedSeat).filter_by(user_id=duplicate.id, appointment_id=None)).all():
        row.user_id = person.id


def _get_election(decision: Decision) -> ItemDecision:
    return db.session.scalars(select(ItemDecision).filter_by(decision_id=decision.id)).one()


def _is_minuted_election(vote: Vote, _subjects: Sequence[SubjectDraft]) -> bool:
    decided = db.session.scalar(select(ItemDecision).filter_by(vote_id=vote.id)) if vote.minuted else None
    return decided is not None and decided.is_election


def _seat_elected(settlement: Settlement) -> None:
    """Seat the slate of an election that has just been confirmed, and close the prepared ones that it settles."""
    decided = _get_election(settlement.decision)
    number = settlement.decision.number
    for vote_id in db.session.scalars(select(SettledElection.vote_id).filter_by(decided_id=decided.id)).all():
        vote = lock_vote(vote_id)
        if vote.opens_at is None and vote.withdrawn_at is None:
            reason = _("The election was held outside Govern. The result is decision %(number)s.", number=number)
            end_undecided(SYSTEM, vote, in_cluster_language(reason))
    rows = list_seats_of(decided)
    documents = dict.fromkeys(slate_of(rows), in_cluster_language(_("Decision %(number)s", number=number)))
    # The decision gives the seats, whoever confirms it.
    began = seat_slate(SYSTEM, documents, invites=True, handover_at=_end_of(decided.item.meeting))
    for row, appointment in zip(rows, began, strict=True):
        row.appointment_id = appointment.id
    db.session.flush()


def _end_of(meeting: Meeting) -> datetime:
    """Return when the meeting was over, at the latest now or at the end of the day on which it began."""
    return min(meeting.ended_at or meeting.ends_at, clock.now(), last_instant_of(day_of_meeting(meeting)))


def _unseat_elected(_actor: Actor, decision: Decision) -> Sequence[str]:
    """Take back the seats of a written election that has been undone or annulled, and return a sentence for each."""
    decided = _get_election(decision)
    began = [db.session.get_one(Appointment, row.appointment_id) for row in list_seats_of(decided)]
    document = in_cluster_language(_("Decision %(number)s has been annulled.", number=decision.number))
    # Two people undo what was entered wrongly. An election that is annulled took place, and its terms were served.
    by_mistake = any(entry.paper_vote.undo_asked_by_id for entry in list_entries_behind(decision.id))
    return unseat_slate(SYSTEM, began, document=document, by_mistake=by_mistake)


MINUTED_ELECTION = MatterKind(is_about=_is_minuted_election, carry_out=_seat_elected, undo=_unseat_elected)
