"""Minutes state the notice that the mail server took, and the one that the secretariat says it posted."""

from datetime import date, time

import pytest
from sqlalchemy import delete, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.meetings.actions.attendance import record_attendance
from govern.meetings.actions.invited import follow_appointments
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.reach import reach_of_meeting
from govern.meetings.rules.lifecycle import Presence
from govern.people.bodies.models import Body
from govern.people.members.actions.register import add_member, change_member
from govern.people.members.actions.representatives import appoint_representative
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import NoticeParty
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.queries.reach import reach_of_vote
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.minuted import Shortfall
from tests.support import factories
from tests.support.bookings import save
from tests.support.competition import post_call
from tests.support.edits import post_seen, seen
from tests.support.mailbox import Mailbox, send_all
from tests.support.meetings import plan, pressed
from tests.support.online import adopt_rule, closing_of, draft_vote, instant, on, press, read_english
from tests.support.pages import figures, figures_in, has, refusal, text_in, to_do
from tests.support.paper_assembly import PaperAssembly
from tests.support.room import fields

pytestmark = pytest.mark.ci

LETTER = {"posted_on": "2026-11-19", "posted_how": "registered <letter>"}


@pytest.fixture
def cluster(small_cluster):
    read_english()
    with on(1):
        yield small_cluster


@pytest.fixture
def page(cluster):
    """The address of an assembly on 9 December, which needs 7 days' notice."""
    meeting = plan({"staff": SYSTEM}, db.session.get(Body, cluster.assembly_id), start=instant(9))
    db.session.commit()
    return f"/meetings/{meeting.id}"


def call(cluster, page, **fields):
    answer = post_call(cluster.secretary.client(), page, **fields)
    assert answer.status_code == 303, refusal(answer)


def move(cluster, page, day, hour):
    when = {"day": f"2026-12-{day:02}", "starts": f"{hour}:00", "ends": f"{hour + 2}:00"}
    address = f"{page}/edit"
    press(
        cluster.secretary,
        address,
        body=cluster.assembly_id,
        title="Board meeting",
        mode="hybrid",
        **when,
        **seen(cluster.secretary.client(), address),
    )


def minuted(cluster, page):
    with on(21):
        return text_in(cluster.secretary.client().get(f"{page}/minutes"), "notice")


@pytest.mark.parametrize(
    ("day", "sent", "said"),
    [
        (2, 13, "Days of notice given: 7. Days required: 7. The notice was sent to every member, with the agenda."),
        (3, 13, "Days of notice given: 6. Days required: 7. The notice was emailed late to 13 recipients."),
        (9, 0, "Days of notice given: 0. Days required: 7. The notice was never emailed to 13 recipients."),
    ],
)
def test_notice_counts_from_the_day_on_which_the_mail_server_took_it(cluster, page, day, sent, said):
    call(cluster, page)
    with on(day):
        assert len(send_all()) == sent
    assert minuted(cluster, page) == said


def join(name, email=""):
    category = get_member(1).category
    return add_member(SYSTEM, code=name[:3], name=name, category=category, joined_on=date(2026, 12, 1), email=email)


def test_whoever_would_get_the_notice_today_gets_it_once_or_is_counted_as_not_told(cluster, page):
    call(cluster, page)
    mailbox = Mailbox()
    mailbox.take()
    join("Abedul", "abedul@example.org")
    silent_id = join("Nogal").id
    join("Olmo")
    assert [mail.to for mail in mailbox.take("meeting-called")] == ["abedul@example.org"]
    assert [telling.name for telling in reach_of_meeting(db.session.get(Meeting, 1)).untold] == ["Nogal", "Olmo"]
    assert "Nogal; Olmo" in minuted(cluster, page)
    assert "never emailed to 2 recipients" in minuted(cluster, page)

    with on(5):
        change_member(SYSTEM, get_member(silent_id), email="nogal@example.org")
        assert [mail.to for mail in mailbox.take("meeting-called")] == ["nogal@example.org"]
        follow_appointments()
        assert mailbox.take("meeting-called") == []
    said = minuted(cluster, page)
    assert "emailed late to 1 recipient. The notice was never emailed to 1 recipient." in said
    assert "Nogal" not in said


def test_the_notice_of_a_vote_follows_its_voters_too(cluster):
    vote_id = draft_vote(cluster, adopt_rule(cluster, notice_days=7))
    announce_vote(SYSTEM, get_vote(vote_id))
    mailbox = Mailbox()
    mailbox.take()
    person = factories.user("Abril Soto")
    appoint_representative(SYSTEM, join("Abedul"), person, role=Role.DELEGATE, valid_from=today_here(), document="A")
    join("Olmo")
    assert [mail.to for mail in mailbox.take("vote-announced")] == [person.email]
    with on(2):
        assert [telling.name for telling in reach_of_vote(get_vote(vote_id)).notice.untold] == ["Olmo"]


def test_a_corrected_time_zone_keeps_the_hour_and_puts_the_calendars_right(cluster, page):
    call(cluster, page)
    mailbox = Mailbox()
    mailbox.take()
    office = cluster.secretary.client()
    assert save(office, office.get("/settings/profile"), zone="Asia/Tokyo").status_code == 303
    meeting = db.session.scalars(select(Meeting)).one()
    assert meeting.starts_at == clock.at_local(date(2026, 12, 9), time(10), "Asia/Tokyo")
    mailbox.one("meeting-moved", to=cluster.delegates[1].email).says("9 Dec 2026, 10:00")
    assert "Days of notice given: 7. Days required:" in minuted(cluster, page)


def test_minutes_without_a_record_of_emails_read_as_before(cluster, page):
    call(cluster, page)
    db.session.execute(delete(NoticeParty))
    assert minuted(cluster, page).startswith("Days of notice given: 8. Days required: 7. The notice was sent")


def test_the_secretariat_is_warned_and_a_move_gives_new_notice_in_one_email(cluster, page):
    call(cluster, page)
    client = cluster.secretary.client()
    assert not has(client.get(page), "reach")
    with on(4):
        assert "notified in time" in to_do(client.get("/"))[page]
        assert "Dental Cañada" in text_in(client.get(page), "reach")
        assert "Dental Cañada" not in text_in(cluster.liaison.client().get(page), "reach")
        move(cluster, page, 14, 10)
        [mail] = Mailbox().take(to=cluster.delegates[1].email)
        mail.says("Mon 14 Dec 2026", "Room for the secretariat")
        assert "notified in time" not in text_in(client.get("/"), "needs")
    assert "given: 10. Days required: 7. The notice was sent" in minuted(cluster, page)


def test_minutes_do_not_claim_that_an_unsent_change_was_told(cluster, page):
    call(cluster, page)
    send_all()
    move(cluster, page, 9, 15)
    assert figures(minuted(cluster, page)) == ["8", "7", "13"]


def test_an_earlier_letter_counts_is_printed_as_a_statement_and_can_be_corrected(cluster, page):
    with on(5):
        client = cluster.secretary.client()
        for slip in (
            {"posted_on": "2026-12-03"},
            {"posted_on": "2026-12-06"},
            {"posted_on": "2025-11-19"},
            {"posted_how": ""},
        ):
            assert refusal(post_call(client, page, **LETTER | slip))
        call(cluster, page, **LETTER)
        send_all()
    assert minuted(cluster, page).startswith(
        "The secretariat states that notice was also given on Thu 19 Nov 2026 (registered <letter>). Days of "
        "notice given: 20. Days required: 7."
    )
    press(cluster.secretary, f"{page}/posted-notice", **seen(cluster.secretary.client(), f"{page}/posted-notice"))
    assert minuted(cluster, page).startswith("Days of notice given: 4. Days required: 7.")


@pytest.mark.parametrize("with_votes", ["y", ""])
def test_a_prepared_vote_counts_from_the_letter_only_if_its_words_went_too(cluster, page, with_votes):
    vote_id = draft_vote(cluster, adopt_rule(cluster, notice_days=14))
    item_id = db.session.scalar(select(AgendaItem.id).order_by(AgendaItem.position))
    attach_vote(SYSTEM, db.session.get(AgendaItem, item_id), vote_id)
    db.session.commit()
    call(cluster, page, short_notice="Urgent", posted_with_votes=with_votes, **LETTER)
    with on(9, 11):
        meeting = db.session.scalars(select(Meeting)).one()
        record_attendance(SYSTEM, meeting, {line.id: Presence.PRESENT for line in list_attendance(meeting.id)})
        db.session.commit()
        client = cluster.secretary.client()
        ballot = f"/meetings/items/{item_id}/ballot"
        client.post(ballot, data=fields(client.get(ballot).text, room="hands"))
        assert (closing_of(vote_id) is not None) == bool(with_votes)
        taken_back = post_seen(client, f"{page}/posted-notice", {})
        assert (taken_back.status_code == 303) != bool(with_votes)


def test_whoever_confirms_decisions_reads_that_the_notice_did_not_go_out(cluster, page):
    call(cluster, page)
    with on(10):
        assert figures_in(cluster.chair.client().get(f"{page}/decisions"), "reach") == ["13"]


@pytest.mark.parametrize("button", ["Add to item 1", "Add as a new item"])
def test_a_prepared_vote_is_offered_before_the_call_so_that_its_words_go_out(cluster, page, button):
    draft_vote(cluster, adopt_rule(cluster, outside_meeting="advice"))
    client = cluster.secretary.client()
    assert has(client.get(page), "waiting-votes")
    assert not has(pressed(client, client.get(f"{page}/call").text, button), "waiting-votes")
    call(cluster, page)
    Mailbox().one("meeting-called", to=cluster.delegates[1].email).says("15,000 pesos")


@pytest.mark.parametrize(("posted_on", "shortfalls"), [("2026-11-01", []), ("2026-11-29", [Shortfall.NOTICE])])
def test_a_meeting_that_was_called_by_post_alone_goes_by_that_notice(app, at_d, posted_on, shortfalls):
    hall = PaperAssembly(app)
    hall.meeting.body.notice_days = 7
    hall.two_days_later()
    hall.post("~/held")
    hall.post("~/attendance", rest="present")

    hall.post(
        "~/posted-notice",
        posted_on=posted_on,
        posted_how="Registered letter",
        posted_with_votes="y",
        **seen(hall, "~/posted-notice"),
    )
    hall.write()
    hall.confirm()

    assert hall.results()[0].shortfalls == shortfalls
    assert not hall.meeting.posted_with_votes
    hall.circulate()
    hall.approve()
    assert "Registered letter" in text_in(hall.get("~/minutes"), "posted")
