"""Every kind of matter has the same effect by a vote in Govern, in the minutes and on paper."""

import json
from contextlib import ExitStack
from datetime import date, timedelta

import pytest
from lxml import html

from govern import database
from govern.budgets.actions.drafts import save_draft
from govern.budgets.queries.plans import list_lines
from govern.extensions import db
from govern.finance.dues.actions import tariffs
from govern.finance.dues.queries.tariffs import find_tariff
from govern.finance.ledger.actions.periods import ask_reopening, close_period, reopen_period
from govern.finance.ledger.models import Closing
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.meetings.actions.agenda import add_minuted_item
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.models import Correction
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.bylaws import list_rules
from govern.meetings.queries.meetings import get_meeting
from govern.overview.handlers.accounts import propose_accounts
from govern.overview.queries.approvals import find_approval
from govern.overview.queries.register import states_on
from govern.people.accounts.queries.people import get_user, list_seat_holders
from govern.people.bodies.queries import get_body_by_id
from govern.people.members.actions.admitting import propose
from govern.people.members.actions.applications import complete, submit_application
from govern.people.members.models import Application, Category, Member
from govern.reviews.models import Review
from govern.services.cluster.queries import get_department_by_id, today_here
from govern.standards.actions.editions import draft_edition, put_to_vote
from govern.standards.actions.standards import found_standard
from govern.standards.models import Edition
from govern.standards.queries.editions import in_force
from govern.tasks.models import Task
from govern.voting.bylaws.actions.versions import copy_version
from govern.voting.bylaws.queries.profiles import find_profile_in_force
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.votes.actions.annulling import annul
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.actions.proposals import draft_with_motion, propose_tariff
from govern.voting.votes.models import Decision, Motion, PaperDecision, Vote
from tests.support import factories
from tests.support.budgets import line
from tests.support.competition import ticked_for
from tests.support.decided import confirm
from tests.support.factories import actor_of
from tests.support.facts_page import Facts
from tests.support.mailbox import Mailbox
from tests.support.moving_in import faults_of_check, mails_after_work, stored, upload
from tests.support.online import adopt_rule, press, read_english
from tests.support.pages import has, refusal, text_in, to_do
from tests.support.paper import enter, record, undo
from tests.support.seats import press as send_card

pytestmark = [pytest.mark.ci, pytest.mark.slow]

RULE = "ordinary-ga"


class Matter:
    """A draft, with the body that decides it and a way to see whether it is in force."""

    is_for_board = False
    is_reviewed = False
    outlasts_undoing = False

    def __init__(self, cluster):
        self.cluster = cluster


class Standard(Matter):
    name = "Care 1"
    is_reviewed = True

    def draft(self):
        reviewers = [get_department_by_id(self.cluster.ministry_id)]
        standard = found_standard(SYSTEM, code="CARE", title="Care", reviewers=reviewers)
        draft_edition(SYSTEM, standard, label="1", text="C-01 MUST Keep the lift clean. [fills a gap: patients ask]")

    def propose(self):
        [edition] = stored(Edition)
        put_to_vote(SYSTEM, edition.standard, edition)

    def holds(self):
        return bool(in_force(today_here()))


class Budget(Matter):
    name = "2027"
    is_reviewed = True

    def draft(self):
        # The ministry's grant is in the income, so it reviews the line without a share of it.
        lines = [line("L1", 100, {self.cluster.ministry_id: 0})]
        save_draft(SYSTEM, 2027, None, text="As follows.", mover="", subjects=lines)

    def propose(self):
        prepare_vote(SYSTEM, stored(Motion)[0], find_profile_in_force(RULE, today_here()))

    def holds(self):
        return any(each.usable for each in list_lines(2027, today_here()))


class Rule(Matter):
    name = "Asamblea"

    def draft(self):
        version = copy_version(find_profile_in_force(RULE, today_here()))
        draft_with_motion(SYSTEM, version, today_here())

    def propose(self):
        """It was drafted with its vote."""

    def holds(self):
        return find_profile_in_force(RULE, today_here()).version == 2


class FeeScale(Matter):
    name = "Dues 2027"

    def draft(self):
        document = {"format": "govern-tariff/1", "name": self.name, "currency": "MXN"}
        document["rules"] = [{"name": "Members", "components": [1200]}]
        self.draft_id = tariffs.save_draft(SYSTEM, json.dumps(document), from_year=2027).id

    def propose(self):
        propose_tariff(SYSTEM, db.session.get_one(tariffs.TariffDraft, self.draft_id))

    def holds(self):
        return find_tariff(2027) is not None


class Admission(Matter):
    name = "Hotel Nogal"
    is_for_board = True
    outlasts_undoing = True

    def draft(self):
        submit_application(SYSTEM, name=self.name, category=stored(Category)[0], contact="Noé", email="noe@example.org")

    def propose(self):
        [application] = stored(Application)
        complete(SYSTEM, application)
        propose(SYSTEM, application)

    def holds(self):
        return self.name in {member.name for member in stored(Member)}


class Accounts(Matter):
    name = "2025"

    def draft(self):
        close_period(SYSTEM, name="2025", last_on=date(2025, 12, 31), today=today_here())

    def propose(self):
        propose_accounts(SYSTEM, 2025)

    def holds(self):
        return find_approval(2025) is not None


class Story:
    """The small cluster decides, on a clock that only goes forward."""

    def __init__(self, cluster, stack):
        self.cluster = cluster
        self.stack = stack
        self.office = cluster.secretary.client()
        self.chair = cluster.chair.client()
        read_english()
        self.wait(days=1)

    def wait(self, days):
        self.stack.enter_context(clock.frozen_at(clock.now() + timedelta(days=days)))
        mails_after_work()
        Mailbox().take()
        self.office = self.cluster.secretary.client()
        self.chair = self.cluster.chair.client()

    def draft(self, kind):
        matter = kind(self.cluster)
        write()
        matter.draft()
        db.session.commit()
        return matter

    def body_of(self, matter):
        return self.cluster.board_id if matter.is_for_board else self.cluster.assembly_id

    def online(self, matter, *, adopted):
        cluster = self.cluster
        write()
        matter.propose()
        vote_id = stored(Vote)[-1].id
        voters = self.delegates()
        if matter.is_for_board:
            voters = [person.client() for person in (cluster.chair, cluster.vice_chair, cluster.treasurer)]
        self.hold_vote(vote_id, voters, {"choice": "yes" if adopted else "no"})

    def delegates(self):
        return [person.client(f"member:{person.member_id}") for person in self.cluster.delegates[:7]]

    def hold_vote(self, vote_id, voters, ballot, box="ballots"):
        db.session.commit()
        last_day = today_here() + timedelta(days=2)
        press(self.cluster.secretary, f"/votes/{vote_id}/open", **ticked_for(vote_id), closes_on=last_day)
        for voter in voters:
            answer = voter.post(f"/votes/{vote_id}/{box}", data=ballot)
            assert answer.status_code == 303, refusal(answer)
        Mailbox().take()
        self.stack.enter_context(clock.frozen_at(clock.now() + timedelta(days=4)))

    def write_up(self, body_id, text):
        form = {"body": body_id, "title": "Meeting", "day": today_here(), "starts": "0:05", "ends": "0:30"}
        answer = self.office.post("/meetings/record", data=form | {"text": text})
        facts = Facts(self.office, int(answer.location.split("/")[2]))
        facts.press("present")
        return facts

    def in_minutes(self, matter, *, adopted):
        facts = self.write_up(self.body_of(matter), "The proposal was put to the vote.")
        key = facts.mark("Decision", "The proposal", heading="The proposal")
        chosen = option(facts.page(), f"{key}-matter", matter.name)
        facts.send(**{f"{key}-matter": chosen, f"{key}-outcome": "unanimous" if adopted else "rejected"})
        Mailbox().take()
        self.confirm(facts.meeting)

    def confirm(self, meeting):
        assert confirm(self.chair, meeting).status_code == 303, self.chair.get(f"/meetings/{meeting}/decisions").text

    def on_paper(self, matter, *, adopted):
        fields = {"matter": option(self.office.get("/votes/on-paper/new"), "matter", matter.name), "title": ""}
        if not adopted:
            fields["rejected"] = "y"
        record(self.office, self.chair, body=self.body_of(matter), decided_on=today_here(), minutes=b"Done.", **fields)

    def undo(self):
        entries = stored(PaperDecision)
        if entries:
            assert undo(self.office, self.chair, f"/votes/on-paper/{entries[-1].paper_vote_id}") == ""
        else:
            write()
            annul(SYSTEM, stored(Decision)[-1], reason="Miscounted")

    def told(self):
        """Who of these got an email about the decision since the last look."""
        mails_after_work()
        reached = {mail.to for mail in Mailbox().take() if not mail.key.startswith("second-person-")}
        cluster = self.cluster
        people = {"delegate": cluster.delegates[5], "director": cluster.vice_chair, "liaison": cluster.liaison}
        return {name for name, person in people.items() if person.email in reached}


def write():
    db.session.commit()
    database.set_mode(database.WRITE)


def option(page, field, words):
    [value] = html.fromstring(page.text).xpath(f"//select[@name='{field}']/option[contains(., '{words}')]/@value")
    return value


def register():
    decisions = stored(Decision)
    states = states_on(decisions, today_here())
    return [(decision.outcome, states[decision.id][0]) for decision in decisions]


@pytest.fixture
def story(small_cluster):
    with ExitStack() as stack:
        yield Story(small_cluster, stack)


KINDS = pytest.mark.parametrize("kind", [Admission, Standard, Budget, Rule, FeeScale, Accounts])
WAYS = pytest.mark.parametrize("way", [Story.online, Story.in_minutes, Story.on_paper])


@WAYS
@KINDS
def test_adopted_and_undone(story, kind, way):
    matter = story.draft(kind)
    way(story, matter, adopted=True)
    told = story.told()
    assert told >= ({"director"} if matter.is_for_board else {"delegate", "liaison"})
    assert not matter.is_for_board or "delegate" not in told
    assert register() == [("adopted", "under_review" if matter.is_reviewed else "effective")]
    assert (len(stored(Review)), matter.holds()) == ((1, False) if matter.is_reviewed else (0, True))
    if matter.is_reviewed:
        story.wait(days=17)
        assert (register(), matter.holds()) == ([("adopted", "effective")], True)
        story.wait(days=1)

    story.undo()
    assert story.told() >= told
    assert matter.holds() == matter.outlasts_undoing
    # A record on paper that nothing refers to leaves the register.
    assert register() in ([("adopted", "annulled")], [] if way is Story.on_paper else None)
    assert len(stored(Task)) == matter.outlasts_undoing
    assert faults_of_check() == []


@WAYS
@KINDS
@pytest.mark.repeats("kind")
def test_rejected(story, kind, way):
    matter = story.draft(kind)
    way(story, matter, adopted=False)
    assert ("director" if matter.is_for_board else "delegate") in story.told()
    assert (register(), stored(Review), matter.holds()) == ([("rejected", "none")], [], False)
    assert "matter" not in html.fromstring(story.office.get("/votes/on-paper/new").text).xpath("//select/@name")
    if kind is Admission:
        assert stored(Application)[0].outcome == "refused"
        story.undo()
        db.session.expire_all()
        assert option(story.office.get("/votes/on-paper/new"), "matter", matter.name) == "admission-1"


def elect_online(story, seat_id):
    cluster = story.cluster
    write()
    options = [OptionDraft(person.name, user_id=person.id) for person in cluster.delegates[6:8]]
    contest = ContestDraft(OptionKind.PERSONS, Method.APPROVAL, options, body_id=cluster.board_id, office_id=seat_id)
    rule = find_profile_in_force(adopt_rule(cluster, purpose="election", majority="valid"), today_here())
    write()
    motion = draft_motion(SYSTEM, title="Secretary", text="We elect.", mover="", subjects=[])
    vote_id = prepare_contest(SYSTEM, motion, rule, contest).id
    for candidate in list_options(vote_id):
        answer_nomination(SYSTEM, candidate, Standing.ACCEPTED)
    story.hold_vote(vote_id, story.delegates(), {"mark": 1}, "marks")


def elect_in_minutes(story, seat_id):
    facts = story.write_up(story.cluster.assembly_id, "Gerardo was elected.")
    key = facts.mark("Decision", "Gerardo", heading="Election")
    form = story.office.get(facts.press(f"elected {key}").location, follow_redirects=True)
    assert (
        send_card(story.office, form, "form-card", **{f"seat{seat_id}": story.cluster.delegates[6].id}).status_code
        == 303
    )
    facts.send(chaired=next(line.id for line in list_attendance(facts.meeting) if "Patricia" in line.name))
    Mailbox().take()
    story.confirm(facts.meeting)


def elect_on_paper(story, _seat_id):
    elected = story.cluster.delegates[6]
    row = f"{elected.name},Secretario,Consejo Directivo,{today_here()},{elected.email}"
    upload(story.office, "offices", f"name,office,body,first day,email\n{row}\n")
    record(story.office, story.chair, kind="election", draft=1, decided_on=today_here(), minutes=b"Elected.")


@pytest.mark.parametrize("elect", [elect_online, elect_in_minutes, elect_on_paper])
def test_an_election_and_undoing_it(story, elect):
    write()
    seat_id = factories.seat(get_body_by_id(story.cluster.board_id), 8, "Secretario", is_office=True).id
    db.session.commit()

    def holders():
        return [user.name for _term, user in list_seat_holders([seat_id], today_here(), at=clock.now())]

    elect(story, seat_id)
    assert "delegate" in story.told()
    assert (register(), holders()) == ([("elected", "effective")], ["Gerardo Peña"])
    story.wait(days=1)
    story.undo()
    assert "delegate" in story.told()
    assert holders() == []


def test_a_rule_does_not_judge_the_meeting_whose_minutes_adopt_it(story):
    story.in_minutes(story.draft(Rule), adopted=True)
    assert find_profile_in_force(RULE, today_here()).version == 2
    assert [rule.version for rule in list_rules(get_meeting(1))] == [1]


def test_a_board_decides_three_matters_in_one_set_of_minutes(story):
    matters = [story.draft(kind) for kind in (Admission, FeeScale, Standard)]
    # She pressed "Put to the vote", which prepares it for the assembly.
    write()
    matters[1].propose()
    db.session.commit()
    facts = story.write_up(story.cluster.board_id, "First point.\n\nSecond point.\n\nThird point.")
    for words, matter in zip(("First", "Second", "Third"), matters, strict=True):
        key = facts.mark("Decision", words, heading=words, outcome="unanimous")
        facts.press(**{f"{key}-matter": option(facts.page(), f"{key}-matter", matter.name)})
    facts.send()
    story.confirm(facts.meeting)
    assert [state for _outcome, state in register()] == ["effective", "effective", "under_review"]
    assert [matter.holds() for matter in matters] == [True, True, False]
    assert "vouches for the rest" in text_in(story.office.get("/decisions/2026-002"), "recorded")


def test_home_keeps_what_she_did_not_pick_and_she_can_correct_the_choice(story):
    matter = story.draft(FeeScale)
    draft_page = f"/dues/tariffs/drafts/{matter.draft_id}"
    assert draft_page not in to_do(story.office.get("/"))
    facts = story.write_up(story.cluster.board_id, "The dues go up.")
    key = facts.mark("Decision", "The dues", heading="Dues", outcome="unanimous")
    assert "Choose what this decided" in facts.why_refused()
    facts.send(**{f"{key}-matter": "none"})
    assert draft_page in to_do(story.office.get("/"))

    def choose(words):
        form = html.fromstring((page := story.office.get("/meetings/decided/1/edit")).text).xpath("//main//form")[-1]
        data = dict(form.form_values()) | {"matter": option(page, "matter", words)}
        assert story.office.post("/meetings/decided/1/edit", data=data).status_code == 303

    choose(matter.name)
    assert draft_page not in to_do(story.office.get("/"))
    choose("Something else")
    assert (draft_page in to_do(story.office.get("/")), stored(Vote)) == (True, [])
    choose(matter.name)
    story.confirm(facts.meeting)
    assert (register(), matter.holds()) == ([("adopted", "effective")], True)


@pytest.mark.parametrize("kind", [Admission, Standard, Accounts])
def test_a_slip_leaves_no_vote_behind(story, kind):
    matter = story.draft(kind)
    facts = story.write_up(story.body_of(matter), "Something was decided.")
    key = facts.mark("Decision", "Something", heading="Something", outcome="unanimous")
    chosen = option(facts.page(), f"{key}-matter", matter.name)
    facts.send(**{f"{key}-matter": chosen})
    assert text_in(story.chair.get("/meetings/1/decisions"), "minuted-1") == "Something was decided."
    assert story.office.post("/meetings/decided/1/delete").status_code == 303
    assert (stored(Vote), option(story.office.get("/votes/on-paper/new"), "matter", matter.name)) == ([], chosen)
    assert faults_of_check() == []


@pytest.mark.parametrize("is_on_agenda", [False, True])
def test_a_competitor_on_the_board_reads_the_minutes_but_not_the_application(story, is_on_agenda):
    rival = story.cluster.seated_delegate
    write()
    hotels = factories.category("HOT", "Hoteles")
    db.session.get_one(Member, story.cluster.delegates[0].member_id).category_id = hotels.id
    submit_application(SYSTEM, name="Hotel Nogal", category=hotels, contact="", email="", licence="L-77")
    facts = story.write_up(story.cluster.board_id, "The hotel was admitted.")
    where = {"heading": "Admission"}
    if is_on_agenda:
        write()
        Admission(story.cluster).propose()
        attach_vote(SYSTEM, add_minuted_item(SYSTEM, get_meeting(1), "Admission"), stored(Vote)[0].id)
        where = {"heading": ""}
    key = facts.mark("Decision", "The hotel", outcome="unanimous", **where)
    assert has(facts.page(), "rivals")
    facts.send(**{f"{key}-matter": option(facts.page(), f"{key}-matter", "Hotel Nogal")})
    story.confirm(facts.meeting)
    assert len(stored(Decision)[0].stated.recused) == 1
    minutes = rival.client(f"seat:{rival.seat_id}").get("/meetings/1/minutes").text
    assert ("The hotel was admitted." in minutes, "L-77" in minutes) == (True, False)
    assert "L-77" in story.chair.get("/decisions/2026-001").text


def test_the_correction_of_a_slip_does_not_quote_the_application(story):
    write()
    submit_application(SYSTEM, name="Hotel Nogal", category=stored(Category)[0], contact="", email="", licence="L-77")
    facts = story.write_up(story.cluster.board_id, "Something was decided.")
    facts.mark("Decision", "Something", heading="Something", outcome="unanimous", matter="admission-1")
    facts.send()
    story.office.post("/meetings/decided/1/delete")
    [correction] = stored(Correction)
    assert correction.text_before == "Admisión de Hotel Nogal"


def test_the_accounts_name_their_approval_until_the_year_is_reopened(story):
    story.draft(Accounts)
    assert has(story.office.get("/ledger/closings"), "approve")
    assert "/votes/1" in story.office.post("/ledger/years/2025/vote").location
    assert not has(story.office.get("/ledger/closings"), "approve")
    story.in_minutes(Accounts(story.cluster), adopted=True)
    assert "2026-001" in text_in(story.office.get("/ledger/years/2025"), "approval")
    write()
    [closing] = stored(Closing)
    ask_reopening(
        actor_of(get_user(story.cluster.secretary.id), Capacity.STAFF, Role.SECRETARIAT), closing, reason="A bill"
    )
    reopen_period(actor_of(factories.staff("Rui Second"), Capacity.STAFF, Role.SECRETARIAT), closing)
    story.draft(Accounts)
    assert not has(story.office.get("/ledger/years/2025"), "approval")
    assert has(story.office.get("/ledger/closings"), "approve")


def test_paper_leads_to_the_minutes_of_a_meeting_in_govern(story):
    matter = story.draft(FeeScale)
    story.write_up(story.cluster.board_id, "The dues go up.")
    fields = {"body": story.cluster.board_id, "decided_on": today_here()}
    assert "That meeting is in Govern" in refusal(enter(story.office, kind="tariff", draft=matter.draft_id, **fields))


@pytest.mark.parametrize("way", [Story.in_minutes, Story.on_paper])
def test_a_decision_from_before_set_up_is_not_reviewed(story, way, monkeypatch):
    matter = story.draft(Standard)
    monkeypatch.setattr(f"{__name__}.today_here", lambda: date(2026, 10, 1))
    way(story, matter, adopted=True)
    assert (stored(Review), matter.holds()) == ([], True)


def test_paper_settles_the_vote_that_was_prepared_for_a_draft(story):
    matter = story.draft(FeeScale)
    write()
    matter.propose()
    db.session.commit()
    fields = {"kind": "tariff", "draft": matter.draft_id, "decided_on": today_here(), "minutes": b"Adopted."}
    record(story.office, story.chair, body=story.cluster.board_id, **fields)
    assert ([vote.recorded for vote in stored(Vote)], matter.holds()) == ([True], True)


def test_paper_cannot_make_advice_binding(story):
    matter = story.draft(Standard)
    write()
    adopt_rule(story.cluster, purpose="standard", binding=False)
    answer = enter(story.office, matter="standard-1", body=story.body_of(matter), decided_on=today_here())
    assert "only advice" in refusal(answer)


def test_a_working_group_cannot_admit_on_paper(story):
    story.draft(Admission)
    group = factories.body("WG", "Working group", "committee").id
    db.session.commit()
    answer = enter(story.office, matter="admission-1", body=group, decided_on=today_here())
    assert "must be adopted by a different body" in refusal(answer)


def test_an_admission_on_paper_stays_with_the_board(story):
    matter = story.draft(Admission)
    story.on_paper(matter, adopted=False)
    competitor = story.cluster.delegates[5].client()
    for address in ("/decisions", "/decisions/7~2019", "/votes/on-paper/1", "/search?q=Nogal"):
        assert "Hotel Nogal" not in competitor.get(address).text
