"""Prepare votes between options, cast ballots in them, and give seats to the elected."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date
from functools import partial
from secrets import token_hex
from typing import Any

from sqlalchemy import delete

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.mails import appointed as tell_appointed
from govern.people.accounts.actions.people import appoint
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.bodies.queries import get_body_by_id, list_seats
from govern.people.members.queries.register import list_colleges
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.elections.models import Contest, ContestOption, ContestReserve
from govern.voting.elections.queries import (
    Place,
    elected_of,
    find_successor,
    get_contest,
    plan_seats,
)
from govern.voting.elections.rules import (
    Asked,
    ContestDraft,
    Method,
    Order,
    RoomCount,
    Standing,
    check_answer,
    check_bylaw,
    check_contest,
    check_ready,
    check_room_count,
    commitment_of,
    draw,
    further_conditions,
    is_added_up,
    noticed,
    plain_label,
    seed_of,
    vacancies,
)
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.casting import BallotSlot, check_paper, replace_ballot, until_stored
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision, Motion, OptionBallot, Vote
from govern.voting.votes.queries.ballots import find_voter
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.room import list_voices
from govern.voting.votes.queries.votes import get_motion, lock_vote
from govern.voting.votes.rules import ballots, lifecycle
from govern.voting.votes.rules.ballots import ON_PAPER, Content
from govern.voting.votes.rules.lifecycle import Room, VoteKind, VoteState, check_open, state_of

# --- Preparing votes between options, and nominations.


def prepare_contest(actor: Actor, motion: Motion, profile: RuleProfile, draft: ContestDraft) -> Vote:
    """Put a choice between options to the body of ``profile``; InputError with every fault of ``draft``.

    Of the profile's rule the quorum, the roll and the days count; the criteria are for motions.
    """
    check_contest(draft, _colleges())
    check_bylaw(draft, terms_of(profile))
    vote = prepare_vote(actor, motion, profile)
    vote.kind, vote.electorate = VoteKind.OPTIONS, draft.electorate
    contest = Contest(vote_id=vote.id, **_values(draft))
    db.session.add(contest)
    db.session.flush()
    _add_reserves(vote.id, draft)
    _enter_options(vote.id, draft, [])
    record(actor, "contest.prepared", "vote", vote.id, after=_audit_values(draft))
    return vote


def revise_contest(actor: Actor, vote: Vote, draft: ContestDraft) -> None:
    """Change a prepared contest; answers to nominations that stay are kept. RuleBrokenError once it has opened.

    Notice of it is taken back where it asks for something else.
    """
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened and cannot be changed."))
    sheet = get_contest(vote.id)
    if sheet.contest.follows:
        raise RuleBrokenError(_("This ballot follows from the one before and cannot be changed."))
    check_contest(draft, _colleges())
    check_bylaw(draft, terms_of(get_profile(vote.profile_id)))
    before = sheet.draft
    for name, value in _values(draft).items():
        setattr(sheet.contest, name, value)
    vote.electorate = draft.electorate
    db.session.execute(delete(ContestReserve).where(ContestReserve.vote_id == vote.id))
    _add_reserves(vote.id, draft)
    _enter_options(vote.id, draft, sheet.options)
    if noticed(get_contest(vote.id).draft) != noticed(before):
        vote.announced_at = None
    record(actor, "contest.revised", "vote", vote.id, before=_audit_values(before), after=_audit_values(draft))


def answer_nomination(actor: Actor, option: ContestOption, standing: Standing, *, note: str = "") -> None:
    """Accept or decline; the person answers itself, or the secretariat records the answer it was given."""
    vote = lock_vote(option.vote_id)
    prepared = state_of(vote, clock.now()) is VoteState.PREPARED
    check_answer(standing, prepared=prepared)
    before = {"standing": option.standing}
    option.standing, option.answered_at = standing, clock.now()
    db.session.flush()
    after = {"option": option.label, "standing": standing, "note": note.strip()}
    record(actor, f"nomination.{standing}", "vote", vote.id, before=before, after=after)


def withdraw_candidate(actor: Actor, option: ContestOption) -> None:
    """A candidate leaves an open election: its marks elect nobody, and rankings go on to the next name."""
    vote = lock_vote(option.vote_id)
    check_open(state_of(vote, clock.now()))
    sheet = get_contest(vote.id)
    if sheet.contest.asked is not Asked.PERSONS or option not in sheet.standing:
        raise RuleBrokenError(_("%(name)s is not a candidate in this vote.", name=option.label))
    if sheet.standing == [option]:
        raise RuleBrokenError(_("Nobody else stands. The secretariat must withdraw the vote."))
    option.standing, option.answered_at = Standing.WITHDRAWN, clock.now()
    db.session.flush()
    record(actor, "nomination.withdrawn", "vote", vote.id, after={"option": option.label})

    def write() -> mails.Letter:
        said = _("%(name)s has withdrawn and cannot be elected.", name=option.label)
        return mails.Letter(_("A candidate has withdrawn"), _("The vote goes on with the others."), inside=said)

    if vote.room is None:
        mails.tell_roll(vote, f"withdrew-{option.id}", write)


def _colleges() -> set[str]:
    return {college.code for college in list_colleges()}


def _values(draft: ContestDraft) -> dict[str, object]:
    return {
        "asked": draft.asked,
        "method": draft.method,
        "seats": draft.seats,
        "most": draft.most,
        "top": draft.top,
        "order_rule": draft.order,
        "budget_minor": draft.budget_minor if draft.asked is Asked.PROJECTS else 0,
        "body_id": draft.body_id if draft.asked is Asked.PERSONS else None,
        "public_input": " ".join(draft.public_input.split()),
    }


def _add_reserves(vote_id: int, draft: ContestDraft) -> None:
    for college, seats in draft.reserved.items():
        if seats:
            db.session.add(ContestReserve(vote_id=vote_id, college=college, seats=seats))
    db.session.flush()


def _enter_options(vote_id: int, draft: ContestDraft, earlier: Sequence[ContestOption]) -> None:
    """The options anew, in the order given; who was nominated under the same name keeps its answer."""
    answers = {(plain_label(option.label), option.user_id): (option.standing, option.answered_at) for option in earlier}
    db.session.execute(delete(ContestOption).where(ContestOption.vote_id == vote_id))
    for option in draft.options:
        first = Standing.NOMINATED if draft.asked is Asked.PERSONS else Standing.ACCEPTED
        standing, answered_at = answers.get((plain_label(option.label), option.user_id), (first, None))
        values = {"college": option.college, "cost_minor": option.cost_minor, "user_id": option.user_id}
        texts = {"label": plain_label(option.label), "detail": option.detail.strip(), "sponsor": option.sponsor.strip()}
        db.session.add(ContestOption(vote_id=vote_id, standing=standing, answered_at=answered_at, **texts, **values))
        db.session.flush()


def _audit_values(draft: ContestDraft) -> dict[str, object]:
    told = {"asked": draft.asked, "method": draft.method, "seats": draft.seats, "reserved": dict(draft.reserved)}
    return told | {"electorate": draft.electorate, "options": [plain_label(option.label) for option in draft.options]}


ASKED = ("asked", "method", "seats", "most", "top", "order_rule", "budget_minor", "body_id", "follows")


OFFERED = ("label", "detail", "sponsor", "college", "cost_minor", "user_id", "standing", "answered_at")


def copy_contest(vote_id: int, further_id: int) -> None:
    """What was asked, with the options that stood. The public input of the lot is given anew."""
    sheet = get_contest(vote_id)
    db.session.add(Contest(vote_id=further_id, **_kept(sheet.contest, ASKED)))
    db.session.flush()
    _add_reserves(further_id, sheet.draft)
    for option in sheet.standing:
        db.session.add(ContestOption(vote_id=further_id, **_kept(option, OFFERED)))
        db.session.flush()


def prepare_further(vote: Vote, count: Mapping[str, Any]) -> None:
    """Prepare the run-off or the repeat that a stored count asks for; the notice of the first ballot holds for it."""
    sheet, motion, asked = get_contest(vote.id), get_motion(vote.motion_id), count["further"]
    conditions = further_conditions(sheet.frozen, count["winners"], asked["for"])
    number = conditions["ballot"]
    title = _ballot_title(motion.title.removesuffix(_ballot_title("", number - 1)), number)
    again = draft_motion(SYSTEM, title=title, text=vote.text, mover=motion.mover, subjects=[], follows=motion)
    further = prepare_vote(SYSTEM, again, get_profile(vote.profile_id), follows=vote)
    further.kind, further.electorate = vote.kind, vote.electorate
    further.announced_at = vote.announced_at or clock.now()
    won = [option.college for option in sheet.options if option.label in count["winners"]]
    left = vacancies(sheet.contest.seats, sheet.reserved, won)
    draft = replace(
        sheet.draft,
        options=[option for option in sheet.draft.options if option.label in asked["options"]],
        seats=asked["seats"],
        most=asked["seats"] if sheet.contest.method is Method.APPROVAL else None,
        reserved={college: seats for college, seats in left.items() if college},
    )
    db.session.add(Contest(vote_id=further.id, follows=canonical_text(conditions), **_values(draft)))
    db.session.flush()
    _add_reserves(further.id, draft)
    _enter_options(further.id, draft, sheet.options)
    record(SYSTEM, "contest.prepared", "vote", further.id, after=_audit_values(draft) | {"follows": vote.id})


def _ballot_title(title: str, number: int) -> str:
    return in_cluster_language(_("%(title)s, ballot %(number)s", title=title, number=number))


def _kept(row: object, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name) for name in names}


# --- What opening freezes of a vote between options, and the lot it draws.


def freeze_contest(actor: Actor, vote: Vote, planned: Opening, roll_hash: str) -> None:
    """For votes' signal opened: fix method, options and seats, draw the lot, and publish both in the log.

    Before anybody can cast a ballot. Those whom the by-law bars are left off it.
    """
    if vote.kind is not VoteKind.OPTIONS:
        return
    sheet = get_contest(vote.id)
    for option in sheet.options:
        if option.id in planned.asked.barred:
            _bar(actor, vote, option, planned.asked.barred[option.id])
    check_ready([(option.label, option.standing) for option in sheet.able])
    sheet = replace(sheet, conditions=planned.asked.conditions)
    contest, standing = sheet.contest, sheet.standing
    for number, option in enumerate(standing, 1):
        option.number = number
    contest.frozen = canonical_text(sheet.frozen)
    contest.frozen_hash, contest.roll_hash = sha256_hex(contest.frozen.encode()), roll_hash
    contest.seed = seed_of(contest.frozen_hash, vote.text_hash, roll_hash, contest.public_input)
    labels = [option.label for option in standing]
    contest.tie_order = canonical_text(draw(contest.seed, "tie", labels))
    by_lot = contest.order_rule is Order.RANDOM
    shown = draw(contest.seed, "order", labels) if by_lot else list(range(1, len(labels) + 1))
    contest.shown_order = canonical_text(shown)
    db.session.flush()
    after = {
        name: getattr(contest, name) for name in ("frozen_hash", "public_input", "seed", "tie_order", "shown_order")
    }
    record(actor, "contest.frozen", "vote", vote.id, after=after)


def _bar(actor: Actor, vote: Vote, option: ContestOption, why: str) -> None:
    """Leave a candidate off the ballot and tell it; the log does not say why, which is between it and its member."""
    option.barred = in_cluster_language(why)
    record(actor, "nomination.barred", "vote", option.vote_id, after={"option": option.label})
    if option.user_id is not None:
        mails.tell(vote, [mails.reader(option.user_id)], f"barred-{option.id}", partial(_barred, why))


def _barred(why: str) -> mails.Letter:
    said = _("The vote has opened. By its rule only persons whose members can all vote themselves can be elected.")
    then = _("Once that is settled you can be nominated again.")
    return mails.Letter(_("You are not a candidate"), f"{said}\n\n{why}\n\n{then}")


# --- Casting a ballot between options, and giving seats to those who were elected.


def cast_content(actor: Actor, vote_id: int, content: Content, *, mandate: str = "") -> str:
    """Cast or replace the ballot of the member or seat ``actor`` acts for; returns the receipt code.

    ``content`` was read by votes.rules.ballots for this vote; ``mandate`` as in votes.actions.cast_by_key.
    RuleBrokenError when the vote is not open at this instant, or the person has voted for another elector;
    NotAllowedError, saying why and what to do, when the roll gives no vote.
    """
    return until_stored(lambda: put_content(actor, vote_id, content, _check(actor, vote_id, mandate)))


def _check(actor: Actor, vote_id: int, mandate: str) -> BallotSlot:
    paper = find_voter(actor, vote_id, cast=OptionBallot)
    if paper is None or paper.kind is not VoteKind.OPTIONS:
        raise NotFoundError
    # The clock is read behind the lock: a ballot that waited for it beyond the closing time is too late.
    now = clock.now()
    check_open(state_of(paper, now))
    if paper.room is Room.PAPER:
        raise RuleBrokenError(ON_PAPER)
    if paper.secret:
        raise RuleBrokenError(_("This vote is secret. Cast your ballot on its page."))
    return check_paper(actor, paper, now, mandate)


def put_content(actor: Actor, vote_id: int, content: Content, slot: BallotSlot) -> str | None:
    """Store a ballot whose caster was checked, and its commitment in the log; returns the receipt code.

    None, and nothing is stored, where another ballot of the elector has come between (casting.until_stored).
    """
    salt, written = token_hex(16), ballots.to_bytes(content)
    committed = commitment_of(vote_id, slot.code, written, salt)
    receipt = lifecycle.receipt(committed)
    values = {"vote_id": vote_id, "content": written.decode(), "salt": salt, "receipt": receipt}
    if not replace_ballot(OptionBallot, slot, values):
        return None
    action = "marks.replaced" if slot.replaces else "marks.cast"
    record(actor, action, "vote", vote_id, after=slot.audit_values(committed))
    return receipt


def enter_count(actor: Actor, vote: Vote, count: RoomCount) -> None:
    """Keep the hands or papers of those in the room who cast no ballot on a phone; the vote is then to be closed."""
    vote = lock_vote(vote.id)
    sheet = get_contest(vote.id)
    if vote.room is None or vote.secret or vote.tallied_at or not is_added_up(sheet.frozen):
        raise RuleBrokenError(_("This vote cannot be counted by numbers."))
    voters = sum(voice.can_raise for voice in list_voices(vote))
    check_room_count(sheet.frozen, count, voters, on_paper=vote.room is Room.PAPER)
    counted = asdict(count) | {"tellers": [plain_label(name) for name in count.tellers]}
    sheet.contest.counted = canonical_text(counted)
    if vote.room is not Room.PAPER:
        vote.room = Room.NUMBERS
    db.session.flush()
    record(actor, "contest.counted", "vote", vote.id, after=counted)


def list_seated(decision: Decision, body_id: int) -> list[tuple[Appointment, User]]:
    """Who holds a seat by this decision, or will."""
    held = list_seat_holders([seat.id for seat in list_seats(body_id)], today_here(), coming=True)
    return [(post, user) for post, user in held if post.document.endswith(f" {decision.number}")]  # in any language


def decline_seat(actor: Actor, decision: Decision, label: str, *, move_up: bool) -> str:
    """Enter that somebody elected declines; the result stays as certified. Returns who moves up, "" for nobody."""
    vote = lock_vote(decision.vote_id)
    sheet = get_contest(vote.id)
    elected = elected_of(decision, sheet)
    if vote.annulled_at is not None or label not in elected:
        raise RuleBrokenError(_("%(name)s has no seat to decline.", name=label))
    option = next(each for each in sheet.options if each.label == label)
    if any(user.id == option.user_id for _post, user in list_seated(decision, sheet.contest.body_id or 0)):
        raise RuleBrokenError(_("%(name)s has taken the seat. End the appointment under People.", name=label))
    option.successor = find_successor(vote, sheet, label, elected) if move_up else ""
    option.declined_at = clock.now()
    db.session.flush()
    record(actor, "elected.declined", "decision", decision.id, after={"name": label, "successor": option.successor})
    return option.successor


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
    record(
        actor, "elected.seated", "decision", decision.id, after={"from": on, "seats": [_seat_values(p) for p in places]}
    )
    return places


def _seat_values(place: Place) -> dict[str, object]:
    return {"name": place.label, "seat": place.seat.id if place.seat else None, "again": place.sits_already}
