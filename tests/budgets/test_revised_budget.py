"""A budget that is revised after its notice says what has changed, and shows no draft before it is sent out."""

import pytest

from govern.budgets.actions.drafts import save_draft
from govern.budgets.queries.motions import find_draft
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import find_assembly_profile
from govern.voting.votes.actions.preparing import prepare_vote
from tests.support.budgets import line
from tests.support.mailbox import Mailbox
from tests.support.online import on, open_until, press, read_english, work
from tests.support.pages import has, text_in

pytestmark = pytest.mark.ci


def save(*lines, title=""):
    return save_draft(SYSTEM, 2027, find_draft(2027), text="Yes.", mover="Board", subjects=lines, title=title)


@pytest.fixture
def vote_id(small_cluster):
    read_english()
    shared = line("L2", 30_000, {small_cluster.ministry_id: 40_000})
    with on(1):
        save(line("L1", 987_654))
        motion = save(line("L1", 100_000), shared, line("L3", 20_000))
        key = prepare_vote(SYSTEM, motion, find_assembly_profile("ordinary", today_here())).id
        press(small_cluster.secretary, f"/votes/{key}/notice")
        Mailbox().take()
    with on(2):
        save(line("L1", 987_654))
        save(line("L1", 95_000), shared, line("L4", 5_000), title="A leaner budget")
        db.session.commit()
        yield key


def test_the_call_and_the_ballot_say_what_has_changed(small_cluster, vote_id):
    delegate = small_cluster.delegates[1]
    assert has(small_cluster.secretary.client().get(f"/votes/{vote_id}"), f"since-notice-{vote_id}")
    open_until(small_cluster, vote_id, 16)
    work()
    [call] = Mailbox().take(to=delegate.email)
    call.says("190,000.00", "170,000.00", "100,000.00", "95,000.00", "Removed: “L3", "Added: “L4")
    changes = text_in(delegate.client().get(f"/votes/{vote_id}"), f"since-notice-{vote_id}")
    assert all(words in changes for words in ("190", "170", "Line L1", "Line L3", "Line L4"))
    assert not any(words in changes for words in ("Line L2", "987,654"))
    assert has(small_cluster.secretary.client().get(f"/votes/{vote_id}"), f"since-notice-{vote_id}")


def test_a_second_notice_says_it_to_members_and_the_ministry(small_cluster, vote_id):
    press(small_cluster.secretary, f"/votes/{vote_id}/notice")
    mailbox = Mailbox()
    for person in (small_cluster.delegates[1], small_cluster.liaison):
        [notice] = mailbox.take(to=person.email)
        notice.says("190,000.00", "170,000.00")
        assert has(person.client().get(f"/votes/{vote_id}"), f"since-notice-{vote_id}")


def test_the_link_of_the_notice_leads_to_an_ordinary_page(small_cluster, vote_id):
    address = f"/votes/{vote_id}"
    assert "A leaner budget" in small_cluster.secretary.client().get(address).text
    for person in (*small_cluster.delegates[:2], small_cluster.liaison):
        page = person.client().get(address)
        assert (page.status_code, has(page, "lapsed-notice")) == (200, True)
        assert "A leaner budget" not in page.text
    open_until(small_cluster, vote_id, 16)
    assert 'data-state="open"' in small_cluster.liaison.client().get(address).text
    press(small_cluster.secretary, f"{address}/withdraw", reason="Too soon")
    assert 'data-state="withdrawn"' in small_cluster.liaison.client().get(address).text
