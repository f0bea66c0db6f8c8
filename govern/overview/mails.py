"""The email with results. Each reader gets one for all new decisions, with a checkpoint of the log that covers them.

It goes to the voters on the roll, the chair, the auditors and the liaisons who are not asked to review the decision.
Where a decision has consequences for every member, it goes to all delegates too. The secretariat gets the results of
online votes, which end without it. The treasurer gets those on budgets.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from fractions import Fraction
from typing import Any

from sqlalchemy import delete, select

from govern import config
from govern.counting.numbers import readable
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, ItemDecision, ItemVote, Meeting
from govern.meetings.queries.attendance import list_minutes_recipients
from govern.meetings.queries.decided import find_decided, find_earlier
from govern.meetings.queries.hidden_items import list_guarded_item_ids
from govern.overview import signals
from govern.overview.models import UntoldResult
from govern.overview.queries.register import states_on
from govern.overview.rules.decision_state import DecisionState
from govern.people.accounts.actions.login import accepting_button
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.people import list_chairs, list_holders
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.reviews.mails.notices import list_notified
from govern.services.audit.queries.checkpoints import find_decision_entry, sign_checkpoint
from govern.services.audit.queries.heads import find_latest_head
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.changes import list_of_changes, quote_difference
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.mail import MailKind
from govern.services.notifications.rules.shape import Outcome, Part, Quote
from govern.texts import plain
from govern.texts.differences import Difference, list_differences
from govern.voting.bylaws.actions.paper_votes import list_people_to_tell
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.elections.queries.particulars import describe_elections
from govern.voting.elections.rules.particulars import seat_words
from govern.voting.votes.actions.declaring import ADOPTED
from govern.voting.votes.actions.mails import list_invited_for
from govern.voting.votes.models import Decision, Elector, Vote
from govern.voting.votes.queries.access import barred_for, find_ground, guarded_votes, seat_holder
from govern.voting.votes.queries.advice import stricter_words
from govern.voting.votes.queries.documents import MotionDocument, list_documents, name_documents
from govern.voting.votes.queries.reach import VoteReach, reach_of_vote
from govern.voting.votes.queries.roll import roll_of_prepared
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.queries.wording import readable_motion
from govern.voting.votes.routes.labels import as_advice, outcome_tag
from govern.voting.votes.rules.decisions import NOT_COUNTED, ONLY_ADVICE
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.results import winners_of

LONGEST_WAIT = timedelta(hours=12)
"""How long after its planned end a meeting holds its results back, if nobody ends it."""
LONGEST_WORDS = 3000
"""How many characters of the decisions' texts one email quotes, shared equally among them."""
GOOD = {"ok": True, "bad": False}
"""Whether an outcome with a tag of this kind is drawn as good news."""
FOLLOWS = {
    DecisionState.IN_FORCE: _("The decision is in force."),
    DecisionState.UNDER_REVIEW: _(
        "Government departments will review the decision. It will not be fully in force until they have done so."
    ),
    DecisionState.OBJECTED: _("A department has objected. The decision is not fully in force."),
    DecisionState.ADVICE: ONLY_ADVICE,
    DecisionState.ANNULLED: _("The decision has since been annulled."),
}


@dataclass(frozen=True, slots=True)
class Result:
    """One decision, as one reader is to be told of it."""

    decision: Decision
    vote: Vote
    words: str
    """The text that was voted on."""
    documents: Sequence[MotionDocument]
    consequences: Sequence[str]
    guarded: bool
    """Somebody may have a conflict of interest in it."""
    reach: VoteReach
    corrects: str | None
    """The number of the decision in the same minutes that it replaces."""
    differences: Sequence[Difference]
    invitation: Appointment | None = None
    """Set where the reader is only invited to vote, and has not accepted yet."""


def note_result(decision: Decision, *_rest: object) -> None:
    """Remember that the result has yet to be sent. That has to wait until the log is sealed."""
    db.session.add(UntoldResult(decision_id=decision.id))


def hold_back_result(decision: Decision) -> bool:
    """Keep a miscounted result from being sent. Return False if it has gone out already."""
    untold = db.session.get(UntoldResult, decision.id, with_for_update=True)
    if untold is not None:
        db.session.delete(untold)
    return untold is not None


def tell_results() -> None:
    """Queue the emails about new decisions. The worker calls this after it has sealed the log."""
    # The checkpoint in the email must cover the decision, so one that is not sealed yet waits for the next round.
    decisions = [decision for decision in _list_untold() if find_decision_entry(decision.id)]
    if not decisions:
        return
    decision_ids = [decision.id for decision in decisions]
    db.session.execute(delete(UntoldResult).where(UntoldResult.decision_id.in_(decision_ids)))

    states = states_on(decisions, today_here())
    guarded_vote_ids = set(db.session.scalars(guarded_votes()))
    elections = describe_elections([decision.vote_id for decision in decisions])
    results_by_reader: dict[User, list[Result]] = defaultdict(list)
    for decision in decisions:
        vote = get_vote(decision.vote_id)
        state, _effect = states[decision.id]
        consequences = [sentence for sentence in signals.consequences.send(decision) if sentence]
        if not consequences and state in FOLLOWS:
            consequences = [FOLLOWS[state]]
        if decision.vote_id in elections and not vote.annulled_at:
            consequences += seat_words(elections[decision.vote_id].candidates)
        decided = find_decided(decision.id) if decision.stated else None
        earlier = find_earlier(decided.item, decided.replaces_number) if decided else None
        if decided and decided.replaces_number:
            consequences.append(_("This decision replaces decision %(number)s.", number=decided.replaces_number))
        # The text is in the cluster's language, so the totals and levels that are written into it must be too.
        with translated_for():
            words = plain(readable_motion(vote.text, vote.motion_id)).strip()
        documents = list_documents(vote.motion_id)
        result = Result(
            decision,
            vote,
            words,
            documents,
            consequences,
            guarded=vote.id in guarded_vote_ids,
            reach=reach_of_vote(vote),
            corrects=decided.replaces_number if decided else None,
            differences=list_differences(earlier.text, decided.text) if decided and earlier else [],
        )
        readers = list_result_readers(decision)
        if _must_reach_members(decision):
            readers = dict(list_people_to_tell(None)) | readers
        told: set[int] = set()
        # Whoever heard that the earlier one was undone must hear of this one too.
        if decided and earlier and earlier.annulled_at and earlier.annulled_at >= decision.declared_at:
            told = _list_told_by_minutes(decided)
        for user, invitation in readers.items():
            if user.id not in told:
                results_by_reader[user].append(replace(result, invitation=invitation))

    checkpoint, key = sign_checkpoint(find_latest_head())
    for user, results in results_by_reader.items():
        with translated_for(user):
            _queue_results(user, results, f"{checkpoint}\n{key}")


def _list_told_by_minutes(decided: ItemDecision) -> set[int]:
    """Return the accounts that hear of this correction with the approval of its minutes, and need no second email."""
    meeting = decided.item.meeting
    if meeting.approved_at is None or meeting.circulated_at is None or decided.written_at < meeting.circulated_at:
        return set()
    # They had its words with the corrected minutes, unless the item is guarded.
    if decided.result.binds_members or decided.item_id in list_guarded_item_ids(meeting.id):
        return set()
    return {person.user_id for person in list_minutes_recipients(meeting) if person.user_id}


def _must_reach_members(decision: Decision) -> bool:
    """Return whether it binds the members on the word of two people, so that each must be able to object."""
    return decision.stated is not None and decision.stated.binds_members


def _list_untold() -> Sequence[Decision]:
    """Return the decisions that were not sent yet. Those of a running meeting wait, to go out together after it."""
    now = clock.now()
    in_running_meeting = (
        select(ItemVote.vote_id)
        .join(AgendaItem, AgendaItem.id == ItemVote.item_id)
        .join(Meeting, Meeting.id == AgendaItem.meeting_id)
        .where(
            ~ItemVote.moved,
            Meeting.starts_at <= now,
            Meeting.ended_at.is_(None),
            Meeting.cancelled_at.is_(None),
            Meeting.ends_at > now - LONGEST_WAIT,
        )
    )
    statement = (
        select(Decision)
        .join(UntoldResult)
        .where(Decision.vote_id.not_in(in_running_meeting))
        .order_by(Decision.id)
        # The lock keeps two workers from both sending a result.
        .with_for_update(of=UntoldResult)
    )
    return db.session.scalars(statement).all()


def list_result_readers(decision: Decision) -> dict[User, Appointment | None]:
    """Return who is told the result. For somebody who is only invited, the value is that invitation."""
    today = today_here()
    vote = get_vote(decision.vote_id)
    roll: Sequence[Any]
    if vote.recorded:
        roll = roll_of_prepared(vote, get_profile(vote.profile_id), today)
    else:
        roll = db.session.execute(select(Elector.member_id, Elector.seat_id).where(Elector.vote_id == vote.id)).all()
    member_ids = [elector.member_id for elector in roll if elector.member_id and not elector.seat_id]
    seat_ids = [elector.seat_id for elector in roll if elector.seat_id]
    roles = {Role.AUDITOR}
    if vote.room is None and not vote.recorded:
        roles.add(Role.SECRETARIAT)
    if any(subject.kind == BUDGET_LINE for subject in subjects_of(vote.motion_id)):
        roles.add(Role.TREASURER)
    if not vote.confidential and any(signals.consequences.send(decision)):
        roles.add(Role.DELEGATE)

    readers: dict[User, Appointment | None] = {}
    # Backwards, so that a person's first invitation is the one that stays.
    for invitation, user in reversed(list_invited_for((line.member_id, line.seat_id) for line in roll)):
        readers[user] = invitation
    # Somebody who already has a role reads the email in that role, whatever else they are invited to.
    for _appointment, user in list_voting_appointments(member_ids, seat_ids, today):
        readers[user] = None
    for user in [*list_holders(roles, today), *_list_chairs_to_tell(vote)]:
        readers[user] = None
    # The notice of a review says that the decision is adopted, and the review tells of an annulment too.
    notified_ids = list_notified(decision.id)
    for user in list_holders({Role.LIAISON}, today):
        if user.id not in notified_ids:
            readers[user] = None
    return readers


def _list_chairs_to_tell(vote: Vote) -> list[User]:
    """Return the chairs of the board and of the body that decided, except those to whom the vote is closed."""
    chairs = []
    for body in list_bodies():
        if body.kind is not BodyKind.BOARD and body.id != vote.body_id:
            continue
        for chair in list_chairs(body.id):
            barred = barred_for(seat_holder(chair.id, body.id), vote)
            if vote.id not in barred.closed:
                chairs.append(chair)
    return chairs


def _is_kept_from(user: User, result: Result) -> bool:
    """Return whether the email may tell this reader no more than the number of the decision."""
    vote = result.vote
    if result.invitation is not None:
        # Nobody knows yet which interests an invited person has.
        return result.guarded
    if vote.confidential:
        return True
    if not result.guarded:
        return False
    conflict_of_interest = find_ground(seat_holder(user.id, vote.body_id), vote)
    return conflict_of_interest is not None


def _describe(user: User, result: Result, most_characters: int) -> tuple[Outcome, list[Part]]:
    """Return the outcome of one decision, whose text can serve as a subject, and the parts below it."""
    decision = result.decision
    if _is_kept_from(user, result):
        taken = str(_("Result %(number)s has been added to the register", number=decision.number))
        if result.corrects:
            taken = str(_("Decision %(number)s has been corrected", number=result.corrects))
        return Outcome(as_advice(taken) if decision.advisory else taken), []

    count = decision.shown_result
    details = []
    criteria = count.get("criteria", [])
    if criteria and decision.outcome != NO_QUORUM:
        # The first criterion is the main majority. The page of the decision has the others.
        details.append(_figures(criteria[0]))
    if stated := decision.stated:
        details += [stated.headline, *stated.remarks, f"{NOT_COUNTED}."]
    elif winners := ", ".join(winners_of(count)):
        details.append(winners)
    details += map(str, decision.tie_words)
    details += result.reach.sentences
    if stricter := stricter_words(result.vote):
        details.append(stricter)
    tone, word, _icon = outcome_tag(decision.outcome, advisory=decision.advisory)
    if result.corrects:
        word = _("Corrected")
    outcome = Outcome(f"{word}: {decision.shown_title} ({decision.number})", "\n".join(details), GOOD.get(tone))
    below = _quote_words(result, most_characters)
    if result.differences:
        below.append(list_of_changes([quote_difference(each) for each in result.differences]))
    return outcome, [*below, *name_documents(result.documents), *result.consequences]


def _quote_words(result: Result, most_characters: int) -> list[Part]:
    """Quote what was voted on. A long text is cut after a whole line, so that no amount is cut in half."""
    # The words of a written election name those elected, and those of a counted one only ask.
    stated = result.decision.stated
    is_adopted = stated.is_adopted if stated else result.decision.outcome == ADOPTED
    is_decided = is_adopted and not result.decision.advisory
    heading = _("Text of the decision") if is_decided else _("Text put to the vote")
    if len(result.words) <= most_characters:
        return [Quote(result.words, heading)]
    pointer = _("The full text is on the decision's page.")
    beginning, _break, _rest = result.words[:most_characters].rpartition("\n")
    if not beginning.strip():
        return [pointer]
    return [Quote(f"{beginning.rstrip()}\n…", heading), pointer]


def _figures(criterion: Mapping[str, str]) -> str:
    votes = {answer: readable(Fraction(criterion[answer])) for answer in ("yes", "no", "abstain")}
    return str(_("%(yes)s for, %(no)s against, %(abstain)s abstained", **votes))


def _queue_results(user: User, results: Sequence[Result], checkpoint: str) -> None:
    first = results[0].decision
    described = [_describe(user, result, LONGEST_WORDS // len(results)) for result in results]
    text: list[Part] = []
    button: tuple[str, str]
    if len(results) == 1:
        [(only_outcome, _below)] = described
        subject = only_outcome.text
        button = _("See the decision"), config.address(f"/decisions/{first.number}")
    else:
        if all(result.corrects for result in results):
            subject = _("%(count)s decisions have been corrected", count=len(results))
        elif any(result.decision.recorded for result in results):
            # What was only minuted may have been agreed without a vote.
            subject = _("%(count)s decisions have been taken", count=len(results))
        else:
            subject = _("Results of %(count)s votes", count=len(results))
        button = _("See the decisions"), config.address("/decisions")
        text.append(subject)
    for outcome, below in described:
        text += [outcome, *below]

    invitation = next((result.invitation for result in results if result.invitation), None)
    if invitation is not None:
        # An invited person cannot sign in yet, so the button accepts the invitation first.
        text.append(link_accepts(invitation))
        button = accepting_button(invitation, f"/decisions/{first.number}")
    keep = _(
        "Keep this email. The code below is a digital fingerprint of the records, and you do not need to read "
        "it. To check that nobody has changed the records, paste this email at %(link)s",
        link=config.address("/check"),
    )
    queue_mail(
        key=f"results:{first.id}:{user.id}",
        to=user.email,
        subject=subject,
        text=text,
        button=button,
        small=keep,
        proof=checkpoint,
        user_id=user.id,
        kind=None if any(_must_reach_members(result.decision) for result in results) else MailKind.RESULTS,
        secret=invitation is not None,
    )
