"""What votes between options do in place of those on a motion."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from itertools import product
from json import loads
from typing import Any

from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import get_seat
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.bylaws.rules.sentences import Bylaw
from govern.voting.elections.actions.handover import check_owner
from govern.voting.elections.actions.preparing import copy_contest, prepare_further
from govern.voting.elections.actions.seats import seat_winners, unseat_winners
from govern.voting.elections.queries.candidates import is_same_person, list_barred, list_just_elected
from govern.voting.elections.queries.contests import (
    ContestDetail,
    asks_the_same,
    find_further,
    get_contest,
    list_option_names,
    list_undecided,
    lot_of,
)
from govern.voting.elections.queries.counting import contest_result_of, count_lines
from govern.voting.elections.queries.seats import find_account, find_waiting_for
from govern.voting.elections.queries.tenures import get_bench
from govern.voting.elections.rules.certificates import contest_to_dict, question_of
from govern.voting.elections.rules.contests import part_given_notice
from govern.voting.elections.rules.drafts import check_bylaw, check_ready
from govern.voting.elections.rules.room_counts import is_added_up
from govern.voting.elections.rules.seats import find_overdrawn
from govern.voting.secret_ballots.actions.destruction import delete_sealed_ballots_and_key
from govern.voting.secret_ballots.queries.boxes import find_box, list_holders
from govern.voting.votes.actions.closing import end_undecided
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.advice import is_advice
from govern.voting.votes.queries.matters import MatterKind
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.ballots import BallotPaper
from govern.voting.votes.rules.lifecycle import Room, VoteKind, VoteState, state_of
from govern.voting.votes.rules.subjects import SubjectDraft


class Options:
    """What the votes package calls for a vote between options, wherever that differs from a motion."""

    list_options = staticmethod(list_option_names)
    repeats = staticmethod(asks_the_same)
    copy = staticmethod(copy_contest)
    verdict_of = staticmethod(contest_result_of)
    count_lines = staticmethod(count_lines)

    def get(self, vote: Vote) -> ContestDetail:
        return get_contest(vote.id)

    def describe_for_notice(self, vote: Vote) -> dict[str, Any]:
        return asdict(part_given_notice(get_contest(vote.id).draft))

    def plan(self, vote: Vote, profile: RuleProfile) -> ContestDetail:
        """Return the contest as it would open today. Refuse if a nominee has not answered or it breaks the by-law."""
        detail = get_contest(vote.id)
        detail = replace(detail, barred=list_barred(detail.options, profile) | list_just_elected(detail))
        check_ready([(option.label, option.standing) for option in detail.eligible])
        # A further ballot fills only the seats that are left, so it may differ from the by-law.
        if not detail.contest.follows:
            check_bylaw(detail.draft, terms_of(profile))
        return detail.with_conditions(terms_of(profile))

    def paper(self, vote: Vote) -> BallotPaper:
        return get_contest(vote.id).paper

    def explain(self, asked: ContestDetail, bylaw: Bylaw) -> Bylaw:
        """Return the by-law as it applies to a contest: its quorum stays, its criteria and reviews are for motions."""
        question = question_of(asked.frozen, bylaw.rule, bylaw.noun)
        # The question already states the majority and the tie rule, so the terms must not repeat them.
        terms = replace(bylaw.terms, majority="none", repeat_tie=False)
        return replace(bylaw, rule=replace(bylaw.rule, criteria=()), terms=terms, question=question, review_days=0)

    def certify(self, asked: ContestDetail, result: Mapping[str, Any]) -> dict[str, object]:
        """Return the contest's part of the certificate: the question, the winners, the figures and the lot."""
        return {"contest": contest_to_dict(asked.frozen, result, lot_of(asked.contest))}


COUNTED_ELECTION = MatterKind(
    is_about=lambda vote, _subjects: vote.kind is VoteKind.OPTIONS,
    carry_out=lambda settlement: seat_winners(SYSTEM, settlement.decision),
    undo=unseat_winners,
)


def follow_up(decision: Decision, vote: Vote, _profile: RuleProfile, _subjects: Sequence[SubjectDraft]) -> None:
    """Prepare the further ballot that is called for, and delete what is left of the vote's key."""
    if vote.kind is not VoteKind.OPTIONS:
        return
    count = loads(decision.result)["count"]
    if "further" in count and decision.outcome != NO_QUORUM:
        prepare_further(vote, count)
    # The further ballot has taken over the passphrases by now, so those of this one can go.
    if find_box(vote.id) is not None:
        delete_sealed_ballots_and_key(vote.id)


def drop_further(actor: Actor, decision: Decision, reason: str) -> Sequence[str]:
    """Withdraw the unopened further ballot of an annulled result, and return a sentence that says so."""
    further = find_further(get_vote(decision.vote_id))
    if further is None or state_of(further, clock.now()) is not VoteState.PREPARED:
        return []
    end_undecided(actor, further, reason)
    return [_("The further ballot has been withdrawn.")]


def check_room(vote: Vote, planned: Opening) -> None:
    """Refuse to open a vote by hands or papers if totals alone would not give its result."""
    if vote.kind is not VoteKind.OPTIONS or planned.room in {None, Room.PHONES}:
        return
    if not is_added_up(planned.asked.frozen):
        raise RuleBrokenError(
            _(
                "You cannot enter totals when voters rank or score the options, or when votes are weighted by dues. "
                "Ask people to vote on their phones instead."
            )
        )


def check_further(vote: Vote, planned: Opening) -> None:
    """Refuse a binding run-off after advice, which would thereby have settled who is in it."""
    if vote.kind is not VoteKind.OPTIONS or not planned.terms.binding or not planned.asked.contest.follows:
        return
    earlier = vote
    while earlier.declared_at is None and earlier.follows_id is not None:
        earlier = get_vote(earlier.follows_id)
    if is_advice(earlier):
        raise RuleBrokenError(_("The previous ballot was only advisory. Create a new election."))


def check_seats(vote: Vote, planned: Opening) -> None:
    """Refuse to open an election whose winner could not take the seat."""
    if vote.kind is not VoteKind.OPTIONS or planned.asked.contest.body_id is None:
        return
    detail: ContestDetail = planned.asked
    if detail.office_id is not None:
        _check_office(detail, get_seat(detail.office_id))
    others = [(title, get_contest(key)) for key, title in list_undecided(detail.contest.body_id or 0) if key != vote.id]
    for title, other in others:
        same_office = detail.office_id is not None and detail.office_id == other.office_id
        same_candidate = any(is_same_person(*pair) for pair in product(detail.standing, other.standing))
        if same_office or same_candidate:
            raise RuleBrokenError(
                _(
                    "The election “%(title)s” involves the same office or candidate. Declare its result first.",
                    title=title,
                )
            )
    if not others:
        return
    contests = [detail, *(other for _title, other in others)]
    if name := find_overdrawn([(each.contest.seats, each.list_limits()) for each in contests]):
        raise RuleBrokenError(
            _(
                "%(name)s could win more seats than one organisation is allowed to hold. "
                "Declare the results of these elections first: %(titles)s.",
                name=name,
                titles=[title for title, _other in others],
            )
        )


def _check_office(detail: ContestDetail, office: Seat) -> None:
    if office.abolished:
        raise RuleBrokenError(_("This seat has been abolished. Choose another one."))
    if name := find_waiting_for(office.id):
        raise RuleBrokenError(
            _("%(name)s was elected to this office. Assign the seat, or record that it has been declined.", name=name)
        )
    bench = get_bench(office.body_id, today_here())
    if bench.is_promised(office):
        appointment = bench.tenures_in(office)[-1].appointment
        raise RuleBrokenError(
            _(
                "%(name)s is due to take up the seat “%(seat)s” on %(day)s. "
                "If that is wrong, end that appointment under People first.",
                name=appointment.user.name,
                seat=office.label,
                day=appointment.valid_from,
            )
        )
    for option in detail.standing:
        if person := find_account(option):
            check_owner(bench, person, office)


def check_key_holders(vote: Vote, planned: Opening) -> None:
    """Refuse to open a secret election whose key is held by candidates alone."""
    if vote.kind is not VoteKind.OPTIONS or not planned.sealed:
        return
    # A candidate may be entered by name only, without an account.
    candidate_ids = {option.user_id for option in planned.asked.standing}
    candidate_names = {caseless(option.label) for option in planned.asked.standing}
    holders = list_holders(vote.id)
    are_candidates = [
        holder.user_id in candidate_ids or caseless(holder.user.name) in candidate_names for holder in holders
    ]
    if holders and all(are_candidates):
        raise RuleBrokenError(
            _("All the key holders for this election are candidates. Choose a key holder who is not a candidate.")
        )
