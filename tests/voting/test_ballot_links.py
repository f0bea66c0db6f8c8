"""A mailed link works once, until the vote ends or its person votes. A dead one offers a new one."""

from datetime import timedelta
from urllib.parse import urlsplit

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.actions.login import forget_expired, make_ballot_link
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.services.jobs.actions.queue import run_due
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.closing import end_complete_votes, extend_vote, withdraw_vote
from govern.voting.votes.actions.preparing import set_confidential
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.models import Ballot, BallotReceipt, OptionBallot
from govern.voting.votes.queries.votes import get_vote
from tests.conftest import D
from tests.support import contests, factories, proxies, secrecy
from tests.support import votes as story
from tests.support.mailbox import Mailbox
from tests.support.pages import has

pytestmark = pytest.mark.usefixtures("app", "at_d")
YES = {"choice": "yes"}


@pytest.fixture
def house(app, at_d, monkeypatch):
    secrecy.quick(monkeypatch)
    return story.found(members=sorted({"M01", "M02", *contests.CANDIDATES.values()}), weights=False)


def later(**time):
    return clock.frozen_at(D + timedelta(**time))


def path_of(mail):
    return urlsplit(mail.button).path


def links_of(user, page, count=1):
    """Links in the person's newest role."""
    appointment = db.session.scalar(db.select(Appointment).filter_by(user_id=user.id).order_by(Appointment.id.desc()))
    made = [make_ballot_link(user, appointment, next_url=page, expires_at=D + timedelta(days=14)) for _ in range(count)]
    db.session.commit()
    return [urlsplit(address).path for address in made]


def follow(app, link):
    browser = app.test_client()
    assert browser.post(link).status_code == 303
    return browser


def open_kind(house, kind):
    """Open a vote, and return its page, where M01 sends a ballot, and the ballot."""
    if kind == "election":
        vote = contests.opened(house, contests.board_election(house, electorate=""))
        return f"/votes/{vote.id}", "marks", {"mark": "1"}
    if kind == "secret":
        return f"/votes/{secrecy.opened(house).id}", "sealed-ballots", YES
    vote = proxies.opened(house)
    if kind == "proxy":
        return f"/votes/{vote.id}", f"proxies/{proxies.accepted(house, vote, 'M02', 'M01').id}/ballots", YES
    return f"/votes/{vote.id}", "ballots", YES


def test_the_link_of_the_call_follows_an_extension_and_a_task_link_does_not(app, house):
    vote = proxies.opened(house)
    remind_due()
    link = path_of(Mailbox().one("vote", to=house.delegates["M01"].email))
    extend_vote(house.staff, vote, closes_at=D + timedelta(days=40), reason="A storm")
    [task_link] = links_of(house.delegates["M01"], "/tasks/1")
    with later(days=8):
        assert app.test_client().get(task_link).status_code == 410
    with later(days=40):
        assert app.test_client().post(link).status_code == 410
    with later(days=40, seconds=-1):
        forget_expired({})
        db.session.commit()
        assert has(app.test_client().post(link, follow_redirects=True), "ballot")
        assert app.test_client().post(link).status_code == 410


@pytest.mark.reads_back("mail:ballot-receipt")
@pytest.mark.parametrize("kind", ["named", "secret", "election", "proxy"])
def test_casting_ends_other_links_each_ballot_gets_its_receipt_and_closing_ends_access(app, house, kind):
    page, target, ballot = open_kind(house, kind)
    user = house.delegates["M01"]
    user_id, email = user.id, user.email
    mailbox = Mailbox()
    first, second = links_of(user, page, 2)
    [neighbours] = links_of(house.delegates["M02"], page)
    with later(days=1):
        browser = follow(app, first)
        assert browser.get(page).status_code == 200
        assert browser.get(second).status_code == 200
        assert browser.post(f"{page}/{target}", data=ballot).status_code == 303
        run_due()
        receipt = mailbox.one("ballot-receipt", to=email)
        table = {"secret": BallotReceipt.commitment, "election": OptionBallot.receipt}.get(kind, Ballot.receipt)
        receipt.says("was submitted on Sat 21 Nov 2026", db.session.scalars(db.select(table)).one())
        receipt.never_says("For", "yes", "ballot-link", *contests.CANDIDATES)
        assert app.test_client().post(second).status_code == 410
        assert app.test_client().get(neighbours).status_code == 200
        assert app.test_client().as_user(user_id).post(f"{page}/{target}", data=ballot).status_code == 303
    with later(days=2):
        browser.post(f"{page}/{target}", data=ballot)
        run_due()
        mail = mailbox.one("ballot-receipt", to=email)
        mail.says("was replaced", "Member M02" if kind == "proxy" else "Member M01", "Sun 22 Nov 2026")
        mail.never_says("For", "yes", "ballot-link", *contests.CANDIDATES)
    with later(days=14):
        assert browser.get(page).location.startswith("/sign-in")
        assert browser.get(f"{page}/roll").location.startswith("/sign-in")
        assert browser.get(f"{page}/deadline").json["open"] is False
        assert browser.post(f"{page}/{target}", data=ballot).status_code == 409


@pytest.mark.parametrize("end", ["withdrawn", "role"])
def test_links_and_their_sessions_end_with_the_vote_or_the_role(app, house, end):
    vote_id = proxies.opened(house).id
    page, user, staff = f"/votes/{vote_id}", house.delegates["M01"], house.staff
    used, unused = links_of(user, page, 2)
    role = db.select(Appointment).filter_by(user_id=user.id, role=Role.DELEGATE)
    factories.appointment(user, Capacity.STAFF, Role.SECRETARIAT)
    db.session.commit()
    browser = follow(app, used)
    with later(days=1):
        if end == "withdrawn":
            withdraw_vote(staff, get_vote(vote_id))
        else:
            db.session.scalar(role).ended_at = clock.now()
        db.session.commit()
        assert browser.get(page).location.startswith("/sign-in")
        dead = app.test_client().post(unused)
        assert (dead.status_code, has(dead, "renew")) == (410, False)
        assert app.test_client().post(f"{unused}/new").status_code == 410


def test_a_link_follows_an_early_end(app, house):
    rule = story.adopt(house, story.simple(), terms=Terms(ends_early=True, may_change=False))
    vote = story.open_now(house, story.prepare(house, rule))
    story.cast_all(house, vote, story.YES)
    [link] = links_of(factories.delegate(house.members["M01"], role=Role.ALTERNATE), f"/votes/{vote.id}")
    with later(days=1):
        assert end_complete_votes() == 1
        assert app.test_client().post(link).status_code == 410


@pytest.mark.reads_back("mail:new-ballot-link")
def test_a_dead_link_mails_a_few_new_ones_to_the_present_address(app, house):
    page, user = f"/votes/{proxies.opened(house).id}", house.delegates["M01"]
    user_id, name = user.id, user.name
    [link] = links_of(user, page)
    browser = follow(app, link)
    browser.post(f"{page}/ballots", data=YES)
    assert f'href="{page}"' in browser.get(link).text
    db.session.get(User, user_id).email = "new@example.org"
    db.session.commit()
    with later(days=9):
        stranger = app.test_client()
        dead = stranger.get(link)
        assert has(dead, "renew")
        assert name not in dead.text
        assert [stranger.post(f"{link}/new").status_code for _ in range(4)] == [303, 303, 303, 429]
        assert stranger.post("/ballot-link/unknown/new").status_code == 410
        mail, _second, _third = Mailbox().take("new-ballot-link", to="new@example.org")
        mail.says("until the vote closes")
        assert follow(app, path_of(mail)).get(page).status_code == 200


@pytest.mark.parametrize("may_change", [True, False])
def test_a_person_who_acts_for_two_gets_a_new_link_only_where_she_may_vote(app, house, may_change):
    user = house.delegates["M01"]
    vote = story.prepare(house, story.adopt(house, story.simple(), terms=Terms(may_change=may_change)))
    page = f"/votes/{story.open_now(house, vote).id}"
    [own] = links_of(user, page)
    factories.appointment(user, Capacity.MEMBER, Role.ALTERNATE, member_id=house.members["M02"].id)
    [other] = links_of(user, page)
    follow(app, own).post(f"{page}/ballots", data=YES)
    assert has(app.test_client().get(own), "renew") is may_change
    dead = app.test_client().get(other)
    assert (dead.status_code, has(dead, "renew")) == (410, False)


def test_the_new_link_of_somebody_invited_accepts_and_hides_a_closed_title(app, house):
    vote = open_titled(house, is_closed=True)
    page = f"/votes/{vote.id}"
    [link] = links_of(factories.delegate(house.members["M01"], role=Role.ALTERNATE, awaits=Awaits.PERSON), page)
    app.test_client().post(f"{link}/new")
    mail = Mailbox().one("new-ballot-link")
    mail.never_says("Fairs")
    assert follow(app, path_of(mail)).post(f"{page}/ballots", data=YES).status_code == 303


def open_titled(house, *, is_closed):
    vote = story.prepare(house, story.adopt(house, story.simple()), title='Fairs & "shows"')
    set_confidential(house.staff, vote, confidential=is_closed)
    return story.open_now(house, vote)


@pytest.mark.parametrize("is_closed", [False, True])
def test_the_message_for_a_chat_leads_through_sign_in_to_the_ballot(app, house, is_closed):
    vote_id, email = open_titled(house, is_closed=is_closed).id, house.delegates["M01"].email
    shown = app.test_client().as_user(house.staff_user, "staff").get(f"/votes/{vote_id}")
    [message] = lxml.html.fromstring(shown.text).xpath('//*[@id="chat-message"]/..//@data-copy')
    title, closing, zone, address = message.splitlines()
    assert title.endswith(f"Vote {vote_id}" if is_closed else 'Fairs & "shows"')
    assert " ".join(closing.split()).endswith("Fri 4 Dec 2026, 03:00")
    assert "Chicago" in zone
    assert address == f"http://127.0.0.1:8000/votes/{vote_id}"
    phone = app.test_client()
    sign_in = lxml.html.fromstring(phone.get(urlsplit(address).path, follow_redirects=True).text)
    phone.post("/sign-in/link", data={"email": email, "next": sign_in.xpath('//input[@name="next"]/@value')[0]})
    run_due()
    assert has(app.test_client().post(path_of(Mailbox().one("sign-in-link")), follow_redirects=True), "ballot")


def test_whoever_leaves_the_ballot_learns_why_they_must_sign_in(app, house):
    [link] = links_of(house.delegates["M01"], f"/votes/{proxies.opened(house).id}")
    assert has(follow(app, link).get("/", follow_redirects=True), "came-by-link")
    assert not has(app.test_client().get("/", follow_redirects=True), "came-by-link")
