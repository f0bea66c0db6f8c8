"""People come and leave, give and revoke proxies, lose their vote; motions and elections open, stop, start again."""

from collections import Counter
from contextlib import suppress
from dataclasses import replace
from json import loads
from random import Random

import pytest

from govern.extensions import db
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.meetings.actions import voting
from govern.meetings.actions.attendance import give_proxy
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.queries.meetings import list_with_movements
from govern.meetings.queries.presence import count_here, count_register
from govern.meetings.queries.votes import find_open_vote, is_repeatable
from govern.meetings.rules.lifecycle import Mark
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.people.members.rules import MemberStatus
from govern.voting.bylaws.queries import get_profile
from govern.voting.elections.actions import answer_nomination, cast_content, prepare_contest
from govern.voting.elections.queries import get_contest, list_options
from govern.voting.elections.rules import Asked, ContestDraft, Method, OptionDraft, Standing
from govern.voting.proxies.actions import cast_by_proxy, mark_by_proxy, revoke_proxy
from govern.voting.votes.actions.casting import cast_ballot
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Proxy
from govern.voting.votes.queries.ballots import ballots_of
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.room import list_voices
from govern.voting.votes.rules.lifecycle import Choice, Room, VoteKind
from tests.support.assembly import NAMES, ORDINARY, Assembly


class Play:
    """``here``: who is in the room, kept beside the register; ``adopted``: the words that were."""

    def __init__(self, hall, seed):
        self.hall, self.random, self.house = hall, Random(seed), hall.house  # noqa: S311 - no secret
        self.here, self.adopted, self.seen = set(), [], Counter()
        self.elections = hall.adopt("election", replace(ORDINARY, purpose="election", majority="valid"))

    def somebody(self):
        return self.random.choice(NAMES)

    def move(self):
        name = self.somebody()
        leaves = name in self.here and self.random.random() < 0.8
        self.hall.mark(name, made=Mark.OUT if leaves else Mark.HERE)
        self.here = self.here - {name} if leaves else self.here | {name}

    def give(self):
        holder = db.session.get_one(User, self.house.people[self.somebody()])
        member_id = self.house[self.somebody()].member_id
        give_proxy(self.house["staff"], self.hall.meeting, member_id=member_id, holder=holder, paper="Letter")

    def revoke(self):
        if proxies := self.proxies():
            revoke_proxy(self.house["staff"], self.random.choice(proxies))

    def proxies(self):
        return db.session.scalars(db.select(Proxy).where(Proxy.revoked_at.is_(None)).order_by(Proxy.id)).all()

    def suspend(self):
        member = db.session.get_one(Member, self.house[self.somebody()].member_id)
        member.status = MemberStatus.ACTIVE if member.status is MemberStatus.SUSPENDED else MemberStatus.SUSPENDED

    def second_call(self):
        voting.open_second_call(self.house["staff"], self.hall.meeting)

    def vote(self):
        if (running := find_open_vote(self.hall.key)) is None:
            self.open()
        elif self.random.random() < 0.2:
            voting.stop_vote(self.house["staff"], self.hall.item(3), running.Vote)
        else:
            self.close(running.Vote)

    def open(self):
        rule = self.random.choice([self.hall.ordinary, self.hall.ordinary, self.hall.statutes])
        recused = {f"M0{self.random.randint(1, 9)}": "supplier"} if self.random.random() < 0.3 else {}
        again = next((vote for vote in self.hall.votes(3) if is_repeatable(vote) or not vote.opens_at), None)
        question = again or (self.nominate() if self.random.random() < 0.4 else None)
        question = question or voting.FloorMotion("Hours", f"Open at {self.hall.now:%H%M} sharp.", get_profile(rule))
        before = count_here(self.hall.meeting).quorums
        vote = voting.put_to_vote(self.house["staff"], self.hall.item(3), Room.PHONES, question, recused)
        if vote.profile_id == self.hall.ordinary and not recused and vote.follows_id is None:
            assert count_here(self.hall.meeting).quorums == before
        self.seen["again"] += again is not None

    def nominate(self):
        staff, names = self.house["staff"], [f"{name} {self.hall.now:%H%M}" for name in ("Ada", "Bo", "Cy")]
        motion = draft_motion(staff, title="Auditor", text="The assembly elects.", mover="", subjects=())
        draft = ContestDraft(Asked.PERSONS, Method.PLURALITY, [OptionDraft(name) for name in names])
        vote = prepare_contest(staff, motion, get_profile(self.elections), draft)
        for option in list_options(vote.id):
            answer_nomination(staff, option, Standing.ACCEPTED)
        attach_vote(staff, self.hall.item(3), vote.id)
        return vote

    def put(self, actor, vote, proxy=None):
        if vote.kind is VoteKind.MOTION:
            return cast_by_proxy(actor, vote.id, proxy, Choice.YES) if proxy else cast_ballot(actor, vote, Choice.YES)
        content = {"approve": [self.random.randint(1, len(get_contest(vote.id).paper.labels))]}
        return mark_by_proxy(actor, vote.id, proxy, content) if proxy else cast_content(actor, vote.id, content)

    def cast(self):
        if (running := find_open_vote(self.hall.key)) is None:
            return
        for name in self.random.sample(NAMES, 4):
            actor = self.house[name]
            with suppress(RuleBrokenError, NotAllowedError):
                self.put(actor, running.Vote)
                assert name in self.here
            for proxy in (each for each in self.proxies() if each.holder_id == actor.user_id):
                with suppress(RuleBrokenError, NotAllowedError):
                    self.put(actor, running.Vote, proxy)
                    assert name in self.here
                    assert proxy.member_id not in {self.house[each].member_id for each in self.here}

    def close(self, vote):
        if elects := vote.kind is VoteKind.OPTIONS:
            self.cast()
        in_sight, voices = (
            count_register(self.hall.meeting, list_with_movements(self.hall.key)).quorums[0],
            list_voices(vote),
        )
        hands = {voice.elector.id: Choice.YES for voice in voices if voice.can_raise and not elects}
        decision = voting.close_vote(self.house["staff"], self.hall.item(3), vote, hands=hands)
        assert (decision is not None) == in_sight.holds
        self.seen["decided" if decision else "not held"] += 1
        if decision is None:
            return
        result, table = verdict_of(vote), ballots_of(vote)
        counted = [(each.took_part, each.entitled, each.least) for each in result.quorum]
        assert counted == ([in_sight[2:]] if in_sight.least else [])
        stored = loads(decision.result).get("count")
        marks = sum(map(int, stored["totals"].values())) if elects else result.criteria[0].yes
        assert marks <= in_sight.here, "nobody votes twice"
        self.seen[decision.outcome] += 1
        self.adopted += [(decision.number, name) for name in (stored["totals"] if elects else ())]
        holders = db.select(Proxy.holder_id).join(table, table.proxy_id == Proxy.id).where(table.vote_id == vote.id)
        carried = Counter(db.session.scalars(holders))
        assert max(carried.values(), default=0) <= loads(vote.terms)["proxies"]
        self.seen["by proxy"] += bool(carried)
        self.adopted += [(decision.number, vote.text)] if decision.outcome == "adopted" else []

    def step(self, chosen):
        moves = {
            self.move: 5,
            self.give: 3,
            self.revoke: 1,
            self.suspend: 0.7,
            self.second_call: 0.2,
            self.vote: 5,
            self.cast: 2,
        }
        with self.hall.at():
            try:
                (chosen or self.random.choices(list(moves), list(moves.values()))[0])()
            except (RuleBrokenError, NotAllowedError):
                db.session.rollback()
            db.session.commit()


@pytest.mark.parametrize("seed", [1, 8])
def test_the_quorum_in_sight_is_that_of_the_count_and_the_minutes_hold_every_adopted_word(app, at_d, seed):
    hall = Assembly(app)
    hall.call()
    play = Play(hall, seed)
    for step in [play.move] * 6 + [play.give] * 6 + [None] * 54:
        play.step(step)
    minutes = hall.get("~/minutes").text
    assert all(number in minutes and text in minutes for number, text in play.adopted)
    assert all(
        play.seen[kind] for kind in ("decided", "not held", "again", "by proxy", "adopted", "elected", "further_ballot")
    ), play.seen
