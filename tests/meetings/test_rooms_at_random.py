"""People come and leave, give and revoke proxies, lose their vote; motions and elections open, stop, start again.

In the annual assembly, texts are also edited after the call, and officers are elected one after another.
"""

import re
from collections import Counter
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from json import loads
from random import Random

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.meetings.actions import voting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.proxies import give_proxy
from govern.meetings.actions.second_call import open_second_call
from govern.meetings.queries.attendance import list_with_movements
from govern.meetings.queries.presence import count_here, count_register
from govern.meetings.queries.votes import find_open_vote, is_repeatable
from govern.meetings.rules.lifecycle import Mark
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.queries import get_seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.elections.rules.room_counts import RoomCount
from govern.voting.proxies.actions.casting import cast_by_proxy, mark_by_proxy
from govern.voting.proxies.actions.granting import revoke_proxy
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.models import Proxy
from govern.voting.votes.queries.ballots import ballots_of
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.room import list_voices
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.lifecycle import Choice, Room, VoteKind
from tests.support import factories as make
from tests.support.assembly import NAMES, ORDINARY, Assembly
from tests.support.votes import cast_ballot

pytestmark = pytest.mark.ci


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
        open_second_call(self.house["staff"], self.hall.meeting)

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
        draft = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, [OptionDraft(name) for name in names])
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
            except RuleBrokenError, NotAllowedError:
                db.session.rollback()
            db.session.commit()


@pytest.mark.parametrize("seed", [1, pytest.param(8, marks=pytest.mark.sweep)])
@pytest.mark.slow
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


class AnnualAssembly:
    """Keeps its own books: the words that went out, who is here, and the figures of each moment."""

    def __init__(self, hall, seed):
        self.hall, self.staff = hall, hall.house["staff"]
        self.random = Random(seed)  # noqa: S311 - no secret
        self.here, self.suspended, self.seen = set(), set(), Counter()
        self.moments, self.at_votes, self.to_print = [], [], []
        self.strict = hall.adopt("strict", replace(ORDINARY, notice_days=7))
        self.elections = hall.adopt("election", replace(ORDINARY, purpose="election"))
        self.went_out = {f"Article {number} is deleted." for number in range(6)}
        for text in sorted(self.went_out):
            hall.prepare(4, text, text, self.strict)
        self.found_council()
        hall.call()

    def found_council(self):
        """One seat for each organisation, and three organisations with two candidates each."""
        council = make.body("COUNCIL", "Council", BodyKind.COMMITTEE)
        self.council_id = council.id
        council.most_seats = 1
        council.term_months = 24
        offices = enumerate(("Chair", "Vice chair", "Treasurer"), 1)
        self.offices = [make.seat(council, place, name, is_chair=place == 1).id for place, name in offices]
        self.member_of = {}
        for name in NAMES[3:6]:
            member_id = self.hall.house[name].member_id
            deputy = make.user(f"Deputy of {name}")
            make.appointment(deputy, Capacity.MEMBER, Role.ALTERNATE, member_id=member_id)
            self.member_of |= {deputy.id: member_id, self.hall.house.people[name]: member_id}

    def count(self):
        return len(self.here - self.suspended), len(set(NAMES) - self.suspended)

    def open_with(self, names):
        self.hall.mark(*names)
        self.here = set(names)
        self.moments.append(self.count())
        self.hall.at(15)

    def move(self):
        name = self.random.choice(NAMES)
        leaves = name in self.here and self.random.random() < 0.4
        self.hall.mark(name, made=Mark.OUT if leaves else Mark.HERE)
        self.here = self.here - {name} if leaves else self.here | {name}

    def let_all_in(self):
        self.hall.mark(*NAMES)
        self.here = set(NAMES)

    def suspend(self):
        name = self.random.choice(NAMES[6:])
        self.suspended ^= {name}
        member = db.session.get_one(Member, self.hall.house[name].member_id)
        member.status = MemberStatus.SUSPENDED if name in self.suspended else MemberStatus.ACTIVE

    def second_call(self):
        open_second_call(self.staff, self.hall.meeting)
        self.moments.append(self.count())

    def waiting(self):
        return [vote for vote in self.hall.votes(4) if vote.opens_at is None]

    def edit(self):
        for vote in self.waiting()[:1]:
            motion = get_motion(vote.motion_id)
            text = f"The board is elected for {self.hall.now:%M} years."
            revise_motion(self.staff, motion, title=motion.title, text=text, mover="", subjects=[])

    def decide(self):
        dissolving = voting.FloorMotion("Dissolution", "The association is dissolved.", get_profile(self.strict))
        question = self.random.choice([*self.waiting()[:2], dissolving])
        waives = self.random.random() < 0.5
        vote = voting.put_to_vote(self.staff, self.hall.item(4), Room.HANDS, question, waives_notice=waives)
        had_notice = vote.text in self.went_out
        assert had_notice or (waives and self.here >= set(NAMES) - self.suspended)
        hands = {voice.elector.id: Choice.YES for voice in list_voices(vote)}
        voting.close_vote(self.staff, self.hall.item(4), vote, hands=hands)
        self.at_votes.append((vote.id, self.count(), had_notice))
        self.seen["noticed" if had_notice else "waived"] += 1

    def elect(self):
        people = self.random.sample(sorted(self.member_of), 2)
        options = [OptionDraft(db.session.get_one(User, key).name, user_id=key) for key in people]
        office = self.random.choice(self.offices)
        draft = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, options, body_id=self.council_id, office_id=office)
        motion = draft_motion(self.staff, title="Officer", text="The assembly elects.", mover="", subjects=())
        vote = prepare_contest(self.staff, motion, get_profile(self.elections), draft)
        for option in list_options(vote.id):
            answer_nomination(self.staff, option, Standing.ACCEPTED)
        attach_vote(self.staff, self.hall.item(3), vote.id)
        voting.put_to_vote(self.staff, self.hall.item(3), Room.HANDS, vote)
        labels = get_contest(vote.id).paper.labels
        counted = RoomCount(dict.fromkeys(labels, 0) | {labels[0]: self.count()[0]}, valid=self.count()[0])
        decision = voting.close_vote(self.staff, self.hall.item(3), vote, counted=counted)
        self.at_votes.append((vote.id, self.count(), False))
        if decision is not None:
            organisation = db.session.get_one(Member, self.member_of[people[0]]).name
            self.to_print += [f"Office: {get_seat(office).label} (Council).", f"{options[0].label} ({organisation})"]
        self.seen["elected"] += decision is not None and decision.outcome == "elected"

    def step(self):
        moves = {
            self.move: 5,
            self.let_all_in: 1,
            self.suspend: 1,
            self.second_call: 1,
            self.edit: 1,
            self.decide: 4,
            self.elect: 3,
        }
        [move] = self.random.choices(list(moves), list(moves.values()))
        with self.hall.at(2):
            try:
                move()
            except RuleBrokenError:
                db.session.rollback()
                self.seen[f"refused {move.__name__}"] += 1
            db.session.commit()
            self.check_council()
        self.check_minutes()

    def check_council(self):
        for years in range(4):
            holders = list_seat_holders(self.offices, today_here() + timedelta(days=365 * years))
            organisations = [self.member_of[user.id] for _post, user in holders]
            assert len(organisations) == len(set(organisations))
            assert len(holders) == len({post.seat_id for post, _user in holders})

    def check_minutes(self):
        minutes = lxml.html.fromstring(self.hall.get("~/minutes").text)
        head = re.findall(
            r"Of the (\d+) entitled to vote, (\d+) were", minutes.get_element_by_id("quorum").text_content()
        )
        assert [(int(here), int(of)) for of, here in head] == self.moments
        assert [words for words in self.to_print if words not in minutes.text_content()] == []
        for vote_id, (here, of), had_notice in self.at_votes:
            procedure = minutes.get_element_by_id(f"procedure-{vote_id}").text
            assert f"{here} of the {of} eligible to vote" in procedure
            assert ("not included in the notice" in procedure) != had_notice


@pytest.mark.slow
def test_what_the_minutes_say_of_notice_and_attendance_was_true_and_no_body_is_over_its_limit(lite_app, at_d):
    play = AnnualAssembly(Assembly(lite_app), seed=1)
    play.open_with(NAMES[:4])
    for _step in range(45):
        play.step()
    assert len(play.moments) == 2
    assert all(play.seen[kind] for kind in ("noticed", "waived", "refused decide", "elected")), play.seen
