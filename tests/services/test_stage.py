"""The stage of the cluster as a dated state, and what it allows."""

from dataclasses import replace
from datetime import date

import pytest
from sqlalchemy import text

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.cluster.actions import record_stage
from govern.services.cluster.queries import find_stage, list_stages
from govern.services.cluster.rules.stages import Stage, StageDraft, check_binding
from govern.voting.bylaws.rules.terms import Terms
from tests.support import factories
from tests.support import votes as story
from tests.support.client import refused_by_database
from tests.support.factories import ZONE
from tests.support.pages import has, text_in

pytestmark = pytest.mark.ci

FORM = {"stage": "exploring", "valid_from": "2026-11-02", "reason": "a first round of talks"}
STATUTES = "Statutes of the founding assembly"


@pytest.fixture
def petra(app, at_d):
    factories.cluster()
    person = factories.staff()
    db.session.commit()
    return app.test_client().as_user(person)


def today():
    return clock.today(ZONE)


def test_exploring_offers_only_a_consultative_poll():
    with pytest.raises(RuleBrokenError, match="advisory votes"):
        check_binding(Stage.EXPLORING, binding=True)
    check_binding(Stage.EXPLORING, binding=False)
    for stage in (None, Stage.FORMING, Stage.OPERATING, Stage.BLOCKED, Stage.RELAUNCHING):
        check_binding(stage, binding=True)


def test_statutes_move_the_stage_to_forming(petra):
    day = today()
    record_stage(SYSTEM, StageDraft(Stage.EXPLORING, day))
    with pytest.raises(InputError, match="statutes"):
        record_stage(SYSTEM, StageDraft(Stage.FORMING, day))
    with pytest.raises(InputError, match="cannot move from its current stage"):
        record_stage(SYSTEM, StageDraft(Stage.OPERATING, day, STATUTES))
    record_stage(SYSTEM, StageDraft(Stage.FORMING, day, STATUTES))
    assert find_stage(day).stage is Stage.FORMING
    assert [each.stage for each in list_stages()] == [Stage.FORMING, Stage.EXPLORING]


@pytest.mark.parametrize("stage", [Stage.BLOCKED, Stage.RELAUNCHING])
def test_an_obstacle_has_an_owner_and_a_day(petra, stage):
    day = today()
    record_stage(SYSTEM, StageDraft(Stage.OPERATING, day))
    with pytest.raises(InputError) as refused:
        record_stage(SYSTEM, StageDraft(stage, day))
    assert len(refused.value.faults) == 3
    late = day.replace(year=day.year + 1)
    record_stage(SYSTEM, StageDraft(stage, day, obstacle="No licence law", owner="Chair", decide_by=late))
    assert find_stage(day).owner == "Chair"


def test_a_stage_is_set_on_its_page_and_keeps_what_was_typed(petra):
    assert has(petra.get("/settings/stage"), "no-stage")
    wrong = petra.post("/settings/stage", data=FORM | {"stage": "blocked", "obstacle": "No licence law"})
    assert wrong.status_code == 422
    assert "Enter the person responsible" in wrong.text
    assert "No licence law" in wrong.text
    assert petra.post("/settings/stage", data=FORM | {"valid_from": today().isoformat()}).status_code == 303
    assert "advisory" in text_in(petra.get("/settings/stage"), "now")
    assert "Exploring since" in petra.get("/settings/").text


def test_a_stage_is_neither_set_ahead_nor_before_the_one_in_force(petra):
    day = today()
    with pytest.raises(InputError, match="cannot be in the future"):
        record_stage(SYSTEM, StageDraft(Stage.FORMING, day.replace(year=day.year + 1)))
    record_stage(SYSTEM, StageDraft(Stage.FORMING, day))
    with pytest.raises(InputError, match="when the previous stage began"):
        record_stage(SYSTEM, StageDraft(Stage.OPERATING, date(2020, 1, 1)))


@pytest.mark.parametrize("statement", ["UPDATE stage_change SET reason = 'x'", "DELETE FROM stage_change"])
def test_a_recorded_stage_stays(petra, statement):
    record_stage(SYSTEM, StageDraft(Stage.FORMING, today()))
    db.session.commit()
    with refused_by_database("stays on record"):
        db.session.execute(text(statement))
    db.session.rollback()


def test_a_binding_vote_opens_once_statutes_are_recorded(app, at_d):
    house = story.found()
    record_stage(SYSTEM, StageDraft(Stage.EXPLORING, today()))
    binding = story.prepare(house, story.adopt(house, story.STATUTES, code="binding"), title="Which model?")
    with pytest.raises(RuleBrokenError, match="advisory votes"):
        story.open_now(house, binding)
    poll = story.adopt(house, story.STATUTES, code="poll", terms=replace(Terms(), binding=False))
    story.open_now(house, story.prepare(house, poll, title="Which model would you like?"))
    record_stage(SYSTEM, StageDraft(Stage.FORMING, today(), STATUTES))
    story.open_now(house, binding)
