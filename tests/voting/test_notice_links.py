"""The link in a notice still leads somewhere for those who were consulted and have no vote."""

import pytest

from govern.budgets.actions.drafts import save_draft
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import find_assembly_profile
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Vote
from tests.support.budgets import line
from tests.support.online import on, open_until, press, read_english
from tests.support.pages import has

pytestmark = pytest.mark.ci


@pytest.fixture
def vote_id(small_cluster):
    read_english()
    shared = line("L1", 30_000, {small_cluster.ministry_id: 40_000})
    with on(1):
        motion = save_draft(SYSTEM, 2027, None, text="Yes.", mover="Board", subjects=[shared], title="A lean budget")
        key = prepare_vote(SYSTEM, motion, find_assembly_profile("ordinary", today_here())).id
        press(small_cluster.secretary, f"/votes/{key}/notice")
    with on(2):
        open_until(small_cluster, key, 16)
        yield key


def test_the_ministry_is_led_to_the_text_of_an_open_or_withdrawn_vote(small_cluster, vote_id):
    address = f"/votes/{vote_id}"
    liaison = small_cluster.liaison.client()
    page = liaison.get(address, follow_redirects=True)
    assert (page.status_code, page.request.path) == (200, f"{address}/discussion")
    assert "A lean budget" in page.text
    assert has(page, "voting")
    assert "Withdrawn" not in page.text
    press(small_cluster.secretary, f"{address}/withdraw", reason="Too soon")
    assert "Withdrawn" in liaison.get(address, follow_redirects=True).text


@pytest.mark.parametrize("change", [{"confidential": True}, {"announced_at": None}])
def test_a_vote_whose_notice_the_ministry_could_not_read_is_refused(small_cluster, vote_id, change):
    db.session.execute(db.update(Vote).values(**change))
    assert small_cluster.liaison.client().get(f"/votes/{vote_id}").status_code == 403
