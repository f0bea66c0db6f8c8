"""Two ministries, a real mail server and random events, compared with a plain account of each line."""

import json
from collections import Counter
from dataclasses import dataclass, replace
from datetime import date, timedelta
from random import Random

import pytest
from aiosmtpd.controller import Controller

from govern import config, database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.zips import unpack
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.actions.letters import add_letter, confirm_letter, refuse_letter
from govern.reviews.actions.telling import follow_notices, note_letter_sent
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.reviews import get_line, reviews_of
from govern.reviews.queries.wording import STATES
from govern.reviews.rules.letters import LetterDraft, LetterKind
from govern.services.audit.signals import checks
from govern.services.cluster.actions import set_silence
from govern.services.cluster.queries import get_department_by_id, today_here
from govern.services.notifications.actions.sending import send_due
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Decision
from tests.support import budgets
from tests.support import factories as make
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.pages import has, text_in
from tests.support.ports import free_port

pytestmark = pytest.mark.ci

STEPS = 70
OUTCOMES = {
    "agreed",
    "annulled",
    "blocked",
    "deemed",
    "lifted",
    "refused",
    "replaced",
    "replied",
    "suspended",
    "too late",
}
WAITING = {"untold", "running", "paused"}
FREE = {"deemed", "no_objection"}


@dataclass
class Line:
    id: int
    code: str
    answer: str = ""
    answered_on: date = date.min


@dataclass
class Case:
    """What should be true of one decision and ministry."""

    decision_id: int
    ministry: int
    lines: list[Line]
    silence_agrees: bool
    last_letter_on: date
    last_day: date | None = None
    asked_on: date | None = None
    has_reply: bool = False
    is_annulled: bool = False
    certified: dict[int, str] | None = None

    def state(self, line):
        if line.answer:
            return line.answer
        if self.asked_on:
            return "paused"
        if self.last_day is None:
            return "untold"
        return "deemed" if self.silence_agrees and today_here() > self.last_day else "running"

    @property
    def states(self):
        return {self.state(line) for line in self.lines}

    def tell(self):
        if self.last_day is None:
            self.last_day = today_here() + timedelta(15)
        elif self.has_reply:
            self.last_day += today_here() - self.asked_on
            self.asked_on = None
            self.has_reply = False


class Story:
    def __init__(self, seed, port):
        self.random = Random(seed)  # noqa: S311 - seeded
        self.settings = replace(config.current(), mail_url=f"smtp://127.0.0.1:{port}", mail_from="govern@example.org")
        self.house = story.found(members=["M01", "M02"], weights=False)
        self.rule = story.adopt(self.house, story.simple())
        self.secretary = self.house.staff
        self.second = make.actor_of(make.staff("Olga Other"), Capacity.STAFF, Role.SECRETARIAT)
        self.liaisons = {}
        self.addresses = {}
        for name in ("Tourism", "Health"):
            ministry = make.department(name.lower(), name)
            person = make.liaison(ministry, f"Liaison of {name}")
            self.liaisons[ministry.id] = make.actor_of(
                person, Capacity.LIAISON, Role.LIAISON, department_id=ministry.id
            )
            self.addresses[ministry.id] = person.email
        self.now = clock.now()
        self.refusing = set()
        self.cases = []
        self.first_effects = {}
        self.seen = Counter()

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        if address in self.refusing:
            return "550 5.1.1 No such user"
        envelope.rcpt_tos.append(address)
        return "250 OK"

    def step(self, number):
        self.now += timedelta(self.random.choice([0, 1, 2, 9]))
        self.refusing = {address for address in self.addresses.values() if self.random.random() < 0.35}
        if number % 10 == 0:
            self.vote()
        with clock.frozen_at(self.now):
            self.work()
            case = self.random.choice(self.cases[-2:] * 3 + self.cases)
            events = [self.write, self.enter, self.ask_or_reply, self.post, self.annul]
            [event] = self.random.choices(events, [4, 8, 8, 5, 1])
            if not case.is_annulled:
                event(case)
            self.work()

    def vote(self):
        shares = {"L1": {1: 10}, "L2": {1: 10, 2: 20}, "L3": {2: 20}}
        subjects = [budgets.line(code, 5, part) for code, part in shares.items()]
        choices = {1: True, 2: self.random.random() < 0.6}
        with clock.frozen_at(self.now):
            set_silence(self.secretary, get_department_by_id(2), agrees=choices[2])
            earlier = db.session.get(Decision, self.cases[-1].decision_id) if self.cases else None
            vote = story.prepare(self.house, self.rule, title="Budget 2027", subjects=subjects, follows=earlier)
            story.cast_all(self.house, story.open_now(self.house, vote, days=1), story.YES)
        self.now = vote.closes_at
        with clock.frozen_at(self.now):
            decision = declare(self.secretary, vote)
            for ministry, agrees in choices.items():
                rows = [row for row in reviews_of(decision.id) if row.department_id == ministry]
                case = Case(
                    decision.id, ministry, [Line(row.id, row.subject_code) for row in rows], agrees, today_here()
                )
                self.cases.append(case)
                self.email(case)

    def email(self, case):
        if self.addresses[case.ministry] in self.refusing:
            self.seen["refused"] += 1
        else:
            case.tell()

    def post(self, case):
        if "untold" in case.states or (case.has_reply and "paused" in case.states):
            note_letter_sent(self.secretary, case.lines[0].id, "By post")
            case.tell()

    def ask_or_reply(self, case):
        if case.states == {"running"}:
            add_letter(self.liaisons[case.ministry], case.lines[0].id, LetterDraft(LetterKind.ASKS, "Why?"))
            case.asked_on = today_here()
        elif case.states == {"paused"}:
            add_letter(self.secretary, case.lines[0].id, LetterDraft(LetterKind.REPLIES, "Because."))
            case.has_reply = True
            self.email(case)
            self.seen["replied"] += 1

    def write(self, case):
        if not case.has_reply:
            self.answer(case, self.liaisons[case.ministry], today_here(), is_confirmed=True)

    def enter(self, case):
        dated_on = max(case.last_letter_on, today_here() - timedelta(self.random.choice([0, 5, 40])))
        # The account keeps one last day for all lines, so a paused or untold review is answered whole.
        is_confirmed = self.random.random() < 0.8 or bool(case.states & {"paused", "untold"})
        self.answer(case, self.secretary, dated_on, is_confirmed=is_confirmed)

    def answer(self, case, writer, dated_on, *, is_confirmed):
        ticked = self.random.choice(case.lines)
        lifts = ticked.answer == "objected"
        kind = LetterKind.AGREES if lifts else self.random.choice([LetterKind.OBJECTS] * 3 + [LetterKind.CONDITIONS])
        draft = LetterDraft(kind, "Words", [ticked.id], dated_on=dated_on)
        if lifts and any(other.decision_id > case.decision_id and not other.is_annulled for other in self.cases):
            with pytest.raises(RuleBrokenError, match="has replaced"):
                add_letter(writer, ticked.id, draft)
            db.session.rollback()
            self.seen["replaced"] += 1
            return
        letter = add_letter(writer, ticked.id, draft)
        case.last_letter_on = dated_on
        if letter.waits:
            held = [line for line in case.lines if case.state(line) not in FREE]
            assert not [line for line in held if get_line(line.id).state in FREE], "one person frees nothing"
            is_confirmed = is_confirmed or "deemed" in case.states
            (confirm_letter if is_confirmed else refuse_letter)(self.second, letter.id)
        for line in case.lines:
            state = case.state(line)
            last_day = max(case.last_day or line.answered_on + timedelta(15), line.answered_on)
            if state in FREE and dated_on > last_day:
                self.seen["too late"] += 1
            elif line is ticked and kind is LetterKind.OBJECTS:
                line.answer = "objected"
                self.seen["suspended" if (case.decision_id, line.code) in self.first_effects else "blocked"] += 1
            elif (not line.answer or (line is ticked and lifts)) and (is_confirmed or state == "deemed"):
                self.seen["lifted" if line.answer else "agreed"] += 1
                line.answer = "no_objection"
                line.answered_on = dated_on

    def annul(self, chosen):
        annul(self.secretary, db.session.get_one(Decision, chosen.decision_id), reason="No notice")
        self.seen["annulled"] += 1
        for case in self.cases:
            if case.decision_id == chosen.decision_id:
                case.is_annulled = True
                for line in case.lines:
                    if case.state(line) in WAITING:
                        line.answer = "withdrawn"

    def work(self):
        """Do a round of the worker, and compare every line and subject."""
        db.session.commit()
        send_due(self.settings)
        follow_notices()
        record_deemings()
        effects = states_of({case.decision_id for case in self.cases})
        subjects = {}
        for case in self.cases:
            for line in case.lines:
                assert get_line(line.id).state == case.state(line)
                subjects.setdefault((case.decision_id, line.code), set()).add(case.state(line))
            self.seen.update(case.states & {"deemed"})
            if case.certified is None and not case.states & {*WAITING, "withdrawn"}:
                case.certified = {line.id: case.state(line) for line in case.lines}
        for (decision_id, code), states in subjects.items():
            effect = effects[decision_id].of(code)
            assert (effect.state == "effective") is (states <= FREE)
            if states <= FREE:
                self.first_effects.setdefault((decision_id, code), effect.since)
            assert effect.since == self.first_effects.get((decision_id, code)), "no letter moves the past"

    def compare_records(self):
        database.set_mode(database.WRITE)
        db.session.commit()
        seal_all()
        assert [fault for check in checks.receivers() for fault in check().faults] == []
        exported = {}
        for key in {case.decision_id for case in self.cases}:
            bundle = build_bundle([db.session.get_one(Decision, key)], in_folders=False)
            assert verify(bundle).faults == []
            exported |= {row["id"]: row["state"] for row in json.loads(unpack(bundle)["review.json"])["reviews"]}
        assert exported == {line.id: case.state(line) for case in self.cases for line in case.lines}

    def compare_pages(self, client):
        views = {show: client.get(f"/reviews/?show={show}").text for show in ("running", "objected", "ended")}
        for case in self.cases:
            key = case.lines[0].id
            listed = [f'id="review-{key}"' in page for page in views.values()]
            assert listed == [bool(case.states & WAITING), "objected" in case.states, case.states <= FREE]
            page = client.get(f"/reviews/{key}")
            assert has(page, "annulled") is case.is_annulled
            for line in case.lines:
                where = f"line-{line.id}" if len(case.states) > 1 else "main"
                assert STATES[case.state(line)] in text_in(page, where)
            certificate = client.get(f"/reviews/{key}/certificate")
            assert (certificate.status_code == 200) is bool(case.certified)
            for line_id, state in (case.certified or {}).items():
                assert ("No response" if state == "deemed" else STATES[state]) in text_in(
                    certificate, f"line-{line_id}"
                )
                assert certificate.text.count(", dated ") == page.text.count(", dated ")
                assert ("was annulled" in certificate.text) is case.is_annulled


@pytest.mark.slow
@pytest.mark.repeats("seed")
@pytest.mark.parametrize("seed", [4, 1, 8, 11])
def test_nothing_takes_effect_untold_and_all_records_agree(app, at_d, seed):
    port = free_port()
    told = Story(seed, port)
    server = Controller(told, hostname="127.0.0.1", port=port)
    server.start()
    try:
        for number in range(STEPS):
            told.step(number)
    finally:
        server.stop()
    with clock.frozen_at(told.now):
        told.compare_records()
        told.compare_pages(app.test_client().as_user(told.secretary.user_id))
    assert told.seen.keys() == OUTCOMES, "choose seeds that meet every case"
