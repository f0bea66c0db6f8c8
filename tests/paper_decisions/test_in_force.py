"""What a decision on paper puts in force: a standard, a budget, a tariff, a rule."""

import json
import random
from datetime import date, timedelta

import pytest

from govern.budgets.actions.drafts import save_draft
from govern.budgets.queries.plans import list_lines
from govern.extensions import db
from govern.finance.dues.actions import tariffs
from govern.finance.dues.models import Tariff
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.reviews.models import Review
from govern.services.audit.models import AuditEntry
from govern.services.cluster.queries import list_departments
from govern.standards.actions.editions import draft_edition, revise_edition
from govern.standards.actions.standards import found_standard
from govern.standards.models import Edition, Waiting
from govern.standards.queries.editions import in_force
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import find_profile_in_force, rule_data
from govern.voting.votes.models import Decision
from tests.support import factories
from tests.support.budgets import line
from tests.support.competition import ticked
from tests.support.mailbox import Mailbox
from tests.support.motions import fields_of
from tests.support.moving_in import faults_of_check, mails_after_work, stored
from tests.support.pages import refusal, text_in, wrong_fields
from tests.support.paper import enter, press, record, undo
from tests.support.reviews import send_letters
from tests.support.spending import booked

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
TEXT = "C-01 MUST Keep the lift clean. [fills a gap: patients ask for it]"
NOW = {"decided_on": "2026-11-20", "minutes": b"Adopted."}


@pytest.fixture
def ministry(house):
    return factories.department("ports", "Department of Ports").id


@pytest.fixture
def standard(ministry):
    made = found_standard(SYSTEM, code="CARE", title="Care", reviewers=list_departments()[:1])
    return {"kind": "standard", "draft": draft_edition(SYSTEM, made, label="1", text=TEXT).id}


def budget(*lines):
    return {"kind": "budget", "draft": save_draft(SYSTEM, 2026, None, text="As follows.", mover="", subjects=lines).id}


def planned():
    return {each.code: each.usable // 100 for each in list_lines(2026, TODAY)}


@pytest.mark.slow
def test_an_old_standard_holds_since_its_own_day_and_nobody_is_late(clerk, second, standard):
    record(clerk, second, **standard)
    assert [adopted.since for adopted in in_force(TODAY)] == [date(2019, 5, 14)]
    assert (mails_after_work(), stored(Review), faults_of_check()) == ([], [], [])
    assert min(db.session.scalars(db.select(Waiting.due_on))) > TODAY


def test_the_second_person_confirms_only_the_words_that_were_entered(clerk, second, standard):
    page = enter(clerk, **standard).location
    revise_edition(SYSTEM, stored(Edition)[0], label="1", text=TEXT.replace("lift", "roof"), from_on=None, months=None)
    assert "draft has changed" in press(second, page, "confirm")
    assert in_force(TODAY) == []


@pytest.mark.slow
def test_an_undone_standard_is_a_draft_again(clerk, second, standard):
    assert undo(clerk, second, record(clerk, second, **standard)) == ""
    assert in_force(TODAY) == []
    record(clerk, second, decided_on="2019-06-01", **standard)
    assert ([adopted.since for adopted in in_force(TODAY)], faults_of_check()) == ([date(2019, 6, 1)], [])


@pytest.mark.slow
def test_paper_is_no_way_around_the_departments(clerk, second, standard, ministry, at_d):
    record(clerk, second, number="1", **standard, **NOW)
    record(clerk, second, number="2", **budget(line("L1", 100, {ministry: 50}), line("L2", 70)), **NOW)
    assert (in_force(TODAY), planned()) == ([], {"L1": 0, "L2": 70})
    assert "votes counted outside Govern" in text_in(clerk.get("/reviews/2"), "in-short")
    send_letters()
    assert clerk.get("/votes/new?follows=2&part=L1").status_code == 200
    assert not any(key.startswith("standard-in-force") for key in mails_after_work())
    with clock.frozen_at(at_d + timedelta(days=17)):
        mails_after_work()
        assert any(key.startswith("standard-in-force") for key in mails_after_work())
        assert (len(in_force(date(2026, 12, 7))), planned()) == (1, {"L1": 150, "L2": 70})
        assert faults_of_check() == []


def test_an_earlier_budget_can_be_spent_and_then_stays(clerk, second, ministry):
    page = record(clerk, second, decided_on="2025-11-30", **budget(line("L1", 100, {ministry: 50})))
    assert (planned(), stored(Review)) == ({"L1": 150}, [])
    assert booked(clerk, "40.00", "line:2026-L1").status_code == 303
    assert "has already been committed or spent" in undo(clerk, second, page)


def test_an_earlier_budget_never_replaces_a_vote_even_one_held_while_it_waited(clerk, second, vote_on):
    page = enter(clerk, **budget(line("L1", 999))).location
    vote_on("Budget 2026", line("L1", 100))
    assert "older decision cannot replace" in press(second, page, "confirm")
    assert "older decision cannot replace" in refusal(enter(clerk, number="8", **budget(line("L1", 999))))
    assert planned() == {"L1": 100}


@pytest.mark.slow
def test_a_tariff_is_put_in_force_and_out_again(clerk, second):
    document = {"format": "govern-tariff/1", "name": "Dues", "currency": "EUR"}
    document["rules"] = [{"name": "Members", "components": [1200]}]
    draft = tariffs.save_draft(SYSTEM, json.dumps(document), from_year=2026).id
    page = record(clerk, second, kind="tariff", draft=draft)
    assert [tariff.adopted_by for tariff in stored(Tariff)] == ["7/2019"]
    assert clerk.get("/decisions/7~2019").status_code == 200
    assert (undo(clerk, second, page), stored(Tariff), faults_of_check()) == ("", [], [])


@pytest.mark.slow
def test_a_rule_is_put_in_force_and_out_again(clerk, second):
    def majority():
        return rule_data(find_profile_in_force("ordinary", TODAY))["criteria"][0]["threshold"]

    typed = fields_of(clerk.get("/votes/rules/new?code=ordinary")) | {"criteria-0-threshold": "2/3", "source": "Art. 9"}
    behind_the_present_one = typed | {"adoption": "paper", "in_force_from": "2001-01-01"}
    assert "would replace" in refusal(clerk.post("/votes/rules/new", data=behind_the_present_one))
    assert "kind=rule" in clerk.post("/votes/rules/new", data=typed | {"adoption": "recorded"}).location
    page = record(clerk, second, kind="rule", draft=stored(RuleProfile)[-1].id)
    assert majority() == "2/3"
    assert (undo(clerk, second, page), majority(), faults_of_check()) == ("", "1/2", [])


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_rows_and_budgets_of_the_same_decisions_come_and_go_in_any_order(clerk, second, seed, at_d, monkeypatch):
    """Three meetings each set line L1. The register has each number once, and the last meeting's amount counts."""
    chance = random.Random(seed)  # noqa: S311 - a story, not a secret
    pages = {}
    for step in range(20):
        monkeypatch.setattr(clock, "now", lambda step=step: at_d + timedelta(seconds=step))
        side = chance.choice(["row", "budget"])
        month = chance.randint(1, 3)
        given = {"number": f"{month}/26", "decided_on": f"2026-0{month}-01"}
        is_overtaken = side == "budget" and any(("budget", later) in pages for later in range(month + 1, 4))
        if (side, month) in pages:
            assert bool(undo(clerk, second, pages[side, month])) == is_overtaken
            if not is_overtaken:
                del pages[side, month]
        elif is_overtaken:
            assert enter(clerk, **given, **budget(line("L1", month))).status_code == 422
        else:
            draft = budget(line("L1", month)) if side == "budget" else {}
            pages[side, month] = record(clerk, second, **given, **draft)
        assert sorted(one.number for one in stored(Decision)) == sorted({f"{each}/26" for _side, each in pages})
        assert planned().get("L1") == max((each for kind, each in pages if kind == "budget"), default=None)
        assert clerk.get("/budgets/2026").status_code == 200
    assert faults_of_check() == []


def test_a_text_adopted_on_paper_needs_the_confirmation_about_competition(clerk, second, standard):
    first = ticked(clerk.get("/votes/on-paper/new", query_string=standard))
    assert "competition" in wrong_fields(enter(clerk, **standard, competition=None))
    assert "competition" in wrong_fields(enter(clerk, **standard, words_seen=None))
    floor = TEXT.replace("Keep the lift clean", "Charge a minimum price")
    revise_edition(SYSTEM, stored(Edition)[0], label="1", text=floor, from_on=None, months=None)
    changed = enter(clerk, **standard, **first)
    assert "competition" in wrong_fields(changed)
    page = enter(clerk, **standard, **ticked(changed)).location
    for warned in (changed, second.get(page)):
        assert "price" in text_in(warned, "sensitive")
    [logged] = [entry for entry in stored(AuditEntry) if entry.action == "paper_vote.entered"]
    assert b"competition_confirmed_by" in logged.payload


def test_only_a_rejected_proposal_is_recorded_without_that_confirmation(clerk):
    assert "competition" in wrong_fields(enter(clerk, competition=None))
    assert enter(clerk, competition=None, rejected="y").status_code == 303


def test_the_treasurer_is_told_of_a_budget_adopted_on_paper(clerk, second):
    address = factories.officer(Role.TREASURER).email
    record(clerk, second, **budget(line("L1", 100)), **NOW)
    Mailbox().one("paper-vote", to=address).says("100.00")


def test_an_earlier_tariff_never_replaces_a_later_decision(clerk, second):
    document = {"format": "govern-tariff/1", "name": "Dues", "currency": "EUR"}
    document["rules"] = [{"name": "Members", "components": [1200]}]
    record(clerk, second, kind="tariff", draft=tariffs.save_draft(SYSTEM, json.dumps(document), from_year=2026).id)
    other = {"kind": "tariff", "draft": tariffs.save_draft(SYSTEM, json.dumps(document), from_year=2026).id}

    assert "decision (7/2019" in refusal(enter(clerk, number="6/2019", decided_on="2019-05-13", **other))
    record(clerk, second, number="8/2019", decided_on="2019-05-14", **other)
    assert [tariff.adopted_by for tariff in stored(Tariff)] == ["8/2019"]
