"""Random rolls, recusals, proxies, alternates and clocks: what stands is what the rules say, whatever the order.

A small model of the rules says of each step whether it is allowed; after all steps the database holds what it holds.
One ballot for each member, replaced, never added. Who is recused is counted nowhere. One person casts for
one member; a proxy is the exception that the rule states, and stands behind the member's own ballot.
"""

from dataclasses import dataclass, field
from datetime import timedelta

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.voting.bylaws.queries.profiles import find_newest_profile
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.proxies.actions.casting import cast_by_proxy
from govern.voting.proxies.actions.granting import answer_proxy, grant_proxy, revoke_proxy
from govern.voting.votes.models import Ballot, Elector, Proxy
from govern.voting.votes.queries.counting import count_file, result_of, turnout_of
from govern.voting.votes.rules.casting import PROXY
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import factories
from tests.support import votes as story
from tests.support.selection import examples
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.ci

CODES = ("M01", "M02", "M03")
SHARED = ("M02", "M03")
"""Members that have the same person as their second alternate."""
HOURS = 24 * 14
members = st.sampled_from(CODES)
kinds = st.sampled_from(("vote",) * 8 + ("give", "give", "carry", "carry", "carry", "revoke", "wait"))
steps = st.tuples(kinds, members, members, st.integers(0, 2), st.sampled_from(Choice), st.integers(1, HOURS // 3))
"""(what, whose vote, who carries it, at which rank, the answer, how many hours pass)."""


@dataclass
class Model:
    """What the rules say. ``standing``: member to (rank, person, choice); ``given``: member to its holder.

    ``by``: member to the holder whose ballot for it stands, revoked or not.
    """

    recused: frozenset
    cap: int
    final: bool
    people: dict
    hours: int = 0
    standing: dict = field(default_factory=dict)
    given: dict = field(default_factory=dict)
    by: dict = field(default_factory=dict)

    def bound(self, person):
        """Whether the person acts for a recused member."""
        return any(person in self.people[code] for code in self.recused)

    def free(self, code, person):
        """Whether the vote is open, and the person may cast for the member at all."""
        return self.hours < HOURS and code not in self.recused and not self.bound(person)

    def may_vote(self, code, rank):
        person, stands = self.people[code][rank], self.standing.get(code)
        elsewhere = any(other != code and found[1] == person for other, found in self.standing.items())
        if not self.free(code, person) or elsewhere:
            return False
        if stands is None or stands[0] == PROXY:
            return True
        return not self.final and (person == stands[1] or rank == 0 or rank < stands[0])

    def carried(self, person):
        """Members whose proxies the person holds, and those it has voted for under one since revoked."""
        return {code for kept in (self.given, self.by) for code, holder in kept.items() if holder == person}

    def may_give(self, code, to):
        holder = self.people[to][0]
        allowed = code != to and code not in self.given and len(self.carried(holder) - {code}) < self.cap
        return allowed and self.free(code, holder)

    def may_carry(self, code):
        if code not in self.given:
            return False
        stands = self.standing.get(code)
        return self.free(code, self.given[code]) and (stands is None or (stands[0] == PROXY and not self.final))


@dataclass
class Play:
    """The same steps with the product."""

    house: object
    vote: object
    actors: dict
    model: Model

    def cast(self, code, rank, choice):
        allowed = self.model.may_vote(code, rank)
        if self.tried(allowed, lambda: cast_ballot(self.actors[code][rank], self.vote, choice)):
            self.model.standing[code] = (rank, self.model.people[code][rank], choice)
            self.model.by.pop(code, None)

    def give(self, code, to):
        paper = {"member_id": self.house.members[code].id, "holder": self.house.delegates[to], "document": "Letter"}
        allowed = self.model.may_give(code, to)
        if self.tried(allowed, lambda: self.accepted(grant_proxy(self.actors[code][0], self.vote, **paper), to)):
            self.model.given[code] = self.model.people[to][0]

    def accepted(self, proxy, to):
        answer_proxy(self.actors[to][0], proxy, accept=True)

    def proxy_of(self, code):
        member_id = self.house.members[code].id
        statement = db.select(Proxy).where(Proxy.member_id == member_id, Proxy.vote_id == self.vote.id)
        return db.session.scalar(statement.order_by(Proxy.id.desc()).limit(1))

    def carry(self, code, choice):
        proxy = self.proxy_of(code)
        if proxy is None:
            return
        holder = next(actor for each in self.actors.values() for actor in each if actor.user_id == proxy.holder_id)
        if self.tried(self.model.may_carry(code), lambda: cast_by_proxy(holder, self.vote.id, proxy, choice)):
            self.model.standing[code] = (PROXY, f"proxy {proxy.id}", choice)
            self.model.by[code] = proxy.holder_id

    def revoke(self, code):
        proxy = self.proxy_of(code)
        if proxy is None:
            return
        allowed = code in self.model.given and self.model.hours < HOURS
        if self.tried(allowed, lambda: revoke_proxy(self.actors[code][0], proxy)):
            del self.model.given[code]

    def tried(self, allowed, act):
        """Do it; the product allows it exactly when the model does."""
        if allowed:
            act()
            return True
        with pytest.raises((RuleBrokenError, NotAllowedError)):
            act()
        return False


@pytest.fixture
def house(lite_app, at_d):
    found = story.found(members=CODES, weights=False)
    found.alternates = {code: [factories.delegate(found.members[code], role=Role.ALTERNATE, rank=0)] for code in CODES}
    shared = factories.delegate(found.members[SHARED[0]], role=Role.ALTERNATE, rank=1)
    factories.appointment(shared, Capacity.MEMBER, Role.ALTERNATE, member_id=found.members[SHARED[1]].id, rank=1)
    for code in CODES:
        own = shared if code in SHARED else factories.delegate(found.members[code], role=Role.ALTERNATE, rank=1)
        found.alternates[code].append(own)
    return found


def actors_of(house):
    """The delegate and both alternates of each member, by rank."""
    return {
        code: [
            house.delegate(code),
            *(
                factories.actor_of(user, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members[code].id, rank=rank)
                for rank, user in enumerate(house.alternates[code])
            ),
        ]
        for code in CODES
    }


@settings(max_examples=examples(40), suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(
    recused=st.frozensets(members, max_size=2),
    cap=st.integers(0, 2),
    final=st.booleans(),
    taken=st.lists(steps, min_size=15, max_size=30),
)
@pytest.mark.slow
def test_whatever_the_order(house, recused, cap, final, taken):
    terms, name = Terms(proxies=cap, may_change=not final), f"r{cap}{final}"
    profile = find_newest_profile(name) or story.adopt(house, story.simple(), code=name, terms=terms)
    vote = story.open_now(house, story.prepare(house, profile), recusals=dict.fromkeys(recused, "supplier"))
    actors = actors_of(house)
    people = {code: [actor.user_id for actor in each] for code, each in actors.items()}
    play = Play(house, vote, actors, Model(recused, cap, final, people))
    for what, code, to, rank, choice, hours in taken:
        with clock.frozen_at(vote.opens_at + timedelta(hours=play.model.hours)):
            if what == "vote":
                play.cast(code, rank, choice)
            elif what == "give":
                play.give(code, to)
            elif what == "carry":
                play.carry(code, choice)
            elif what == "revoke":
                play.revoke(code)
            else:
                play.model.hours += hours
    standing = play.model.standing
    columns = (Elector.code, Ballot.rank, Ballot.user_id, Ballot.proxy_id, Ballot.choice)
    rows = db.session.execute(db.select(*columns).join(Ballot).where(Ballot.vote_id == vote.id)).all()
    assert {row.code: (row.rank, row.user_id or f"proxy {row.proxy_id}", row.choice) for row in rows} == standing
    assert len(rows) == len({(row.user_id, row.proxy_id) for row in rows})
    assert all((row.user_id is None) != (row.proxy_id is None) for row in rows)
    with story.after_closing(vote):
        result, turnout = result_of(vote), turnout_of(vote)
        cast = [choice for _rank, _person, choice in standing.values()]
        assert (turnout.heads, turnout.heads_entitled) == (len(standing), len(CODES) - len(recused))
        assert (result.criteria[0].yes, result.criteria[0].no) == (cast.count(story.YES), cast.count(story.NO))
        electors = {each["id"]: each for each in count_file(vote)["electors"]}
    assert {code for code, each in electors.items() if each.get("recused")} == recused
    assert {code: each["vote"] for code, each in electors.items() if each.get("vote")} == {
        code: choice.value for code, (_rank, _person, choice) in standing.items()
    }
