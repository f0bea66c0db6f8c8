"""A secretary corrects a table and imports it again."""

import pytest

from govern.people.accounts.models import Appointment
from tests.support.moving_in import bring_in, faults_of_check, stored, upload
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


def test_a_task_with_a_corrected_date_does_not_come_in_twice(secretary):
    bring_in(secretary, "tasks", "task,owner,due\nSend the licence,V01,2026-12-01\n")
    preview = upload(secretary, "tasks", "task,owner,due\nSend the licence,V01,2026-12-02\n")
    assert "a different due date" in text_in(secretary.get(preview), "faults")


@pytest.mark.slow
def test_one_past_term_is_removed_and_imported_again(secretary):
    table = "name,office,body,first day,last day\nOlga Past,President,Board,{},2019-05-19\n"
    first_import = bring_in(secretary, "offices", table.format("2015-05-20"))
    assert "Olga Past" in text_in(secretary.get("/move-in/earlier-holders"), "terms")
    delegate, *_others, olga = [post.id for post in stored(Appointment)]
    assert secretary.post("/move-in/earlier-holders", data={"term": delegate}).status_code == 422
    assert secretary.post("/move-in/earlier-holders", data={"term": olga}).status_code == 303
    bring_in(secretary, "offices", table.format("2016-05-20"))
    assert secretary.post(f"{first_import}/undo").status_code == 303
    assert [str(post.valid_from) for post in stored(Appointment) if post.seat_id] == ["2016-05-20"]
    assert faults_of_check() == []
