"""An online vote ends when it is done, is rescued when too few vote, and is held again after a correction."""

from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from sqlalchemy import update
from sqlalchemy.exc import DatabaseError

from govern.extensions import db
from govern.kernel import clock
from govern.services.notifications.actions.preferences import choose_mails
from govern.voting.bylaws.queries.profiles import list_profiles, terms_of
from govern.voting.votes.models import Vote
from tests.support.edits import seen
from tests.support.mailbox import Mailbox, send_all
from tests.support.online import (
    TITLE,
    adopt_rule,
    closing_of,
    draft_vote,
    extend_until,
    instant,
    key_in,
    on,
    open_until,
    press,
    read_english,
    vote_yes,
    work,
)
from tests.support.pages import flashed, has, leads_to, text_in, to_do

pytestmark = pytest.mark.ci


@pytest.fixture
def cluster(small_cluster):
    read_english()
    with on(1):
        yield small_cluster


def call(cluster, last_day=15, **terms):
    vote_id = open_until(cluster, draft_vote(cluster, adopt_rule(cluster, **terms)), last_day)
    work()
    send_all()
    return vote_id


@pytest.mark.reads_back("mail:vote-shortened")
def test_the_closing_is_brought_forward_once_when_the_last_has_voted(cluster):
    vote_id = call(cluster, ends_day_after=True)
    *others, last = cluster.delegates
    vote_yes(others, vote_id)
    work()
    assert closing_of(vote_id) == instant(16, 0)
    with clock.frozen_at(instant(2) - timedelta(seconds=20)):
        vote_yes([last], vote_id)
        work()
        assert closing_of(vote_id) == instant(3)
        assert Mailbox().one("vote-shortened", to=last.email).facts["Closes"].startswith("Thu 3 Dec 2026, 10:00")
    with on(3, 9):
        vote_yes([last], vote_id)
        work()
        assert closing_of(vote_id) == instant(3)
        extend_until(cluster, vote_id, 10)
        work()
        assert closing_of(vote_id) == instant(11, 0)
    with pytest.raises(DatabaseError):
        db.session.execute(update(Vote).values(closes_at=instant(5)))


@pytest.mark.parametrize(
    ("terms", "last_day", "closing_day", "told"),
    [
        ({}, 15, 16, 0),
        ({"ends_day_after": True}, 1, 2, 0),
        ({"ends_day_after": True, "least_days": 5, "day_kind": "working"}, 15, 9, 13),
    ],
)
def test_it_closes_neither_later_than_planned_nor_sooner_than_its_rule_allows(
    cluster, terms, last_day, closing_day, told
):
    vote_id = call(cluster, last_day, **terms)
    vote_yes(cluster.delegates, vote_id)
    work()
    assert closing_of(vote_id) == instant(closing_day, 0)
    assert len(Mailbox().take("vote-shortened")) == told


@pytest.mark.reads_back("mail:turnout-low")
def test_the_secretariat_is_warned_of_the_turnout_as_it_is_when_the_email_leaves(cluster):
    vote_id = call(cluster)
    with on(12, 8):
        work()
        assert Mailbox().take("turnout-low") == []
    with on(12, 9):
        work()
        vote_yes(cluster.delegates[:5], vote_id)
        work()
        box = Mailbox()
        assert box.one("turnout-low", to=cluster.secretary.email).facts["Turnout so far"] == "5 of 12"
        assert len(box.take("vote")) == 7, "a reminder is dropped once the ballot is cast"
        assert f"/votes/{vote_id}" in to_do(cluster.secretary.client().get("/"))
        vote_yes(cluster.delegates[5:6], vote_id)
        assert f"/votes/{vote_id}" not in to_do(cluster.secretary.client().get("/"))


def test_the_secretariat_reminds_once_a_day_and_hears_who_gets_nothing(cluster):
    vote_id = call(cluster)
    voter, opted_out, *silent = cluster.delegates
    choose_mails(opted_out.id, [])
    vote_yes([voter], vote_id)
    for day in (2, 3):
        with on(day):
            client = cluster.secretary.client()
            answer = client.post(f"/votes/{vote_id}/remind", follow_redirects=True)
            assert "10 voters" in flashed(answer)
            assert flashed(answer, "warn").startswith("1 voter will not get a reminder")
            again = cluster.secretary.client().post(f"/votes/{vote_id}/remind", follow_redirects=True)
            assert "today" in flashed(again, "warn")
            assert [mail.to for mail in send_all()] == [person.email for person in silent]


def test_a_withdrawal_is_told_after_a_day_if_no_corrected_vote_has_followed(cluster):
    vote_id = call(cluster)
    copy_id = key_in(press(cluster.secretary, f"/votes/{vote_id}/withdraw", reason="A typo", again="y"))
    work()
    assert send_all() == []
    voter = cluster.delegates[1]
    assert not leads_to(voter.client().get(f"/votes/{vote_id}"), f"/votes/{copy_id}")
    with on(2):
        work()
        Mailbox().one("vote-withdrawn", to=voter.email).says("A typo")
        open_until(cluster, copy_id, 15)
        work()
        Mailbox().one("vote", to=voter.email).says("The text has not changed.")
        assert leads_to(voter.client().get(f"/votes/{vote_id}"), f"/votes/{copy_id}")


def test_the_changes_to_a_closed_motion_go_to_no_unconfirmed_address(cluster):
    rule = next(
        each.code for each in list_profiles() if each.body_id == cluster.board_id and terms_of(each).is_ordinary
    )
    vote_id = open_until(cluster, draft_vote(cluster, rule, confidential="y"), 15)
    copy_id = key_in(press(cluster.secretary, f"/votes/{vote_id}/withdraw", reason="A typo", again="y"))
    address = f"/votes/{copy_id}/edit"
    press(
        cluster.secretary,
        address,
        title=TITLE,
        text="For 51,000.",
        profile=rule,
        confidential="y",
        **seen(cluster.secretary.client(), address),
    )
    open_until(cluster, copy_id, 15)
    work()
    box = Mailbox()
    box.one("vote", to=cluster.chair.email).says("15,000", "51,000", "A typo")
    box.one("vote", to=cluster.unaccepted_director.email).never_says("15,000", "51,000", "A typo", TITLE)


@pytest.mark.parametrize(
    ("outside", "said"), [("advice", "advisory and not binding"), ("all_agree", "must vote in favour")]
)
def test_the_call_says_what_holds_outside_a_meeting(cluster, outside, said):
    open_until(cluster, draft_vote(cluster, adopt_rule(cluster, outside_meeting=outside)), 15)
    work()
    Mailbox().one("vote", to=cluster.delegates[1].email).says(said)


def test_a_vote_after_a_missed_quorum_asks_to_vote_again(cluster):
    first_id = call(cluster, last_day=2)
    voter = cluster.delegates[1]
    with on(4):
        work()
        vote_id = open_until(cluster, draft_vote(cluster, "own", follows=first_id), 15)
        work()
        mail = Mailbox().one("vote", to=voter.email)
        assert mail.subject == f"Vote again: {TITLE}"
        mail.says("Too few people voted last time to reach the quorum.")
        assert has(voter.client().get(f"/votes/{vote_id}"), "held-again")
        assert leads_to(voter.client().get(f"/votes/{first_id}"), f"/votes/{vote_id}")
        assert "held again" in text_in(cluster.secretary.client().get(f"/votes/{vote_id}"), "chat-message")


def test_the_link_to_a_withdrawn_vote_offers_one_to_its_successor_that_outlasts_an_extension(app, cluster):
    first_id = open_until(cluster, draft_vote(cluster, adopt_rule(cluster)), 15)
    work()
    box = Mailbox()
    old_link = urlsplit(box.one("vote", to=cluster.delegates[1].email).button).path
    with on(2):
        vote_id = key_in(press(cluster.secretary, f"/votes/{first_id}/withdraw", reason="A typo", again="y"))
        open_until(cluster, vote_id, 15)
        phone = app.test_client()
        assert leads_to(phone.get(old_link), f"{old_link}/new")
        phone.post(f"{old_link}/new")
        extend_until(cluster, vote_id, 20)
        assert phone.post(urlsplit(box.one("new-ballot-link").button).path).location == f"/votes/{vote_id}"


def test_a_recused_member_is_told_nothing_of_a_ballot_or_of_a_time_to_object_that_has_passed(cluster):
    recused = cluster.delegates[1]
    first_id = open_until(cluster, draft_vote(cluster, adopt_rule(cluster), concerned=recused.member_id), 15)
    box = Mailbox()
    box.one("recusal", to=recused.email).never_says("before the vote opens")
    vote_id = key_in(press(cluster.secretary, f"/votes/{first_id}/withdraw", reason="A typo", again="y"))
    open_until(cluster, vote_id, 15)
    extend_until(cluster, vote_id, 20)
    with on(3):
        work()
        box.one("vote-extended", to=recused.email).never_says("your vote")
        assert [mail.kind for mail in box.take(to=recused.email)] == ["recusal"]
