"""No term of a rule is only displayed: the same steps end differently with it and without it."""

from dataclasses import fields
from datetime import date, timedelta
from fractions import Fraction

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.overview.queries.register import states_on
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import find_profile_for
from govern.voting.bylaws.rules.terms import SecondCall, Terms, check_terms
from govern.voting.elections.rules.contests import OptionDraft
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.closing import end_complete_votes
from govern.voting.votes.actions.declaring import declare, declare_due
from govern.voting.votes.queries.calls import list_waiting_calls
from govern.voting.votes.queries.votes import get_vote_detail
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from tests.support import contests, proxies
from tests.support import votes as story
from tests.support.votes import NO, YES, cast_ballot

pytestmark = pytest.mark.ci

REFUSED = "refused"
OPEN, DECLARED = VoteState.OPEN, VoteState.DECLARED


def prepare(house, terms):
    return story.prepare(house, story.adopt(house, story.simple(quorum=[{"share": "1/2"}]), terms=terms))


def opened(house, terms):
    return story.open_now(house, prepare(house, terms), days=14)


def open_it(house, terms):
    return state_of(opened(house, terms), clock.now())


def find_budget_rule(house, terms):
    prepare(house, terms)
    return find_profile_for("budget", today_here()) is not None


def vote_twice(house, terms):
    house.members["M01"].needs_mandate = True
    vote = opened(house, terms)
    return all(cast_ballot(house.delegate("M01"), vote, choice) for choice in (YES, NO))


def give_proxy(house, terms):
    return bool(proxies.given(house, opened(house, terms), "M01", "M13"))


def decide(house, terms, choice=YES):
    vote = opened(house, terms)
    story.cast_all(house, vote, choice, M01=NO)
    with story.after_closing(vote):
        return declare(house.staff, vote)


def win_three_to_one(house, terms):
    state, _effect = states_on([decide(house, terms)], date(2027, 6, 1))[1]
    return state


def miss_quorum(house, terms):
    decide(house, terms, choice=None)
    return len(list_waiting_calls())


def annul_a_week_later(house, terms):
    decision = decide(house, terms)
    with clock.frozen_at(decision.declared_at + timedelta(days=7)):
        return bool(annul_decision(house.staff, decision, reason="Wrong roll"))


def all_vote_and_wait(days):
    def steps(house, terms):
        story.cast_all(house, opened(house, terms), YES)
        db.session.commit()
        for wait in (timedelta(minutes=1), timedelta(days=days)):
            with clock.frozen_at(clock.now() + wait):
                end_complete_votes()
                declare_due()
                state = get_vote_detail(1).state
        return state

    return steps


def elect(house, terms):
    """Two candidates for one seat get one mark each."""
    vote = contests.opened(house, contests.board_election(house, seats=1, most=1, reserved={}), terms=terms)
    contests.mark(house, vote, "M13", "Elena Marsh")
    contests.mark(house, vote, "M17", "Jonas Feld")
    with story.after_closing(vote):
        return declare(house.staff, vote).outcome


def let_the_suspended_stand(house, terms):
    options = [*contests.candidates(house), OptionDraft("Sam Out", college="II", user_id=house.delegates["M19"].id)]
    vote = contests.opened(house, contests.board_election(house, options=options), terms=terms)
    return contests.numbers(vote)["Sam Out"] is not None


# The term, its value, other terms, the steps, and how they end without it and with it.
EFFECTS = [
    ("purpose", "budget", {}, find_budget_rule, False, True),
    ("electorate", "college:II", {}, vote_twice, True, REFUSED),
    ("binding", False, {}, win_three_to_one, "effective", "advice"),
    ("outside_meeting", "all_agree", {}, win_three_to_one, "effective", "none"),
    ("member_cap", Fraction(1, 5), {}, open_it, OPEN, REFUSED),
    ("notice_days", 3, {}, open_it, OPEN, REFUSED),
    ("least_days", 20, {}, open_it, OPEN, REFUSED),
    ("most_days", 7, {}, open_it, OPEN, REFUSED),
    ("day_kind", "working", {"least_days": 13}, open_it, OPEN, REFUSED),
    ("consultation_days", 3, {}, open_it, OPEN, REFUSED),
    ("mandate_number", True, {}, vote_twice, True, REFUSED),
    ("second_call", SecondCall(), {}, miss_quorum, 0, 1),
    ("secrecy", "secret", {}, open_it, OPEN, REFUSED),  # until somebody holds the key
    ("may_change", False, {}, vote_twice, True, REFUSED),
    ("ends_early", True, {"may_change": False}, all_vote_and_wait(2), OPEN, DECLARED),
    ("ends_day_after", True, {}, all_vote_and_wait(2), OPEN, DECLARED),
    ("voters_stand", True, {}, let_the_suspended_stand, True, False),
    ("proxies", 1, {}, give_proxy, REFUSED, True),
    ("method", "irv", {}, elect, "elected", REFUSED),
    ("seats", 2, {"method": "approval"}, elect, "elected", REFUSED),
    ("reserved", (("II", 1),), {"method": "approval"}, elect, "elected", REFUSED),
    ("majority", "valid", {}, elect, "elected", "further_ballot"),
    ("repeat_tie", True, {}, elect, "elected", "further_ballot"),
    ("declaring", "officer", {}, all_vote_and_wait(15), DECLARED, VoteState.CLOSED),
    ("annulling", "secretariat", {}, annul_a_week_later, REFUSED, True),
    ("contest_days", 7, {"annulling": "secretariat"}, annul_a_week_later, True, REFUSED),
]


@pytest.mark.usefixtures("app", "at_d")
@pytest.mark.parametrize("is_set", [False, True])
@pytest.mark.parametrize("row", EFFECTS, ids=lambda row: row[0])
def test_what_a_term_does(row, is_set):
    name, value, others, steps, without_it, with_it = row
    house = story.found(members=("M01", "M13", "M16", "M17", "M19"), weights=False)
    terms = Terms(**others, **{name: value}) if is_set else Terms(**others)
    check_terms(terms)
    try:
        ending = steps(house, terms)
    except RuleBrokenError, InputError, NotAllowedError:
        ending = REFUSED
    assert ending == (with_it if is_set else without_it)


def test_every_term_has_a_row():
    assert {row[0] for row in EFFECTS} == {field.name for field in fields(Terms)}
