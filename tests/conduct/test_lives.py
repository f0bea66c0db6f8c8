"""Random lives of cases beside a small model: nobody rules with a conflict, nobody is ruled against unheard or
untold, and the public record only grows.
"""

from collections import Counter
from datetime import UTC, datetime, timedelta
from random import Random

import pytest

from govern.conduct.actions.changes import Author
from govern.conduct.actions.steps import take
from govern.conduct.handlers import follow_cases
from govern.conduct.queries.cases import CaseReading
from govern.conduct.queries.people import list_bench, list_seat_holders
from govern.conduct.queries.position import position_of
from govern.conduct.queries.reports import list_reports
from govern.conduct.queries.verification import check_cases
from govern.conduct.routes.steps import form_of
from govern.conduct.rules.letters import LetterKind
from govern.conduct.rules.procedure import may_take_step
from govern.conduct.rules.terms import BENCHES, PARTIES, Side, Step
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.actions.ending import end_appointment
from govern.people.accounts.queries.people import get_user
from govern.services.cluster.queries import today_here
from tests.support.cases import APPEAL, PANEL, undertaking

pytestmark = pytest.mark.ci

ANSWER_DAYS = timedelta(days=21)
LAST_WORD_DAYS = timedelta(days=7)
WEIGHTS = {
    Step.WRITE: 0.3,
    Step.LAST_WORD: 3,
    Step.WAIVE: 3,
    Step.CLOSE_SUBMISSIONS: 0.7,
    Step.REPORT: 8,
    Step.SEEN: 60,
    Step.PUBLISH: 90,
    Step.ANSWER: 2,
    Step.REPLY: 2,
    Step.GO_ON: 9,
    Step.STAND_IN: 9,
    Step.DRAFT: 6,
    Step.CONFIRM: 20,
    Step.APPEAL: 6,
    Step.ACCEPT: 2,
    Step.BACK: 4,
    Step.DROP_BACK: 0.5,
    Step.LETTER: 2,
    Step.SENT: 25,
    Step.DROP_APPEAL: 0.3,
    Step.CLAUSES: 0.3,
}


class Life:
    """One case. The model knows who owns whom, who lost a seat or has a tie, and since when a party is owed a turn."""

    def __init__(self, cluster, seed):
        self.cluster, self.chance = cluster, Random(seed)  # noqa: S311 - the same lives each time
        self.case = cluster.complain("third", tried="y")
        self.case.do("office", "admit", clause=[f"{cluster.edition}/M-01", f"{cluster.edition}/M-02"])
        self.now = datetime(2026, 11, 20, 12, tzinfo=UTC)
        self.owner = {name: name for name in cluster.members}
        self.ties = {("dentist", "rival"), ("hotelier", "hotel")}
        self.unseated = set()
        self.owed = {Side.MEMBER: self.now}
        self.is_untold = True
        self.accused_at = None
        self.findings = None
        self.drafted = None
        self.measures = {}
        self.published = {}
        self.named = {}
        self.rulings = 0
        self.done = Counter()

    def barred(self):
        parties = {self.owner["clinic"], self.owner["third"]}
        tied = {name for name, member in self.ties if self.owner[member] in parties}
        return {self.cluster.people[name] for name in {"dentist", *tied, *self.unseated}}

    def merge(self):
        accused = self.owner["clinic"]
        others = sorted(set(self.owner.values()) - {accused, "third"})
        if not others:
            return
        old, new = self.chance.sample([accused, self.chance.choice(others)], 2)
        self.cluster.merge(old, new)
        self.owner = {name: new if owner == old else owner for name, owner in self.owner.items()}
        # After a ruling, the successor's turn is to appeal.
        if old == accused and self.case.row.state in {"answer", "panel", "appeal"}:
            self.owed[Side.MEMBER] = self.now
            self.is_untold = True
        self.done["merger"] += 1

    def end_seat(self):
        name = self.chance.choice(PANEL + APPEAL)
        if name not in self.unseated:
            end_appointment(SYSTEM, self.cluster.seat_of(name))
            self.unseated.add(name)
            self.done["ended seat"] += 1

    def declare_tie(self):
        tie = self.chance.choice(PANEL + APPEAL), self.chance.choice(sorted(self.owner))
        self.cluster.declare_tie(*tie)
        self.ties.add(tie)

    def wait(self):
        self.now += timedelta(days=self.chance.choice([3, 12, 25]))
        # The worker may be down.
        if self.chance.random() < 0.7:
            with clock.frozen_at(self.now):
                follow_cases()

    def step(self):
        case = self.case.row
        at = position_of(case)
        offered = [(step, side) for step in WEIGHTS for side in Side if may_take_step(at, step, side)]
        if not offered:
            return
        [(step, side)] = self.chance.choices(offered, [WEIGHTS[step] for step, _side in offered])
        user_id = self.cluster.people["office"] if side is Side.OFFICE else 0
        if side is at.bench and at.seated:
            sitters = [sitter for sitter, _person in list_bench(case, side)]
            user_id = min(sitters, key=lambda sitter: bool(sitter.agrees)).user_id
        given = self.fields_of(step)
        if step is Step.STAND_IN and (holders := list_seat_holders(case, at.bench)) and self.chance.random() < 0.7:
            step, given = Step.SEAT, {"people": [self.chance.choice(holders).user.id]}
        try:
            take(Author(side, user_id), case, step, "Because.", **given)
        except InputError, RuleBrokenError:
            db.session.rollback()
            return
        self.note(step, Side(given.get("party", side)))
        if step is Step.DRAFT:
            self.drafted = given

    def find(self):
        """A first panel finds every clause broken. An appeal panel unticks one of those that its form has ticked."""
        case = self.case.row
        broken = [charge.label for charge in case.charges]
        if case.state == "appeal" and case.needs_findings:
            with self.cluster.app.test_request_context():
                form, _notes = form_of(CaseReading(case, Side.APPEAL), position_of(case), Step.DRAFT)
            assert form.broken.data == (self.drafted["broken"] if case.draft else self.findings)
            broken = form.broken.data[-1:]
        rung = self.chance.choice([3, 4]) if case.round else 2
        return {"broken": broken, "rung": rung, "months": 1 if rung == 4 else None}

    def fields_of(self, step):
        draft = self.case.row.draft
        seen = draft.id if draft else 0
        number = self.done[Step.STAND_IN]
        codes = self.chance.sample(["M-01", "M-02"], self.chance.randint(1, 2))
        if step is Step.DRAFT:
            return {"seen": seen, "reasons": "So.", "departure": "Grave.", **undertaking(), **self.find()}
        return {
            Step.STAND_IN: {"name": f"Guest {number}", "email": f"guest{number}@example.org"},
            Step.REPORT: {"report": f"Account {self.done[Step.REPORT]}."},
            Step.CONFIRM: {"seen": seen, "agrees": True},
            Step.SENT: {"party": max(position_of(self.case.row).untold, default="")},
            Step.LETTER: {
                "party": self.chance.choice(sorted(PARTIES)),
                "kind": LetterKind.APPEAL,
                "dated_on": today_here(),
            },
            Step.CLAUSES: {"clause": [f"{self.cluster.edition}/{code}" for code in codes]},
        }.get(step, {})

    def note(self, step, side):
        self.done[step] += 1
        case = self.case.row
        if side is Side.MEMBER and self.is_untold:
            self.note_told(step)
        if step is Step.SENT:
            return
        if side is Side.MEMBER and step in {Step.ANSWER, Step.REPLY, Step.LAST_WORD, Step.WAIVE}:
            self.accused_at = None
        elif side is Side.COMPLAINANT or (side, step) == (Side.OFFICE, Step.WRITE):
            self.accused_at = self.now
            if case.state in BENCHES and step in {Step.WRITE, Step.REPLY}:
                self.done["late accusation"] += 1
        if step is Step.PUBLISH:
            self.published[case.round] = f"Account {self.done[Step.REPORT] - 1}."
        if step in {Step.ANSWER, Step.REPLY}:
            self.owed.pop(side, None)
        elif step in {Step.APPEAL, Step.LETTER}:
            self.owed |= dict.fromkeys(PARTIES - {side}, self.now)
            self.is_untold |= side is Side.COMPLAINANT
        elif step in {Step.BACK, Step.CLAUSES}:
            self.owed[Side.MEMBER] = self.now
            self.is_untold = True
        elif step is Step.DROP_BACK:
            self.owed = {}
        elif step is Step.DROP_APPEAL:
            [other] = PARTIES - {side}
            self.owed.pop(other, None)

    def note_told(self, step):
        """The member's days begin anew with the secretariat's letter, or with its own step."""
        if step is Step.LETTER:
            return
        self.is_untold = False
        if Side.MEMBER in self.owed:
            self.owed[Side.MEMBER] = self.now

    def live(self):
        deeds = {self.step: 75, self.wait: 14, self.merge: 4, self.end_seat: 4, self.declare_tie: 3}
        for deed in self.chance.choices(list(deeds), list(deeds.values()), k=150):
            with clock.frozen_at(self.now):
                deed()
                self.cluster.deliver()
                self.is_untold &= bool(self.cluster.refused)
                self.compare()
                self.compare_public()
        assert check_cases().faults == []

    def compare(self):
        case = self.case.row
        bench = BENCHES.get(case.state)
        sitting = {sitter.user_id for sitter in case.sitters if sitter.side is bench and not sitter.out}
        assert not sitting & self.barred()
        assert len(sitting) <= 3
        assert case.waits_for or case.state == "closed"
        if len(case.told_rulings) == self.rulings:
            return
        self.rulings += 1
        signed = set(case.told_rulings[-1].signed_by.split(", "))
        assert len(signed - {get_user(key).name for key in self.barred()}) == 3
        assert all(self.now > since + ANSWER_DAYS for since in self.owed.values()), self.owed
        assert not (self.is_untold and Side.MEMBER in self.owed)
        assert case.party.id == self.cluster.members[self.owner["clinic"]]
        assert self.accused_at is None or self.now > self.accused_at + LAST_WORD_DAYS
        self.owed = {}
        self.note_ruling()

    def note_ruling(self):
        """Only an appeal that changes the result of its own round takes a text away."""
        number = self.case.row.round
        result = self.drafted["rung"], None if number else self.drafted["broken"]
        if self.measures.get(number) != result:
            self.published.pop(number, None)
        self.measures[number] = result
        if not number:
            if self.findings not in (None, self.drafted["broken"]):
                self.done["partial appeal"] += 1
            self.findings = self.drafted["broken"]

    def compare_public(self):
        reports = list_reports(self.now.date())
        texts = [ruling.text for report in reports for ruling in report.rulings if ruling.text]
        assert sorted(texts) == sorted(self.published.values())
        for report in reports:
            assert self.named.setdefault(report.number, report.member) == report.member
            # The clause stands only under the number that became public first.
            is_first = report.number == next(iter(self.named))
            assert [charge.label for charge in report.charges] == (self.findings if is_first else [])
            for ruling in report.rulings:
                assert (max(ruling.rung, ruling.former_rung or 0) >= 3) == bool(report.member)
            if len(report.rulings) > 1:
                self.done["addition"] += 1


@pytest.mark.slow
# These lives reach every kind of event that the last lines ask for.
@pytest.mark.parametrize("seed", [6, pytest.param(10, marks=pytest.mark.sweep)])
def test_no_ruling_is_by_somebody_with_a_conflict_or_against_somebody_without_a_turn(cluster, seed):
    life = Life(cluster, seed)
    life.live()
    assert life.rulings >= 3
    assert life.done.keys() >= {"merger", "ended seat", Step.APPEAL, Step.GO_ON, Step.BACK, Step.DROP_BACK}
    assert life.done.keys() >= {"late accusation", "partial appeal", "addition"}
    assert set(life.named.values()) == {None, "Clinic House"}


@pytest.mark.sweep  # the same lives again, by post; test_letters.py proves each rule about letters once
@pytest.mark.parametrize("seed", range(6))
def test_no_ruling_is_against_a_member_whose_days_have_not_run_from_a_letter(cluster, seed):
    for name in cluster.members:
        cluster.refuse(name)
    life = Life(cluster, seed)
    life.live()
    assert life.rulings >= 2
    assert life.done.keys() >= {Step.SENT, Step.GO_ON, Step.APPEAL}
