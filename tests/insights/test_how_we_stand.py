"""The page that says whether a group is a cluster, and the lists it is counted from."""

import re
import zipfile
from datetime import timedelta
from io import BytesIO

import lxml.html
import pytest
from openpyxl import load_workbook
from sqlalchemy import insert, select

from govern.extensions import db
from govern.insights.actions import count_figures
from govern.insights.models import Engagement, Figure, Threshold
from govern.insights.queries.engagement import measure_engagement
from govern.insights.queries.sources import SOURCES, find_source
from govern.insights.rules.figures import Amount, Measure, add_up
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.meetings.models import Attendance, Meeting
from govern.meetings.rules.lifecycle import Presence
from govern.overview.rules.setup import SetupStep
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.members.models import CompositionMinimum, Member
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.models import AuditEntry
from govern.services.cluster.actions import note_setup
from govern.tasks.models import Task
from govern.voting.votes.models import Elector, Vote
from tests.support import factories
from tests.support import votes as story
from tests.support.budgets import adopt, line
from tests.support.client import counted_statements
from tests.support.pages import figures, to_do

pytestmark = pytest.mark.ci


def text(node):
    return " ".join("".join(node.itertext()).split())


def tree_of(page):
    return lxml.html.fromstring(page.text)


def client_of(app, role):
    post = db.session.scalars(select(Appointment).where(Appointment.role == role).order_by(Appointment.id)).first()
    return app.test_client().as_user(post.user_id, capacity_of(post))


def number(written):
    return int(re.sub(r"\D", "", written) or 0)


def recounted(page, measure):
    """The figure anew, out of the rows of its list."""
    listed = next(each for each in tree_of(page).iter("section") if each.get("id") == "list")
    rows = [[text(cell) for cell in row.iter("td")] for row in listed.iter("tr")]
    parts = [[number(cell) for cell in cells[:2]] for cells in rows if cells]
    if measure is Measure.VARIETY:
        whole = sum(part for part, *_ in parts)
        return Amount(whole**2 - sum(part**2 for part, *_ in parts), whole**2)
    whole = sum(row[1] for row in parts) if measure.is_share else 0
    return Amount(sum(part for part, *_ in parts), whole)


def test_the_demo_is_a_cluster_with_one_weak_point(demo_app):
    client = client_of(demo_app, Role.CHAIR)
    page = client.get("/how-we-stand/")
    assert "You meet all five cluster criteria." in page.text
    assert re.findall(r'Weak point: <a href="#balance">(\w+)<', page.text) == ["Segmentation"]


def test_a_task_on_an_objection_is_for_the_action_of_its_line(demo_app):
    """Tourism objected to L3, the trade fairs."""
    listed = client_of(demo_app, Role.SECRETARIAT).get("/how-we-stand/figures/tasks-promotion").text
    assert re.search(
        r"Suggest how the board should respond to the objection to L3 [^<]+<.*?>1<",
        listed,
        re.DOTALL,
    )


def test_a_member_that_lost_its_vote_by_not_paying_missed_the_votes(demo_app):
    lost = db.session.scalars(select(Elector.member_id).where(Elector.reason.contains("late"))).first()
    assert db.session.get(Engagement, lost).could_vote > 1
    assert db.session.get(Engagement, lost).falling


@pytest.mark.slow
def test_every_figure_is_the_sum_of_the_list_it_links_to(demo_app):
    client = client_of(demo_app, Role.SECRETARIAT)
    client.post("/how-we-stand/count")
    page = tree_of(client.get("/how-we-stand/"))
    kept = {row.name: Amount(row.part, row.whole) for row in db.session.scalars(select(Figure))}
    links = {
        link.get("href").rpartition("/")[2]: text(link)
        for link in page.iter("a")
        if link.get("href").startswith("/how-we-stand/figures/")
    }
    assert len(links) > 40
    for name, said in links.items():
        measure = find_source(name).measure
        there = client.get(f"/how-we-stand/figures/{name}")
        found, figure = recounted(there, measure), kept[name]
        assert found.part == figure.part, name
        assert not measure.is_share or found.whole == figure.whole, name
        assert said in text(tree_of(there)) or name in {"territory", "kinds", "board", "decisions", "goals"}, name


def test_twelve_dental_clinics_that_advertise_are_told_that_they_are_no_cluster(app, at_d):
    house = story.found(members=set(), weights=False)
    clinics = factories.category("DEN", "Dental clinics", factories.college("IV", "Teeth"))
    for at in range(12):
        member = factories.member(clinics, f"D{at:02}", f"Smile {at}")
        house.members[member.code], house.delegates[member.code] = member, factories.delegate(member)
    adopt(house, "Budget", line("L1", 8000, cost="promotion"), line("L2", 2000, cost="administration"))
    for step in SetupStep:
        note_setup(step)
    db.session.commit()
    client = app.test_client().as_user(house.staff_user.id, "staff")
    with clock.frozen_at(at_d + timedelta(days=20)):  # the vote is over
        client.post("/how-we-stand/count")
        said = text(tree_of(client.get("/how-we-stand/")))
    assert "At present you are a portal or an association, not a cluster." in said
    for why in (
        "All members are in the same category.",
        "No government department or public body is involved in the cluster.",
        "No standard of care is in force.",
        "More money goes to promotion than to all other activities combined.",
    ):
        assert why in said
    assert "80 % (8,000.00 of 10,000.00)" in said
    assert "Promotion accounts for 80 % of this money" in text(tree_of(client.get("/votes/1")))


def test_the_page_needs_no_more_statements_with_a_thousand_members(app, at_d):
    house = story.found(members={"M01"}, weights=False)
    with_category = house.members["M01"].category_id
    rows = [
        {"code": f"X{at}", "name": f"Member {at}", "category_id": with_category, "status": MemberStatus.ACTIVE}
        for at in range(1000)
    ]
    db.session.execute(insert(Member), rows)
    db.session.commit()
    client = app.test_client().as_user(house.staff_user.id, "staff")
    client.post("/how-we-stand/count")
    assert "1,001" in client.get("/how-we-stand/").text
    assert len(client.statements) <= 8


def test_only_the_member_itself_reads_its_points(demo_app):
    member = db.session.scalars(select(Engagement).where(Engagement.points < 70)).first()
    post = db.session.scalars(
        select(Appointment).where(Appointment.member_id == member.member_id, Appointment.role == Role.DELEGATE)
    ).first()
    said = f"{member.points} of 100 points"
    assert said in demo_app.test_client().as_user(post.user_id, capacity_of(post)).get("/how-we-stand/").text
    assert said not in client_of(demo_app, Role.DELEGATE).get("/how-we-stand/").text
    for role in (Role.CHAIR, Role.SECRETARIAT, Role.LIAISON):
        assert "100 points" not in client_of(demo_app, role).get("/how-we-stand/").text


def test_a_member_that_falls_back_is_named_to_the_secretariat_until_somebody_talked_with_it(demo_app):
    """In the demo M19, which pays late and does not vote."""
    staff = client_of(demo_app, Role.SECRETARIAT)
    assert figures(to_do(staff.get("/"))["/how-we-stand/members"]) == ["1"]
    assert "Less active members" not in client_of(demo_app, Role.CHAIR).get("/").text
    assert db.session.get(Member, 19).name in staff.get("/how-we-stand/members").text
    assert staff.post("/how-we-stand/members/15").status_code == 404  # nobody reads the points of others
    staff.post("/how-we-stand/members/19")
    assert "Less active members" not in staff.get("/").text
    db.session.get(Engagement, 19).talked_on = clock.today("Europe/Lisbon") - timedelta(days=181)
    db.session.commit()
    assert figures(to_do(staff.get("/"))["/how-we-stand/members"]) == ["1"]


def test_a_threshold_is_set_and_stands_beside_its_figure(demo_app):
    client = client_of(demo_app, Role.SECRETARIAT)
    address = "/how-we-stand/figures/turnout"
    ways = client.get("/how-we-stand/").text.count("/tasks/new")
    assert client.post(address, data={"least": "90"}).status_code == 303
    page = client.get("/how-we-stand/").text
    assert "1 below your threshold" in page
    assert (ways <= 1, page.count("/tasks/new")) == (True, ways + 1)  # only where a figure falls short
    assert client.post(address, data={"least": "900"}).status_code == 422
    assert client.post(address, data={"least": ""}).status_code == 303
    assert "below your threshold" not in client.get("/how-we-stand/").text


def test_an_amount_is_asked_for_as_the_reader_writes_it(demo_app):
    client = client_of(demo_app, Role.SECRETARIAT)
    for person in db.session.scalars(select(User)):
        person.locale = "pt_PT"
    db.session.commit()
    assert client.post("/how-we-stand/figures/next-budget", data={"least": "150.000,50"}).status_code == 303
    assert db.session.get(Threshold, "next-budget").least == 150_000_50


def test_a_line_is_given_its_action_once(app, at_d):
    house = story.found(members={"M01"}, weights=False)
    adopt(house, "Budget", line("L1", 700, cost="trade fairs"), line("L2", 300, cost="integration"))
    db.session.commit()
    client = app.test_client().as_user(house.staff_user.id, "staff")
    assert "trade fairs" not in client.get("/how-we-stand/figures/money-promotion").text
    with clock.frozen_at(at_d + timedelta(days=20)):  # the vote is over
        assert client.post("/how-we-stand/lines/L1", data={"action": "promotion"}).status_code == 303
        said = text(tree_of(client.get("/how-we-stand/")))
    assert "70 % (700.00 of 1,000.00) 1 0" in said  # its decision follows the line


def test_the_proof_folder_names_first_what_is_missing(demo_app):
    client = client_of(demo_app, Role.SECRETARIAT)
    folder = zipfile.ZipFile(BytesIO(client.get("/how-we-stand/proofs.zip").data))
    names = folder.namelist()
    rows = [row[:3] for row in load_workbook(BytesIO(folder.read(names[0]))).active.iter_rows(values_only=True)]
    missing = [number for state, number, _name in rows if state == "Missing"]
    assert [number for _state, number, _name in rows[1 : len(missing) + 1]] == missing
    assert len(rows) == 32
    assert "5.2" in missing
    turnout = next(name for name in names if name.startswith("2.4 "))
    listed = load_workbook(BytesIO(folder.read(turnout))).active
    assert listed.max_row == 1 + len(SOURCES["turnout"].items(clock.today("Europe/Lisbon")))
    budget = load_workbook(BytesIO(folder.read(next(name for name in names if name.startswith("3.2 "))))).active
    assert sum(whole for _title, _own, whole in list(budget.values)[1:]) == 164_000, "euros, as the budget says"


def test_counting_again_on_a_day_keeps_the_newer_figure(demo_app):
    count_figures()
    kept = db.session.scalars(select(Figure).where(Figure.name == "members").order_by(Figure.on.desc())).first()
    members, kept.part = kept.part, 0
    db.session.flush()
    count_figures()
    db.session.refresh(kept)
    assert kept.part == members


def test_what_is_not_over_yet_is_not_missed(demo_app):
    """A meeting that runs now, of which nobody has recorded who came, and a task that is due today."""
    today = clock.today("Europe/Lisbon")
    line = db.session.scalars(select(Attendance).where(Attendance.member_id.is_not(None))).first()
    before = measure_engagement(today)[line.member_id]
    meeting, presence = db.session.get_one(Meeting, line.meeting_id), line.presence
    line.presence = Presence.INVITED
    db.session.flush()
    assert measure_engagement(today)[line.member_id].meetings.given == before.meetings.given - 1
    line.presence, meeting.ends_at = presence, clock.end_of_day(today, "Europe/Lisbon") - timedelta(seconds=1)
    db.session.flush()
    assert measure_engagement(today)[line.member_id].meetings.given == before.meetings.given - 1
    task = db.session.scalars(select(Task).where(Task.due_on > today, Task.member_id.is_not(None))).first()
    task.due_on, task.member_id = today, line.member_id
    db.session.flush()
    assert measure_engagement(today)[line.member_id].tasks == before.tasks


def test_a_vote_counts_once_it_is_closed_and_for_whom_it_was_open(app, at_d):
    house = story.found(members={"M01", "M02"}, weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple()))
    story.open_now(house, vote, days=1, recusals={"M02": "It sells this"})
    closes = vote.closes_at
    one, recused = house.members["M01"].id, house.members["M02"].id
    day = clock.local_day(closes, "Europe/Lisbon")
    with clock.frozen_at(closes - timedelta(minutes=1)):
        assert measure_engagement(day)[one].votes.given == 0
    with clock.frozen_at(closes + timedelta(minutes=1)):
        assert measure_engagement(day)[one].votes.given == 1
        assert measure_engagement(day)[recused].votes.given == 0


def test_a_wrong_action_is_taken_back(app, at_d):
    house = story.found(members={"M01"}, weights=False)
    adopt(house, "Budget", line("1/A", 700, cost="trade fairs"), line("L2", 300, cost="integration"))
    client = app.test_client().as_user(house.staff_user.id, "staff")
    with clock.frozen_at(at_d + timedelta(days=20)):  # the vote is over
        client.post("/how-we-stand/lines/1/A", data={"action": "development"})
        there = client.get("/how-we-stand/figures/money-other").text
        assert re.findall(r"<option selected value=\"(\w*)\"", there) == ["development"]
        client.post("/how-we-stand/lines/1/A", data={"action": ""})
        assert "70 % (700.00 of 1,000.00)" in client.get("/how-we-stand/figures/money-other").text
        assert client.post("/how-we-stand/lines/L7", data={"action": "promotion"}).status_code == 404


def test_an_annulled_decision_is_none(app, at_d):
    house = story.found(members={"M01"}, weights=False)
    decision = adopt(house, "Budget", line("L1", 700, cost="promotion"))
    day = clock.local_day(decision.decided_at + timedelta(days=1), "Europe/Lisbon")
    with clock.frozen_at(decision.decided_at + timedelta(days=1)):
        counted = [find_source(name) for name in ("decisions", "decisions-promotion")]
        assert [add_up(each.measure, each.items(day)).part for each in counted] == [1, 1]
        db.session.get_one(Vote, decision.vote_id).annulled_at = clock.now()
        db.session.flush()
        assert [add_up(each.measure, each.items(day)).part for each in counted] == [0, 0]


def test_a_list_names_no_task_that_its_reader_may_not_open(demo_app):
    titles = dict(db.session.execute(select(Task.id, Task.title)).all())
    client = client_of(demo_app, Role.LIAISON)
    closed = [title for key, title in titles.items() if client.get(f"/tasks/{key}").status_code != 200]
    said = client.get("/how-we-stand/figures/tasks-other").text
    assert closed
    assert "Task" in said
    assert [title for title in closed if title in said] == []


@pytest.mark.slow
def test_lists_lead_nobody_to_a_page_that_is_closed_to_him(demo_app):
    for role in (Role.TREASURER, Role.LIAISON, Role.SEAT):
        client = client_of(demo_app, role)
        for name in ("meetings", "tasks-other", "decisions"):
            listed = next(
                each for each in tree_of(client.get(f"/how-we-stand/figures/{name}")).iter() if each.get("id") == "list"
            )
            addresses = [link.get("href") for link in listed.iter("a")]
            assert [address for address in addresses if client.get(address).status_code != 200] == []


def test_the_log_does_not_tell_auditors_who_takes_part_less(demo_app):
    db.session.get(Engagement, 16).falling = True
    client_of(demo_app, Role.SECRETARIAT).post("/how-we-stand/members/16")
    actions = db.session.scalars(select(AuditEntry.action).order_by(AuditEntry.id.desc()).limit(3)).all()
    assert not any("talked" in action for action in actions)


@pytest.mark.slow
def test_a_figure_of_money_names_the_year_of_its_budget(app, at_d):
    """In January the budget of the new year is often not adopted yet: the last one is counted, and says so."""
    house = story.found(members={"M01"}, weights=False)
    adopt(house, "Budget 2026", line("L1", 700, cost="promotion"))
    client = app.test_client().as_user(house.staff_user.id, "staff")
    with clock.frozen_at(at_d + timedelta(days=60)):
        client.post("/how-we-stand/count")
        for address in ("/how-we-stand/", "/how-we-stand/figures/own-money"):
            assert "Budget 2026" in client.get(address).text


def test_an_indicator_of_which_nothing_counts_is_missing(app, at_d):
    house = story.found(members={"M01"}, weights=False)
    client = app.test_client().as_user(house.staff_user.id, "staff")
    client.post("/how-we-stand/count")
    folder = zipfile.ZipFile(BytesIO(client.get("/how-we-stand/proofs.zip").data))
    first = load_workbook(BytesIO(folder.read(folder.namelist()[0]))).active
    states = {number: state for state, number, *_rest in first.iter_rows(values_only=True)}
    assert (states["1.1.2"], states["4.5"], states["4.2"]) == ("Ready", "Missing", "Missing")  # members, groups, goals


def test_a_new_minimum_is_not_said_to_be_offered_by_nobody(demo_app):
    client = client_of(demo_app, Role.SECRETARIAT)
    with_category = db.session.scalars(select(Member.category_id)).first()
    db.session.add(CompositionMinimum(label="Interpreters", category_id=with_category, scope="", least=1))
    said = text(tree_of(client.get("/how-we-stand/")))
    assert "Interpreters" in said
    assert "Not offered by any member" not in said


def test_a_member_that_a_list_brought_in_as_gone_was_not_kept(app, at_d):
    """No change of its status is recorded: the database answers neither yes nor no."""
    house = story.found(members={"M01", "M02"}, weights=False)
    gone = house.members["M02"]
    gone.status, gone.left_on = MemberStatus.RESIGNED, at_d.date() - timedelta(days=30)
    db.session.flush()
    count_figures()
    kept = db.session.scalars(select(Figure).where(Figure.name == "members-kept")).one()
    assert (kept.part, kept.whole) == (1, 2)


def test_a_file_proves_what_the_record_cannot_and_lies_in_the_folder(demo_app):
    client = client_of(demo_app, Role.SECRETARIAT)
    sent = {"files": [(BytesIO(b"Ten years in hospitals"), "team.txt")], "title": "The team"}
    assert client.post("/papers/on/indicator-222", data=sent).status_code == 303
    page = tree_of(client.get("/how-we-stand/"))
    (proof,) = [text(link) for link in page.iter("a") if link.get("href") == "/papers/on/indicator-222"]
    assert re.search(r"\d{4}$", proof)  # the day it was added
    names = zipfile.ZipFile(BytesIO(client.get("/how-we-stand/proofs.zip").data)).namelist()
    assert "2.2.2 1 team.txt" in names


def test_the_count_reads_the_budget_once_and_that_of_next_year(app, at_d):
    adopt(story.found(members={"M01"}, weights=False), "Budget 2026", line("L1", 900))
    with counted_statements() as seen:
        count_figures()
    assert sum(str(each).startswith("SELECT budget.year") for each in seen) == 2
