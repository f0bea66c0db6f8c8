"""What votes between options do in place of those on a motion."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from json import loads
from typing import Any

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.people import end_appointment
from govern.people.bodies.queries import list_seats
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import terms_of
from govern.voting.bylaws.rules.roll import NO_QUORUM
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.elections.actions import copy_contest, list_seated, prepare_further
from govern.voting.elections.queries import (
    ContestSheet,
    asks_the_same,
    contest_result_of,
    count_lines,
    find_further,
    get_contest,
    list_barred,
    list_option_names,
    lot_of,
)
from govern.voting.elections.rules import (
    check_bylaw,
    check_ready,
    contest_to_dict,
    is_added_up,
    question_of,
)
from govern.voting.secret_ballots.actions import forget
from govern.voting.secret_ballots.queries import find_box, list_holders
from govern.voting.votes.actions.lifecycle import end_undecided
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.ballots import BallotPaper
from govern.voting.votes.rules.lifecycle import Room, SubjectDraft, VoteKind, VoteState, state_of


class Options:
    """A vote between options, as votes.queries.votes.Kind says it; its question is a ContestSheet."""

    list_options = staticmethod(list_option_names)
    repeats = staticmethod(asks_the_same)
    copy = staticmethod(copy_contest)
    verdict_of = staticmethod(contest_result_of)
    count_lines = staticmethod(count_lines)

    def get(self, vote: Vote) -> ContestSheet:
        return get_contest(vote.id)

    def plan(self, vote: Vote, profile: RuleProfile) -> ContestSheet:
        """The contest without those whom the by-law bars; everybody has answered, and it is as the by-law says."""
        sheet = get_contest(vote.id)
        sheet = replace(sheet, barred=list_barred(sheet.options, profile))
        check_ready([(option.label, option.standing) for option in sheet.able])
        if not sheet.contest.follows:
            check_bylaw(sheet.draft, terms_of(profile))
        return sheet.under(terms_of(profile))

    def paper(self, vote: Vote) -> BallotPaper:
        return get_contest(vote.id).paper

    def explain(self, asked: ContestSheet, bylaw: Bylaw) -> Bylaw:
        """How seats are filled; majorities and reviews are for motions, so that the quorum alone holds."""
        question = question_of(asked.frozen, bylaw.rule, bylaw.noun)
        terms = replace(bylaw.terms, majority="none", repeat_tie=False)  # the question says them
        return replace(bylaw, rule=replace(bylaw.rule, criteria=()), terms=terms, question=question, review_days=0)

    def certify(self, asked: ContestSheet, result: Mapping[str, Any]) -> dict[str, object]:
        """``contest``: what was asked, who won, the figures, the lot."""
        return {"contest": contest_to_dict(asked.frozen, result, lot_of(asked.contest))}


def follow_up(decision: Decision, vote: Vote, _profile: RuleProfile, _subjects: Sequence[SubjectDraft]) -> None:
    """For votes' signal declared: prepare the further ballot, the last that needs what the key holders have set."""
    if vote.kind is not VoteKind.OPTIONS:
        return
    count = loads(decision.result)["count"]
    if "further" in count and decision.outcome != NO_QUORUM:
        prepare_further(vote, count)
    if find_box(vote.id) is not None:
        forget(vote.id)


def drop_further(actor: Actor, decision: Decision, reason: str) -> Sequence[str]:
    """For votes' signal annulled: a further ballot that has not opened goes with the result it follows from."""
    further = find_further(get_vote(decision.vote_id))
    if further is None or state_of(further, clock.now()) is not VoteState.PREPARED:
        return []
    end_undecided(actor, further, reason)
    return [_("The further ballot is withdrawn.")]


def check_room(vote: Vote, planned: Opening) -> None:
    """For votes' before_opening: hands and papers are counted by numbers, which not every election allows."""
    if (
        vote.kind is VoteKind.OPTIONS
        and planned.room not in {None, Room.PHONES}
        and not is_added_up(planned.asked.frozen)
    ):
        raise RuleBrokenError(_("Ranks, points and votes by dues cannot be counted by numbers. Vote on phones."))


def empty_seats(actor: Actor, decision: Decision, _reason: str) -> Sequence[str]:
    """For votes' signal annulled: whoever took a seat by this election leaves it, whoever would take it does not."""
    vote = get_vote(decision.vote_id)
    body_id = get_contest(vote.id).contest.body_id if vote.kind is VoteKind.OPTIONS else None
    if body_id is None:
        return []
    said, today = list[str](), today_here()
    why = in_cluster_language(_("Decision %(number)s is annulled.", number=decision.number))
    seats = {seat.id: seat.label for seat in list_seats(body_id)}
    for appointment, user in list_seated(decision, body_id):
        end_appointment(actor, appointment, document=why)
        place = {"name": user.name, "seat": seats[appointment.seat_id or 0]}
        said.append(
            _("%(name)s no longer holds the seat %(seat)s.", **place)
            if appointment.valid_from <= today
            else _("%(name)s does not take the seat %(seat)s.", **place)
        )
    return said


def check_key_holders(vote: Vote, planned: Opening) -> None:
    """For votes' before_opening: somebody who is no candidate holds a key to a secret election."""
    if vote.kind is not VoteKind.OPTIONS or not planned.sealed:
        return
    standing = planned.asked.standing
    people, names = {each.user_id for each in standing}, {each.label.casefold() for each in standing}
    holders = list_holders(vote.id)
    if holders and all(holder.user_id in people or holder.user.name.casefold() in names for holder in holders):
        raise RuleBrokenError(
            _("Only candidates hold the key to this election. Choose a key holder who is no candidate.")
        )
