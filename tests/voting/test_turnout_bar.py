"""The bar that shows a vote's turnout on Home and in lists."""

import pytest
from flask import render_template_string

from govern.extensions import db
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.queries.counting import turnout_of
from govern.voting.votes.queries.turnouts import list_turnouts
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import votes as story
from tests.support.pages import has

pytestmark = pytest.mark.ci


def test_the_bar_marks_the_quorum_and_says_whether_it_is_reached(app, at_d):
    house = story.found(members=["M01", "M02", "M13", "M16"], weights=False)
    half = {"count": "heads", "share": "1/2", "comparison": "at_least"}
    vote = story.prepare(house, story.adopt(house, story.simple(quorum=[half])))
    story.open_now(house, vote)
    bars = []
    for code in ("M01", "M02"):
        cast_by_key(house.delegate(code), vote.id, Choice.YES)
        turnout = list_turnouts({vote.id: vote.rule})[vote.id]
        assert turnout == turnout_of(vote)
        with app.test_request_context():
            bars.append(render_template_string("{{ ui.turnout_bar(turnout, 'bar') }}", turnout=turnout))
    assert ["Quorum reached" in bar for bar in bars] == [False, True]
    assert "1 of 4 has voted" in bars[0]
    assert 'x1="50.0%"' in bars[0]


def test_the_list_of_votes_shows_the_turnout_of_those_that_are_open(app, at_d):
    house = story.found(members=["M01", "M02", "M13", "M16"], weights=False)
    rule = story.adopt(house, story.simple())
    prepared = story.prepare(house, rule).id
    running = story.open_now(house, story.prepare(house, rule)).id
    cast_by_key(house.delegate("M01"), running, Choice.YES)
    client = app.test_client().as_user(house.staff_user.id)
    db.session.commit()
    page = client.get("/votes/?view=all")
    assert (has(page, f"turnout-{running}"), has(page, f"turnout-{prepared}")) == (True, False)
    assert 'width="25.0%"' in page.text
