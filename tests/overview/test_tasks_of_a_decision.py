"""A decision's page, dossier and bundle, and its meeting, tell of a task what the list of tasks tells."""

import json
from datetime import timedelta

import pytest
from lxml import html

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.zips import unpack
from govern.overview.queries.bundle import build_bundle
from govern.tasks.actions.goals import judge_goal, set_goal
from govern.tasks.actions.tasks import assign_task
from govern.tasks.models import Goal
from govern.tasks.queries.tasks import get_task
from govern.tasks.rules import Owner, TaskState
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.votes.queries.decisions import list_decisions
from tests.support.audit import seal_all
from tests.support.decided import confirm, rule_draft
from tests.support.facts_page import written_up
from tests.support.meetings import START, found, hold
from tests.support.pages import text_in
from tests.support.votes import simple

pytestmark = pytest.mark.ci


def line_of(page, title):
    [line] = html.fromstring(page.text).xpath("//*[self::p or self::tr or self::li][contains(., $title)]", title=title)
    return line


def test_they_name_the_person_and_never_call_a_missed_goal_done(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        house = found()
        staff = house["staff"]
        store_version(staff, rule_draft(house.board, "ordinary", simple()))
        petra = app.test_client().as_user(house.people["petra"])
        meeting = hold(house)
        board_id = meeting.body_id
        facts = written_up(petra, meeting.id, "Decided, unanimously: we rent the stand.")
        facts.mark("Decision", "stand", item=1)
        facts.send()
        confirm(app.test_client().as_user(house.people["irene"]), 1)

        source = {"source_kind": "agenda_item", "source_id": 1}
        given = {"title": "Record it", "due_on": None, "body_id": board_id, "person_id": house.people["owen"]}
        assign_task(staff, **given, **source).state = TaskState.ACCEPTED
        aim = {"title": "More guests", "measure": "500", "owner": Owner(body_id=board_id), "judge": Owner()}
        goal = set_goal(staff, due_on=START.date(), **aim, **source)
        judge_goal(staff, goal, met=False, finding="312")
        db.session.commit()

        for address in ("/decisions/2026-001", "/decisions/2026-001/dossier"):
            page = petra.get(address)
            assert line_of(page, "Record it").text_content().split()[2] == "Owen"
            assert line_of(page, "Record it").text_content().split()[-1] == "Open"
            assert line_of(page, "More guests").text_content().split()[-1] == "Missed"
        page = petra.get("/meetings/1")
        assert "Owen" in text_in(page, "agreed")
        assert html.fromstring(page.text).get_element_by_id("agreed").find_class("ok") == []


def test_the_bundle_says_that_a_goal_was_missed(demo_app):
    decision = next(row.Decision for row in list_decisions() if row.Decision.title.startswith("Budget 2"))
    goal = db.session.scalars(db.select(Goal).filter_by(met=False)).first()
    task = get_task(goal.task_id)
    task.source_kind, task.source_id = "decision", decision.id
    db.session.commit()
    seal_all()
    tasks = json.loads(unpack(build_bundle([decision], in_folders=False))["tasks.json"])["tasks"]
    assert [each["met"] for each in tasks if each["title"] == task.title] == [False]
