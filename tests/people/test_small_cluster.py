"""The small cluster that tests share has the voters it promises, and its people can work in it."""

from datetime import date

import pytest

from govern.people.bodies.queries import get_body_by_id
from govern.voting.bylaws.queries.roll import draw_up_roll
from govern.voting.bylaws.rules.terms import Terms
from tests.support.moving_in import faults_of_check
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


def count_voters(body_id):
    roll = draw_up_roll(get_body_by_id(body_id), "heads", Terms(), date(2026, 11, 20))
    return sum(line.entitled for line in roll)


def test_twelve_members_and_five_of_the_seven_seats_vote(small_cluster):
    assert count_voters(small_cluster.assembly_id) == 12
    assert count_voters(small_cluster.board_id) == 5
    assert small_cluster.seated_delegate.id == small_cluster.delegates[0].id


def test_the_secretary_reads_the_board_in_spanish_with_those_who_have_not_accepted(small_cluster):
    page = small_cluster.secretary.client().get(f"/bodies/{small_cluster.board_id}")
    assert '<html lang="es"' in page.text
    assert small_cluster.unaccepted_director.name in text_in(page, "main")
    assert small_cluster.unaccepted_substitute.name in text_in(page, "main")


@pytest.mark.slow
def test_its_people_reach_their_home_and_every_check_holds(small_cluster):
    for person in (small_cluster.chair, small_cluster.seated_delegate, small_cluster.auditor, small_cluster.liaison):
        assert person.client().get("/").status_code == 200
    assert faults_of_check() == []
