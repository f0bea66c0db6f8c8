"""The money of a motion is amended in fields, and stored in the notation that it always had."""

import pytest
from lxml import html

from govern.services.cluster.queries import translated_for
from govern.voting.discussion.models import Amendment
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.queries.wording import readable_motion
from tests.support.budgets import sent_back
from tests.support.online import draft_vote, press
from tests.support.revisions import newest

pytestmark = pytest.mark.ci


def amend(cluster, vote_id, **typed):
    press(cluster.secretary, f"/votes/{vote_id}/notice")
    member = cluster.delegates[1]
    page = member.client().get(f"/votes/{vote_id}/amendments/new?clause=/p2")
    [form] = html.fromstring(page.text).xpath("//form[.//input[@name='seen']]")
    press(member, form.action, **dict(form.form_values()) | typed | {"reason": "Mejor"})
    return newest(Amendment).new_text


def test_a_member_changes_one_amount_and_keeps_the_other(small_cluster):
    row = {
        "kind": "other",
        "code": "F2",
        "title": "Feria",
        "own": "3000",
        f"share_{small_cluster.ministry_id}": "12000",
    }
    vote_id = draft_vote(small_cluster, "ordinary-ga", **{f"subjects-0-{name}": value for name, value in row.items()})
    amended = amend(small_cluster, vote_id, own="2.500,50")
    assert amended == "- Subject F2, Feria: own share MXN 2,500.50; salud MXN 12,000.00"


def test_an_amended_income_still_includes_its_grant_and_voters_read_what_it_lacks(small_cluster):
    office = small_cluster.secretary.client()
    line = {"code": "L1", "title": "Feria", "own": "300", "share-1": "100"}
    income = {"source": "Secretaría de Salud", "income": "400"}
    sent_back(office, office.get("/budgets/2027/draft"), propose="y", profile="ordinary-ga", **line, **income)
    amended = amend(small_cluster, 1, amount="76,55")
    assert amended == "- Source of income, Secretaría de Salud: MXN 76.55; includes the shares of salud"
    press(small_cluster.secretary, f"/votes/1/amendments/{newest(Amendment).id}/accept")
    assert "23,45" in office.get("/votes/1/discussion").text
    with translated_for():
        assert "23,45" in readable_motion(get_motion(1).text, 1)
