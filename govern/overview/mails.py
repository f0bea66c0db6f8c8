"""The mail with results: one for each reader about all that is due, with a checkpoint that includes these decisions.

It goes to the roll, the auditors and the liaisons; where something follows for every member, to all delegates too.
Who is invited to vote and has not accepted yet gets it without the words of closed matters.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from fractions import Fraction
from json import loads

from sqlalchemy import delete, select

from govern import config
from govern.counting.numbers import readable
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.messages import gettext as _
from govern.meetings.models import AgendaItem, ItemVote, Meeting
from govern.overview import signals
from govern.overview.models import UntoldResult
from govern.overview.queries.register import states_on
from govern.overview.rules import DecisionState
from govern.people.accounts.actions.mails import link_accepts
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_holders
from govern.people.accounts.queries.terms import list_voting_posts
from govern.services.audit.queries import find_latest_head
from govern.services.audit.queries.checkpoints import find_decision_entry, sign_checkpoint
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules import MailKind
from govern.services.notifications.rules.shape import Outcome, Part, Quote
from govern.texts import plain
from govern.voting.bylaws.rules.roll import NO_QUORUM
from govern.voting.votes.actions.declaring import ADOPTED
from govern.voting.votes.actions.mails import accepting_button, list_invited_for
from govern.voting.votes.models import Decision, Elector, Vote
from govern.voting.votes.queries.access import find_ground, guarded_votes, seat_holder
from govern.voting.votes.queries.motions import readable as without_notation
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.routes.labels import OUTCOMES
from govern.voting.votes.rules.decisions import winners_of

LONGEST_WAIT = timedelta(hours=12)
"""For a meeting that nobody ends."""
LONGEST_WORDS = 3000
"""So many characters of the decisions' texts stand in one mail, shared out among them."""
GOOD = {"ok": True, "bad": False}
"""Whether an outcome with a tag of this kind is drawn as good news."""
FOLLOWS = {
    DecisionState.IN_FORCE: _("The decision is in force."),
    DecisionState.UNDER_REVIEW: _("The departments review it first. Until then it is not fully in force."),
    DecisionState.OBJECTED: _("A department has objected. It is not fully in force."),
    DecisionState.ANNULLED: _("The decision was annulled since."),
}


@dataclass(frozen=True, slots=True)
class Result:
    """``words``: those voted on; ``follows``: sentences; ``guarded``: somebody may have a conflict of interest.

    ``invitation``: the reader gets it only as somebody who is invited to this appointment.
    """

    decision: Decision
    vote: Vote
    words: str
    follows: Sequence[str]
    guarded: bool
    invitation: Appointment | None = None


def note_result(decision: Decision, *_rest: object) -> None:
    db.session.add(UntoldResult(decision_id=decision.id))


def tell_results() -> None:
    """Queue the mails about the decisions that are due; for the worker, after it has sealed."""
    due = [decision for decision in _list_waiting() if find_decision_entry(decision.id)]
    if not due:
        return
    db.session.execute(delete(UntoldResult).where(UntoldResult.decision_id.in_([each.id for each in due])))
    states, guarded = states_on(due, today_here()), set(db.session.scalars(guarded_votes()))
    told: dict[User, list[Result]] = defaultdict(list)
    for decision in due:
        for_all = list(filter(None, signals.consequences.send(decision)))
        follows = for_all or list(filter(None, [FOLLOWS.get(states[decision.id][0])]))
        vote = get_vote(decision.vote_id)
        words = plain(without_notation(vote.text)).strip()
        for user, invitation in _readers(vote, all_members=bool(for_all) and not vote.confidential).items():
            told[user].append(Result(decision, vote, words, follows, vote.id in guarded, invitation))
    note, key = sign_checkpoint(find_latest_head())
    for user, results in told.items():
        with translated_for(user):
            _write(user, results, f"{note}\n{key}")


def _list_waiting() -> Sequence[Decision]:
    """Untold decisions, but not those of a meeting that is still going on."""
    now = clock.now()
    running = ~ItemVote.moved, Meeting.starts_at <= now, Meeting.ended_at.is_(None), Meeting.cancelled_at.is_(None)
    held = select(ItemVote.vote_id).join(AgendaItem, AgendaItem.id == ItemVote.item_id)
    held = held.join(Meeting, Meeting.id == AgendaItem.meeting_id).where(*running, Meeting.ends_at > now - LONGEST_WAIT)
    statement = select(Decision).join(UntoldResult).where(Decision.vote_id.not_in(held))
    return db.session.scalars(statement.order_by(Decision.id).with_for_update(of=UntoldResult)).all()


def _readers(vote: Vote, *, all_members: bool) -> dict[User, Appointment | None]:
    """Each reader, with its invitation where it has not accepted yet."""
    roll = db.session.execute(select(Elector.member_id, Elector.seat_id).where(Elector.vote_id == vote.id)).all()
    members, seats = [member for member, seat in roll if member and not seat], [seat for _member, seat in roll if seat]
    roles = {Role.AUDITOR, Role.LIAISON, *([Role.DELEGATE] if all_members else [])}
    voters = (user for _post, user in list_voting_posts(members, seats, today_here()))
    invited: dict[User, Appointment | None] = {user: post for post, user in reversed(list_invited_for(roll))}
    return invited | dict.fromkeys([*voters, *list_holders(roles, today_here())])


def _is_kept_from(user: User, result: Result) -> bool:
    vote = result.vote
    if result.invitation is not None:
        return result.guarded
    return vote.confidential or (result.guarded and find_ground(seat_holder(user.id, vote.body_id), vote) is not None)


def _say(user: User, result: Result, room: int) -> tuple[Outcome, list[Part]]:
    """The outcome of one decision, whose text is fit for a subject, and what stands below it."""
    decision = result.decision
    if _is_kept_from(user, result):
        return Outcome(str(_("Decision %(number)s was taken", number=decision.number))), []
    stored = loads(decision.result)
    figures = [_figures(first) for first in stored.get("criteria", [])[:1] if decision.outcome != NO_QUORUM]
    winners = ", ".join(winners_of(stored))
    tag, word, _icon = OUTCOMES[decision.outcome]
    detail = "\n".join(filter(None, [*figures, winners]))
    outcome = Outcome(f"{word}: {decision.title} ({decision.number})", detail, GOOD.get(tag))
    return outcome, [*_words(result, room), *result.follows]


def _words(result: Result, room: int) -> list[Part]:
    """What was voted on. A text longer than ``room`` ends after a whole line, never within a number, and says so."""
    heading = _("What was decided") if result.decision.outcome == ADOPTED else _("What was put to the vote")
    if len(result.words) <= room:
        return [Quote(result.words, heading)]
    beginning, _break, _rest = result.words[:room].rpartition("\n")
    if not beginning.strip():
        return [_("The whole text is on the page of the decision.")]
    return [Quote(f"{beginning.rstrip()}\n…", heading), _("The whole text is on the page of the decision.")]


def _figures(criterion: Mapping[str, str]) -> str:
    votes = {answer: readable(Fraction(criterion[answer])) for answer in ("yes", "no", "abstain")}
    return str(_("%(yes)s for, %(no)s against, %(abstain)s abstained", **votes))


def _write(user: User, results: Sequence[Result], checkpoint: str) -> None:
    first = results[0].decision
    said = [_say(user, result, LONGEST_WORDS // len(results)) for result in results]
    text: list[Part] = []
    if len(results) == 1:
        subject = said[0][0].text
        button: tuple[str, str] = _("See the decision"), config.address(f"/decisions/{first.number}")
    else:
        subject = _("Results of %(count)s votes", count=len(results))
        button = _("See the decisions"), config.address("/decisions")
        text.append(subject)
    for outcome, below in said:
        text += [outcome, *below]
    invitation = next((result.invitation for result in results if result.invitation), None)
    if invitation is not None:
        text.append(link_accepts(invitation))
        button = accepting_button(invitation, f"/decisions/{first.number}")
    keep = _(
        "Keep this mail. With the lines below you can check at any time that nobody has changed the record: %(link)s",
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
        kind=MailKind.RESULTS,
        secret=invitation is not None,
    )
