"""A voter is told of a vote when the mail server takes the email, and the result says who was not."""

from datetime import timedelta

import pytest
from lxml import html
from sqlalchemy import delete, select, update

from govern.extensions import db
from govern.insights.queries.engagement import measure_engagement
from govern.insights.rules.engagement import Frequency
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.actions.people import invite
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.services.notifications.actions.notices import forget_open_notices
from govern.services.notifications.models import Mail, NoticeParty
from govern.voting.votes.queries.participation import participation
from govern.voting.votes.queries.reach import reach_of_vote
from govern.voting.votes.queries.votes import get_vote
from tests.support.factories import actor_of
from tests.support.mailbox import Mailbox, send_all
from tests.support.meetings import pressed
from tests.support.online import (
    TITLE,
    adopt_rule,
    draft_vote,
    extend_until,
    instant,
    on,
    open_until,
    press,
    read_english,
    work,
)
from tests.support.pages import figures_in, has, leads_to, refusal, text_in, to_do

pytestmark = pytest.mark.ci


@pytest.fixture
def cluster(small_cluster):
    read_english()
    with on(1):
        yield small_cluster


@pytest.fixture
def vote_id(cluster):
    return open_until(cluster, draft_vote(cluster, adopt_rule(cluster)), 7)


@pytest.mark.parametrize("worker_runs", [True, False])
def test_after_an_outage_nobody_is_called_to_a_closed_vote_and_the_result_says_so(cluster, vote_id, worker_runs):
    if worker_runs:
        work()
    never = "The invitation to vote was never emailed to 12 voters."
    with on(9):
        work()
        mails = send_all()
        assert {mail.kind for mail in mails} == {"results"}
        mails[0].says(never)
        for address in (f"/votes/{vote_id}", "/decisions/2026-001"):
            assert "Dental Cañada" in text_in(cluster.auditor.client().get(address), "reach")
            for_ministry = text_in(cluster.liaison.client().get(address), "reach")
            assert never in for_ministry
            assert "Dental Cañada" not in for_ministry
        assert text_in(cluster.auditor.client().get(f"/votes/{vote_id}/certificate"), "reach") == never
    assert not db.session.scalars(select(Mail.id).where(Mail.text.contains("/ballot-link/"))).all()


def test_nobody_is_said_to_be_missed_in_the_first_moments_of_a_vote(cluster, vote_id):
    assert not has(cluster.secretary.client().get(f"/votes/{vote_id}"), "reach")
    with on(1, 12):
        warning = text_in(cluster.secretary.client().get(f"/votes/{vote_id}"), "reach")
    assert "has not been emailed to 12 voters yet" in warning


@pytest.mark.parametrize("lost", [NoticeParty, Mail])
def test_a_missing_record_does_not_read_as_never_told(cluster, vote_id, lost):
    work()
    db.session.execute(delete(lost))
    with on(9):
        work()
        assert not has(cluster.secretary.client().get(f"/votes/{vote_id}"), "reach")


@pytest.mark.parametrize(("day", "hour", "is_late"), [(2, 10, False), (2, 11, True), (6, 10, True)])
def test_a_worker_that_stood_still_calls_everybody_once_and_the_secretariat_is_asked_to_extend(
    cluster, vote_id, day, hour, is_late
):
    with on(day, hour):
        work()
        work()
        assert [mail.subject for mail in Mailbox().take("vote")] == [f"Vote open: {TITLE}"] * 12
        client = cluster.secretary.client()
        assert has(client.get(f"/votes/{vote_id}"), "reach") == is_late
        assert (f"/votes/{vote_id}" in to_do(client.get("/"))) == is_late
        extend_until(cluster, vote_id, 20)
        assert f"/votes/{vote_id}" not in to_do(client.get("/"))


def test_an_extension_during_an_outage_leaves_one_call_with_the_new_closing(cluster, vote_id):
    work()
    with on(6):
        work()
        extend_until(cluster, vote_id, 14)
    with on(11):
        work()
        mails = Mailbox().take(to=cluster.delegates[1].email)
    assert [(mail.subject, mail.facts["Closes"][:10]) for mail in mails] == [(f"Vote open: {TITLE}", "Mon 14 Dec")]


@pytest.mark.parametrize(("opening_day", "is_late"), [(9, True), (10, False)])
def test_the_days_of_notice_count_from_its_emails_and_nothing_is_refused(cluster, opening_day, is_late):
    vote_id = draft_vote(cluster, adopt_rule(cluster, notice_days=7))
    press(cluster.secretary, f"/votes/{vote_id}/notice")
    with on(3):
        send_all()
    late = "The notice was emailed late to 12 recipients."
    with on(opening_day):
        client = cluster.secretary.client()
        assert (late in client.post(f"/votes/{vote_id}/check", data={"closes_on": "2026-12-15"}).text) == is_late
        open_until(cluster, vote_id, 15)
    with on(16):
        work()
        assert (late in client.get(f"/votes/{vote_id}/certificate").text) == is_late


def test_an_invitation_with_the_link_to_the_ballot_counts_as_the_call(cluster):
    leaver = cluster.delegates[1]
    db.session.get(Appointment, leaver.appointment_id).valid_to = instant(1).date() - timedelta(days=1)
    vote_id = open_until(cluster, draft_vote(cluster, adopt_rule(cluster)), 7)
    work()
    send_all()
    with on(1, 12):
        assert figures_in(cluster.secretary.client().get(f"/votes/{vote_id}"), "reach") == ["1"]
        staff = actor_of(db.session.get(User, cluster.secretary.id), Capacity.STAFF, Role.SECRETARIAT)
        post = {"role": Role.DELEGATE, "target": leaver.member_id, "target_name": "", "document": "Letter"}
        invite(staff, email="nora@example.org", name="Nora Paz", day=instant(1).date(), **post)
        work()
        send_all()
        assert not has(cluster.secretary.client().get(f"/votes/{vote_id}"), "reach")


def test_any_other_email_that_was_held_up_says_so(cluster, vote_id):
    press(cluster.secretary, f"/votes/{vote_id}/withdraw", reason="Not needed")
    with on(4):
        send_all()[0].says("This email was held up for 3 days.")


def test_after_a_gap_nothing_is_said_of_calls_that_were_waiting_in_the_backup(cluster, vote_id):
    work()
    late = update(Mail).where(Mail.user_id == cluster.delegates[1].id)
    db.session.execute(late.values(sent_at=instant(4)))
    forget_open_notices()
    with on(9):
        assert reach_of_vote(get_vote(vote_id)).counts == {"call": {"late": 1, "untold": 0}}


@pytest.mark.parametrize(("sent_on", "could_vote"), [(1, 1), (9, 0)])
def test_a_member_has_not_missed_a_vote_that_it_was_never_called_to(cluster, vote_id, sent_on, could_vote):
    work()
    with on(sent_on):
        send_all()
    with on(9):
        counted = participation(cluster.delegates[1].member_id, instant(1), instant(9))
        assert db.session.execute(counted).one() == (0, could_vote)
        assert measure_engagement(instant(9).date())[cluster.delegates[1].member_id].votes == Frequency(0, could_vote)


def test_the_ordinary_address_leads_an_invited_delegate_through_the_invitation_to_the_ballot(cluster, vote_id):
    invited = cluster.delegates[1]
    db.session.get(Appointment, invited.appointment_id).awaits = Awaits.PERSON
    client = invited.client()
    question = pressed(client, client.get(f"/votes/{vote_id}").text, "Accept or decline")
    action = next(form.action for form in html.fromstring(question).forms if "/appointments/" in form.action)
    assert leads_to(
        client.post(action, data={"answer": "yes"}, follow_redirects=True), f"/votes/{vote_id}/ballots#ballot"
    )


def test_a_reviewer_ticked_in_an_empty_row_is_not_dropped_in_silence(cluster):
    sent = {
        "title": TITLE,
        "text": "Words.",
        "profile": adopt_rule(cluster),
        "subjects-0-reviewers": cluster.ministry_id,
    }
    assert "code" in refusal(cluster.secretary.client().post("/votes/new", data=sent))


@pytest.mark.parametrize("is_withdrawn", [False, True])
def test_an_invitation_that_waited_marks_a_vote_that_has_ended_since(cluster, vote_id, is_withdrawn):
    secretary = actor_of(cluster.secretary, Capacity.STAFF, Role.SECRETARIAT)
    member = {"target": cluster.delegates[3].member_id, "target_name": "Clínica Dolores", "document": "Letter"}
    db.session.get(Appointment, cluster.delegates[3].appointment_id).valid_to = instant(1).date() - timedelta(days=1)
    invite(secretary, email="new@example.org", name="Nora Paz", role=Role.DELEGATE, day=instant(1).date(), **member)
    db.session.commit()
    if is_withdrawn:
        press(cluster.secretary, f"/votes/{vote_id}/withdraw", reason="A typo")
    mail = Mailbox().one("invitation", to="new@example.org")
    mail.says(TITLE)
    assert ("ha terminado" in mail.text) == is_withdrawn
