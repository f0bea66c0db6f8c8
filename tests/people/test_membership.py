"""From application to member; classes, restrictions, suspension; composition; who votes."""

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel import clock, messages
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.meetings.models import AgendaItem, Meeting
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import list_representatives
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.admitting import conclude
from govern.people.members.actions.by_laws import set_by_laws
from govern.people.members.actions.classes import assign_class, save_class
from govern.people.members.actions.composition import add_minimum
from govern.people.members.actions.criteria import add_criterion
from govern.people.members.actions.licences import add_licence
from govern.people.members.actions.register import add_site
from govern.people.members.actions.restrictions import restrict_vote
from govern.people.members.actions.status import apply_due_changes, move_member
from govern.people.members.models import Application, Category, Criterion, Member
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.rules.by_laws import ByLaws
from govern.people.members.rules.status import MemberStatus
from govern.people.members.rules.voting_rights import why_no_vote
from govern.services.notifications.models import Mail
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Ballot, Elector
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support import factories
from tests.support import membership as shared
from tests.support.edits import opened, save
from tests.support.factories import ZONE
from tests.support.mailbox import send_all
from tests.support.membership import TODAY, applied, brought_to_the_board, browse, decide, member, on_roll
from tests.support.pages import flashed, has, text_in
from tests.support.seats import end_on_page
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

house = shared.house


def test_the_public_form_never_tells_who_has_applied(app, house):
    """A rival types the name of an applicant: it sees what every applicant sees, and the first one gets a letter."""
    address = applied(app)
    assert applied(app) == address, "who presses twice applies once"
    visitor, rival = app.test_client(), applied(app, contact="Somebody", email="rival@example.org")
    assert rival != address
    shown = visitor.get(rival).text
    assert "noor@example.org" not in shown
    letters = {mail.subject: mail.to for mail in db.session.scalars(select(Mail)) if "Another" in mail.subject}
    assert letters == {"Another application from Bright Arch": "noor@example.org"}


def test_an_application_names_a_country_of_the_list(app, house):
    refused = app.test_client().post("/members/apply?category=CLI", data={"name": "Bright Arch", "country": "Portugal"})
    assert refused.status_code == 422
    assert '<option value="PT">Portugal</option>' in refused.text


def test_an_application_is_admitted_by_the_boards_vote(app, house):
    address, vote_id = brought_to_the_board(app, house)
    visitor = app.test_client()
    assert "Being voted on" in visitor.get(address).text
    decide(app, house, vote_id, Choice.YES, Choice.YES, Choice.NO)
    found = db.session.scalar(select(Application))
    assert (found.outcome, found.decision) == ("admitted", "2026-001")
    made = db.session.get(Member, found.member_id)
    assert (made.code, made.status, made.name) == ("M04", MemberStatus.ADMITTED, "Bright Arch")
    assert made.country == "PT", "chosen from the list that members have, as e-invoices need it"
    assert "Bright Arch" not in on_roll()
    key, answer_on = found.id, found.answer_on
    assert browse(app, house).post(f"/members/applications/{key}/answer", data={"reasons": ""}).status_code == 303
    received = db.session.scalar(select(Mail.text).where(Mail.key == f"application-received:{key}"))
    assert f"Answer due by: {messages.shown(answer_on)}" in received
    assert "has been admitted" in db.session.scalar(select(Mail.text).where(Mail.key.like("application-answered:%")))
    assert "Membership begins" in visitor.get(address).text


@pytest.mark.slow
def test_a_refusal_needs_reasons_and_can_be_appealed_in_time(app, house):
    address, vote_id = brought_to_the_board(app, house)
    decide(app, house, vote_id, Choice.NO, Choice.NO, Choice.YES)
    key = db.session.scalar(select(Application.id))
    client, visitor = browse(app, house), app.test_client()
    assert "Refused" not in visitor.get(address).text
    refused = client.post(f"/members/applications/{key}/answer", data={"reasons": " "})
    assert refused.status_code == 422
    assert "You must give written reasons for a refusal. State" in refused.text
    client.post(f"/members/applications/{key}/answer", data={"reasons": "No licence was shown."})
    assert "No licence was shown." in visitor.get(address).text
    send_all()
    with clock.frozen_at(clock.now() + timedelta(days=31)):
        assert "Grounds" not in visitor.get(address).text
        assert visitor.post(f"{address}/appeal", data={"grounds": "We have one."}).status_code == 422
    assert visitor.post(f"{address}/appeal", data={"grounds": "We have one."}).status_code == 303
    assert db.session.get(Application, key).appealed_on == TODAY
    assert client.post(f"/members/applications/{key}/propose-appeal").status_code == 422  # no rule of the assembly yet
    application = db.session.get(Application, key)
    staff = factories.actor_of(db.session.get(factories.User, house["staff"]), Capacity.STAFF, Role.SECRETARIAT)
    assert [item.due_on for item in waiting_for(staff, "application")] == [None]
    conclude(SYSTEM, application, outcome="rejected", decision="2026-002", on=TODAY, appeal=True)
    answer = select(Mail).where(Mail.to == "noor@example.org").order_by(Mail.id.desc())
    assert "The assembly has upheld the refusal" in db.session.scalars(answer).first().text


def test_reading_the_status_page_writes_nothing_and_a_wrong_link_leads_nowhere(app, house):
    address = applied(app)
    client = app.test_client()
    client.get(address)
    assert not [s for s in client.statements if not s.lstrip().upper().startswith(("SELECT", "WITH"))]
    assert client.get(address[:-1] + ("a" if address[-1] != "a" else "b")).status_code == 404


def test_the_admission_page_shows_the_share_now_and_after(app, house):
    for name in ("North", "South", "East"):
        add_site(SYSTEM, member(house, name), name=name, inside_territory=name != "East")
    applied(app, inside_territory="")
    key = db.session.scalar(select(Application.id))
    text = browse(app, house).get(f"/members/applications/{key}").text
    assert "2 of 3: 66.6%" in text
    assert "2 of 4: 50.0%" in text
    assert '/members/1"' not in text  # all members are of one category, which says nothing of who competes
    others = factories.category("HOS", "Hospitals")
    for code in ("M11", "M12", "M13"):
        factories.member(others, code)
    assert browse(app, house).get(f"/members/applications/{key}").text.count('/members/1"') == 1


def test_a_member_without_a_site_is_not_counted_as_outside_the_territory(app, house):
    applied(app, inside_territory="")
    address = f"/members/applications/{db.session.scalar(select(Application.id))}"
    assert not has(browse(app, house).get(address), "share")
    assert not has(browse(app, house).get("/members/composition"), "share")
    add_site(SYSTEM, member(house, "North"), name="North")
    assert "1 of 1: 100.0%" in text_in(browse(app, house).get(address), "share")
    assert has(browse(app, house).get("/members/composition"), "share")


def test_a_guest_has_no_vote_and_a_restriction_ends(app, house):
    guest = save_class(SYSTEM, None, code="GUEST", name="Guest member", votes=False, fee_exempt=True, guest_months=6)
    assign_class(SYSTEM, member(house, "North"), guest, valid_from=TODAY, reason="Board of 10 November")
    day = TODAY + timedelta(days=10)
    restrict_vote(SYSTEM, member(house, "South"), valid_from=TODAY, valid_to=day, reason="Case 3", document="2026-001")
    rows = on_roll()
    assert why_no_vote(rows["North"]).startswith("Members in the class Guest")
    assert "Case 3" in why_no_vote(rows["South"])
    assert why_no_vote(rows["East"]) == ""
    assert why_no_vote(on_roll(day + timedelta(days=1))["South"]) == ""
    assert why_no_vote(on_roll(TODAY - timedelta(days=1))["North"]) == ""


def test_history_is_kept_and_every_day_has_its_status(app, house):
    north = member(house, "North")
    move_member(SYSTEM, north, MemberStatus.SUSPENDED, on=date(2026, 3, 1), reason="Case 1", document="2026-002")
    move_member(SYSTEM, north, MemberStatus.ACTIVE, on=date(2026, 5, 1), reason="Case 1 is closed")
    move_member(SYSTEM, north, MemberStatus.RESIGNED, on=date(2026, 12, 31), reason="Letter of 1 November")
    statuses = [
        (row.status if (row := on_roll(day).get("North")) else None)
        for day in (date(2026, 2, 28), date(2026, 3, 1), date(2026, 5, 1), date(2026, 12, 30), date(2026, 12, 31))
    ]
    assert statuses == ["active", "suspended", "active", "active", None]
    assert north.status is MemberStatus.ACTIVE  # until the day comes
    with clock.frozen_at(clock.at_local(date(2027, 1, 2), clock.time(9), ZONE)):
        assert apply_due_changes() == 1
    assert north.status is MemberStatus.RESIGNED
    with pytest.raises(RuleBrokenError):
        move_member(SYSTEM, north, MemberStatus.ACTIVE, on=date(2026, 6, 1), reason="Too early")
    db.session.commit()
    text = browse(app, house).get(f"/members/{house['North']}/history").text
    assert text.count("Case 1") == 2


def test_the_list_shows_who_was_suspended_on_a_day(app, house):
    move_member(SYSTEM, member(house, "North"), MemberStatus.SUSPENDED, on=date(2026, 3, 1), reason="Case 1")
    move_member(SYSTEM, member(house, "North"), MemberStatus.ACTIVE, on=date(2026, 5, 1), reason="Closed")
    client = browse(app, house)
    text = client.get("/members/?status=suspended&on=2026-04-01").text
    assert "North" in text
    assert "South" not in text
    assert "North</bdi>" not in client.get("/members/?status=suspended&on=2026-06-01").text


def test_a_resignation_keeps_its_notice(app, house):
    set_by_laws(SYSTEM, ByLaws(notice_months=3))
    data = {"status": "resigned", "on": "2026-12-31", "reason": "Letter", "notice_on": "2026-11-02"}
    client, at = browse(app, house), f"/members/{house['North']}/status"
    refused = client.post(at, data=data)
    assert refused.status_code == 422
    assert "cannot take effect before Tue 2 Feb 2027" in refused.text
    assert client.post(at, data=data | {"on": "2027-02-02"}).status_code == 303


def test_an_opened_vote_keeps_its_roll_when_a_class_changes(app, house):
    _address, vote_id = brought_to_the_board(app, house)
    open_vote(SYSTEM, get_vote(vote_id), closes_at=clock.now() + timedelta(hours=1), recusals={})
    move_member(SYSTEM, member(house, "North"), MemberStatus.SUSPENDED, on=TODAY, reason="Case 1")
    assert db.session.scalars(select(Elector.entitled)).all() == [True, True, True]


@pytest.fixture
def places(house):
    """Two recovery places with a nursing licence, one travel operator, and a board meeting not called yet."""
    second = factories.college("II", "Hospitality")
    recovery, travel = factories.category("REC", "Recovery", second), factories.category("TOU", "Travel", second)
    villa = factories.member(recovery, "M14", "Villa Quieta Convalescent Centre")
    thermae = factories.member(recovery, "M16", "Thermae Salvia")
    factories.member(travel, "M17", "BlueGate")
    for row in (villa, thermae):
        add_licence(SYSTEM, row, number=f"RC-{row.code}", scope="nursing", valid_from=date(2020, 1, 1))
    add_minimum(SYSTEM, label="Recovery places with a nursing licence", category=recovery, scope="nursing", least=2)
    add_minimum(SYSTEM, label="Travel operators", category=travel, least=1)
    start = clock.now() + timedelta(days=12)
    meeting = Meeting(
        body_id=house["board"],
        title="Board",
        starts_at=start,
        ends_at=start + timedelta(hours=2),
        created_at=clock.now(),
    )
    db.session.add(meeting)
    liaison = factories.liaison(factories.department())
    db.session.flush()
    return house | {"villa": villa.id, "liaison": liaison.id, "meeting": meeting.id}


def test_a_resignation_below_the_minimum_alerts_the_board_and_shows_the_liaison(app, places):
    staff = browse(app, places)
    data = {"status": "resigned", "on": "2026-11-20", "reason": "Letter of 19 November"}
    assert staff.post(f"/members/{places['villa']}/status", data=data).status_code == 303
    mails = db.session.scalars(select(Mail.subject).where(Mail.key.startswith("composition:"))).all()
    assert mails == ["Minimum membership not met: Recovery places with a nursing licence"] * 3
    item = db.session.scalar(select(AgendaItem).where(AgendaItem.meeting_id == places["meeting"]))
    assert item.title == "Composition of the cluster: Recovery places with a nursing licence"
    assert "Minimum membership requirement not met since Fri 20 Nov 2026" in item.purpose
    assert "Villa Quieta" in item.purpose
    liaison = app.test_client().as_user(places["liaison"], "liaison:1")
    for page in ("/", "/members/composition"):
        assert re.search("[Mm]inimum .* Fri 20 Nov 2026", text_in(liaison.get(page), "main")), page


def test_a_suspended_member_still_counts_towards_a_minimum(places):
    villa = db.session.get(Member, places["villa"])
    move_member(SYSTEM, villa, MemberStatus.SUSPENDED, on=TODAY, reason="Case 1")
    apply_due_changes()
    assert db.session.scalars(select(AgendaItem)).all() == []


def test_is_told_once_and_ends_when_it_is_met_again(app, places):
    villa = db.session.get(Member, places["villa"])
    move_member(SYSTEM, villa, MemberStatus.RESIGNED, on=TODAY, reason="Letter")
    apply_due_changes()
    apply_due_changes()
    assert len(db.session.scalars(select(AgendaItem)).all()) == 1
    recovery = db.session.scalar(select(Category).where(Category.code == "REC"))
    third = factories.member(recovery, "M18", "Third Place")
    add_licence(SYSTEM, third, number="RC-3", scope="nursing", valid_from=date(2021, 1, 1))
    db.session.commit()
    assert "Below the required minimum" not in browse(app, places).get("/members/composition").text


def test_a_replaced_representative_loses_the_vote_at_once_and_the_new_one_has_it(app, house):
    assembly = factories.body("GA", "Assembly", BodyKind.ASSEMBLY)
    half = {"name": "All", "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}
    profile = store_version(
        SYSTEM,
        ProfileDraft(
            code="plain",
            name="Plain",
            body=assembly,
            rule={"criteria": [half], "quorum": []},
            counting="heads",
            opening_days=7,
            review_days=0,
            source="Statutes",
            in_force_from=date(2026, 1, 1),
        ),
    )
    old = factories.delegate(member(house, "North"), name="Ada Bell").id
    motion = draft_motion(SYSTEM, title="A motion", text="We agree.", mover="Board", subjects=[])
    vote = prepare_vote(SYSTEM, motion, profile)
    open_vote(SYSTEM, vote, closes_at=clock.now() + timedelta(days=7), recusals={})
    key, capacity = vote.id, f"member:{house['North']}"
    before = app.test_client().as_user(old, capacity)
    assert "A motion" in before.get("/").text
    held = db.session.scalar(select(Appointment.id).where(Appointment.user_id == old))
    form = {"email": "new@example.org", "name": "Cy Dorn", "last_day": "2026-10-31", "document": "Letter of 1 Nov"}
    staff = browse(app, house)
    replaced = end_on_page(staff, held, **form)
    assert replaced.status_code == 303
    assert "Reported 4 days late" in staff.get(replaced.location).text
    assert before.post(f"/votes/{key}/ballots", data={"choice": "yes"}).status_code in {303, 401, 403, 404}
    assert db.session.scalar(select(func.count()).select_from(Ballot)) == 0
    assert "A motion" not in before.get("/").text
    factories.accept(app, "new@example.org")
    after = app.test_client().as_user("new@example.org", capacity)
    assert "A motion" in after.get("/").text


def test_representatives_are_listed_of_whoever_is_appointed(app, house):
    factories.delegate(member(house, "North"), name="Ada Bell")
    assert [row.User.name for row in list_representatives(house["North"], TODAY)] == ["Ada Bell"]


def test_applications_from_one_ipv6_network_are_counted_together(app, house):
    visitor = app.test_client()
    sent = [
        visitor.post("/members/apply?category=CLI", environ_base={"REMOTE_ADDR": f"2001:db8::{at}"}) for at in range(11)
    ]
    assert [answer.status_code for answer in sent] == [422] * 10 + [429]


def test_a_criterion_that_was_removed_in_another_tab_says_so(app, house):
    staff = app.test_client().as_user(factories.staff().id, "staff")
    add_criterion(SYSTEM, question="Are you insured?")
    address = (
        f"/members/criteria/{db.session.scalar(select(Criterion.id).filter_by(question='Are you insured?'))}/retire"
    )
    assert flashed(staff.post(address, follow_redirects=True))
    assert flashed(staff.post(address, follow_redirects=True), "warn")


def test_a_class_is_assigned_on_the_members_page(app, house):
    staff = browse(app, house)
    address = f"/members/{house['North']}/class"
    guests = save_class(SYSTEM, None, code="GUEST", name="Guests", votes=False, fee_exempt=True, guest_months=6)
    given = {"chosen": guests.id, "valid_from": TODAY, "reason": "At its own request"}
    assert staff.post(address, data=given).status_code == 303
    assert why_no_vote(on_roll()["North"])
    assert not why_no_vote(on_roll(TODAY - timedelta(days=1))["North"])


def test_the_figures_of_the_by_laws_are_saved_on_their_page(app, house):
    staff = browse(app, house)
    before = get_by_laws()
    assert save(staff, opened(staff, "/members/rules"), appeal_days="45").status_code == 303
    assert get_by_laws() == replace(before, appeal_days=45)
