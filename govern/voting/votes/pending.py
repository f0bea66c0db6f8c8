"""To-do items about votes: a ballot to cast, a result to declare, a call that failed, a count that differs."""

from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import Select, and_, case, exists, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind, RareItems, Timing
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.notifications.queries import list_tellings
from govern.services.notifications.rules.notices import Telling, judge_reach, party_of
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision, Elector, Motion, Recount, Vote, VoteCall, VoteExtension, VoteReminder
from govern.voting.votes.queries.electors import TOOK_PART, is_away, is_own_elector
from govern.voting.votes.queries.lists import ballots_are_readable, in_state
from govern.voting.votes.queries.reach import call_topic
from govern.voting.votes.queries.recounts import unsettled
from govern.voting.votes.queries.reminders import list_silent
from govern.voting.votes.queries.turnouts import list_turnouts
from govern.voting.votes.rules.access import may_cast_ballot, may_manage_votes, may_propose_declaring
from govern.voting.votes.rules.decisions import may_manage_register
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.reminders import ReminderStage, is_late_call

BALLOT = PendingKind(
    name="vote",
    menu_entry="votes",
    icon="vote",
    action=_("Vote now"),
    headline_for_many=lambda num: ngettext("%(num)s vote is waiting for you", "%(num)s votes are waiting for you", num),
)
RESULT = PendingKind(
    name="declare",
    menu_entry="votes",
    icon="stamp",
    action=_("See the result"),
    headline_for_many=lambda num: ngettext("%(num)s result to declare", "%(num)s results to declare", num),
)
FAILED_CALL = PendingKind(
    name="call",
    menu_entry="votes",
    icon="vote",
    action=_("See why"),
    headline_for_many=lambda num: ngettext(
        "%(num)s vote could not be opened", "%(num)s votes could not be opened", num
    ),
)
RECOUNT = PendingKind(
    name="recount",
    menu_entry="votes",
    icon="scale",
    action=_("Compare"),
    headline_for_many=lambda num: ngettext(
        "A recount gives a different result for %(num)s decision",
        "A recount gives a different result for %(num)s decisions",
        num,
    ),
)
AT_RISK = PendingKind(
    name="vote_at_risk",
    menu_entry="votes",
    icon="triangle-alert",
    action=_("See the vote"),
    headline_for_many=lambda num: ngettext("%(num)s vote needs attention", "%(num)s votes need attention", num),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield the actor's to-do items about votes, each kind only for those who may act on it."""
    if may_cast_ballot(actor):
        yield from _ballots_to_cast(actor, today)
    if may_propose_declaring(actor):
        yield from _results_to_declare(actor)
    if may_manage_votes(actor):
        yield from _failed_calls()
    if may_manage_register(actor):
        yield from _recounts()


def _ballots_to_cast(actor: Actor, today: date) -> Iterator[PendingItem]:
    """Yield a to-do item for each open vote in which the actor's member or seat has not voted yet."""
    for vote in list_ballots_to_cast(actor, today):
        yield PendingItem(
            BALLOT,
            headline=_("Vote: %(title)s", title=vote.title),
            link=link_to("votes.show", vote_id=vote.id),
            detail=vote.elector_label,
            due_at=vote.due_at,
            timing=Timing.DEADLINE if vote.room is None else Timing.IN_MEETING,
        )


def list_ballots_to_cast(actor: Actor, today: date) -> Sequence[Any]:
    """Return the open votes that wait for the actor's member or seat, each with id, title and ``due_at``."""
    return fetch_rows(_select_ballots_to_cast(actor, today))


@build_once
def _select_ballots_to_cast(actor: Actor, _today: date) -> Select[*tuple[Any, ...]]:
    """Select the open votes in which the actor's member or seat can vote and has not.

    ``_today`` is only part of the key under which the statement is cached.
    """
    return (
        _select_votes()
        .add_columns(Vote.room, Elector.label.label("elector_label"))
        .join(Elector, and_(Elector.vote_id == Vote.id, is_own_elector(actor)))
        .where(
            in_state(VoteState.OPEN),
            Elector.entitled.is_(True),
            Elector.recused.is_(False),
            ~TOOK_PART,
            # In a meeting only those who are in the room can vote.
            ~is_away(actor.user_id),
        )
    )


def _results_to_declare(actor: Actor) -> Iterator[PendingItem]:
    """Yield a to-do item for each closed vote whose result the actor may declare."""
    for vote in fetch_rows(_select_undeclared()):
        # The secretariat declares every result; a chair those of their own body and of the assembly.
        is_theirs = actor.is_staff or vote.body_id == actor.body_id or vote.body_kind == BodyKind.ASSEMBLY
        if not is_theirs:
            continue
        yield PendingItem(
            RESULT,
            headline=_("Declare the result: %(title)s", title=vote.title),
            link=link_to("votes.show", vote_id=vote.id),
            detail=vote.rule_name,
            due_at=vote.due_at,
        )


@build_once
def _select_undeclared() -> Select[*tuple[Any, ...]]:
    """Select the closed votes whose result can be declared, with the body that voted."""
    # A secret vote cannot be declared until its key holders have opened the ballots.
    return (
        select_votes_with_rule()
        .add_columns(Vote.body_id, Body.kind.label("body_kind"))
        .join(Body, Body.id == Vote.body_id)
        .where(in_state(VoteState.CLOSED), ballots_are_readable())
    )


def _failed_calls() -> Iterator[PendingItem]:
    """List the second and later calls of a vote that were due to open by themselves, and could not."""
    for vote in fetch_rows(_select_failed_calls()):
        yield PendingItem(
            FAILED_CALL,
            headline=_("This vote could not be opened: %(title)s", title=vote.title),
            link=link_to("votes.show", vote_id=vote.id),
            detail=vote.trouble,
            due_at=vote.due_at,
        )


@build_once
def _select_failed_calls() -> Select[*tuple[Any, ...]]:
    """Select the further calls that the worker could not open, each with the stored reason (``trouble``)."""
    return (
        _select_votes()
        .add_columns(VoteCall.trouble)
        .join(VoteCall, VoteCall.vote_id == Vote.id)
        .where(in_state(VoteState.PREPARED), VoteCall.trouble != "")
    )


def _recounts() -> Iterator[PendingItem]:
    """Yield a to-do item for each decision that today's counting rules would decide otherwise, until it is settled."""
    for decision in fetch_rows(_select_recounts()):
        yield PendingItem(
            RECOUNT,
            headline=_("A recount gives a different result: %(title)s", title=decision.title),
            link=link_to("overview.recount", corrected_id=decision.id),
            detail=decision.number,
        )


@build_once
def _select_recounts() -> Select[*tuple[Any, ...]]:
    """Select the decisions that today's counting rules would decide otherwise, and that nobody has dealt with yet."""
    return (
        select(Decision.id, Decision.shown_title.label("title"), Decision.number)
        .join(Recount, Recount.decision_id == Decision.id)
        .join(Vote, Vote.id == Decision.vote_id)
        .where(unsettled())
        .order_by(Decision.id)
    )


def select_votes_with_rule() -> Select[*tuple[Any, ...]]:
    """Select votes with ``id``, ``title``, ``due_at`` and ``rule_name``."""
    return (
        _select_votes()
        .add_columns(RuleProfile.shown_name.label("rule_name"))
        .join(RuleProfile, RuleProfile.id == Vote.profile_id)
    )


def _select_votes() -> Select[*tuple[Any, ...]]:
    """Select what every to-do item about a vote shows: its key, its title and when it is due."""
    # A vote in a meeting is closed by hand, so it is due from the moment it opens.
    due_at = case((Vote.room.is_(None), Vote.closes_at), else_=Vote.opens_at)
    return (
        select(Vote.id, Motion.shown_title.label("title"), due_at.label("due_at"))
        .join_from(Vote, Motion, Motion.id == Vote.motion_id)
        .order_by(Vote.id)
    )


def _votes_at_risk(_actor: Actor, _today: date) -> Iterator[PendingItem]:
    """Yield an item for each open vote that lacks its quorum near the end, or whose call was held up."""
    rows = fetch_rows(_select_running_votes())
    turnouts = list_turnouts({row.id: row.rule for row in rows if row.is_near_end})
    tellings = list_tellings([call_topic(row.id) for row in rows])
    for row in rows:
        if row.is_near_end and not turnouts[row.id].is_quorate:
            headline = _("Quorum not reached yet: %(title)s", title=row.title)
        elif _has_lost_time(row, tellings[call_topic(row.id)]):
            headline = _("Not everybody was notified in time: %(title)s", title=row.title)
        else:
            continue
        yield PendingItem(AT_RISK, headline, link_to("votes.show", vote_id=row.id), due_at=row.due_at)


def _has_lost_time(vote: Any, tellings: Sequence[Telling]) -> bool:
    """Return whether somebody who has not voted still waits for the call, or got it late and no extra time."""
    is_late = partial(is_late_call, vote.opens_at, vote.due_at)
    reach = judge_reach(tellings, is_late, now=clock.now(), is_final=False)
    missed = reach.untold if vote.was_extended else reach.missed
    # The secretariat heard before the opening of members that have nobody to write to.
    parties = {telling.party for telling in missed if telling.mails}
    if not parties:
        return False
    return any(party_of(elector.member_id, elector.seat_id) in parties for elector in list_silent(vote.id))


@build_once
def _select_running_votes() -> Select[*tuple[Any, ...]]:
    is_near_end = exists().where(
        VoteReminder.vote_id == Vote.id,
        VoteReminder.stage == ReminderStage.QUORUM,
        VoteReminder.about == Vote.closes_at,
    )
    was_extended = exists().where(VoteExtension.vote_id == Vote.id)
    return (
        _select_votes()
        .add_columns(Vote.rule, Vote.opens_at, is_near_end.label("is_near_end"), was_extended.label("was_extended"))
        .where(_WAS_CALLED)
    )


_WAS_CALLED = and_(in_state(VoteState.OPEN), exists().where(VoteReminder.vote_id == Vote.id))
VOTES_AT_RISK = {AT_RISK.name: RareItems(may_manage_votes, select(Vote.id).where(_WAS_CALLED).exists(), _votes_at_risk)}
