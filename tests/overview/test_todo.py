"""The to-do list: no kind crowds out another, the menu agrees with it, and other pages remember its counts."""

import sys
from datetime import timedelta

import lxml.html
import pytest
from sqlalchemy import event, select

from govern.app import create_app
from govern.extensions import db
from govern.finance.banking.models import BankLine
from govern.kernel import clock
from govern.meetings.actions.calling import call_meeting
from govern.overview.queries.todo import count_pending, list_pending
from govern.overview.routes.summaries import send_summaries
from govern.pending import PendingKind
from govern.people.accounts.models import Appointment, User
from govern.people.installation.models import ServerEvent
from govern.people.installation.rules.alarms import Event
from govern.people.members.models import Licence, Member
from govern.second_person import request_kinds
from govern.services.notifications.models import Mail, SummaryReader
from govern.tasks.actions.tasks import assign_task
from tests.support import factories as make
from tests.support import votes as story
from tests.support.client import counted_statements
from tests.support.meetings import START, found, plan
from tests.support.pages import figures, to_do

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("menu_counts")]
MOST_STATEMENTS = 47
HTMX = {"HX-Request": "true"}


@pytest.fixture
def house(app, at_d):
    return found()


def menu(page):
    """Address -> count of the lines of the menu that show one."""
    lines = lxml.html.fromstring(page.text).xpath("//nav[@id='menu']/ul//a")
    counts = {line.get("href").partition("?")[0]: figures(line.text_content()) for line in lines}
    return {href: int(numbers[-1]) for href, numbers in counts.items() if numbers}


def counted_again(client, *request, **options):
    db.session.commit()
    with counted_statements(with_todo=True) as everything:
        page = client.open(*request, **options)
    assert page.status_code == 200
    return len(everything) > len(client.statements)


def give_task(house, title="Send the report", days=9):
    task = assign_task(house["staff"], title=title, due_on=clock.now().date(), member_id=house.members["M02"])
    task.due_on += timedelta(days=days)
    return task.id


def owen(app, house):
    return app.test_client().as_user(house.people["owen"], f"member:{house.members['M02']}")


def end_licences(number, today):
    member = db.session.scalars(select(Member.id)).first()
    ending = today + timedelta(days=5)
    db.session.add_all(Licence(member_id=member, number=f"L-{at}", valid_to=ending) for at in range(number))


def petra_of_the_demo(app):
    return app.test_client().as_user(db.session.scalar(select(User.id).where(User.name == "Petra Lund")), "staff")


def test_200_licences_become_one_line_and_home_still_shows_everything_else(demo_app, at_d):
    petra = petra_of_the_demo(demo_app)
    db.session.add(ServerEvent(event=Event.BACKUP_FAILED, at=at_d))
    before = petra.get("/")
    others = {href: words for href, words in to_do(before).items() if not href.startswith("/members/")}
    licences = 200 + len([words for words in to_do(before).values() if "Licence" in words])
    assert any(href.startswith("/reviews/") for href in others), "the question of a ministry"

    end_licences(200, at_d.date())
    after = petra.get("/")
    assert others.items() <= to_do(after).items()
    assert figures(to_do(after)["/to-do/licence"]) == [str(licences)]
    assert menu(after) == menu(before) | {
        "/members/": len(to_do(after)) - len(to_do(before)) + menu(before)["/members/"]
    }
    behind = lxml.html.fromstring(petra.get("/to-do/licence").text)
    assert len(behind.xpath("//*[@id='needs']//li")) == licences


def test_the_menu_counts_what_the_lines_of_home_say(demo_app, at_d):
    petra = petra_of_the_demo(demo_app)
    home = petra.get("/")
    [to_match] = figures(to_do(home)["/bank/queue"])
    assert 1 < int(to_match) < db.session.scalar(select(db.func.count(BankLine.id)))
    assert sum(menu(home).values()) == len(lxml.html.fromstring(home.text).xpath("//*[@id='needs']/ol/li"))
    queue = lxml.html.fromstring(petra.get("/bank/queue").text)
    assert len(queue.xpath("//*[@id='lines']//tbody/tr")) == int(to_match)


def test_a_task_that_was_declined_is_counted_and_listed(app, house):
    task = give_task(house)
    owen(app, house).post(f"/tasks/{task}/decline", data={"decline-note": "Not ours"})
    petra = app.test_client().as_user(house.people["petra"], "staff")
    home = petra.get("/")
    assert menu(home)["/tasks/"] == 1
    assert f"/tasks/{task}" in to_do(home)


@pytest.mark.parametrize(("tasks", "lines"), [(5, 5), (6, 1)])
def test_more_than_five_of_a_kind_are_one_line(app, house, tasks, lines):
    for number in range(tasks):
        give_task(house, f"Task {number}")
    home = owen(app, house).get("/")
    assert len(to_do(home)) == lines
    assert sum(menu(home).values()) == lines


def test_a_backlog_does_not_swallow_the_task_of_this_week(app, house):
    for number in range(6):
        give_task(house, f"Old {number}", days=-61)
    current = give_task(house, days=2)
    client = owen(app, house)
    assert list(to_do(client.get("/"))) == [f"/tasks/{current}", "/to-do/task?old=1"]
    assert len(to_do(client.get("/to-do/task?old=1"))) == 6
    assert client.get("/to-do/goal").location == "/"


def test_a_line_for_many_opens_in_the_role_that_it_waits_for(app, house):
    for number in range(6):
        give_task(house, f"Task {number}")
    on_the_board = app.test_client().as_user(house.people["owen"], house["owen_seat"].capacity_key)
    home = on_the_board.get("/")
    [line] = to_do(home)
    assert menu(home) == {"/tasks/": 1}
    assert len(to_do(on_the_board.get(line))) == 6


def test_the_weekly_summary_has_the_same_line_for_many(house, at_d):
    end_licences(200, at_d.date())
    db.session.add(SummaryReader(user_id=house.people["petra"]))
    with clock.frozen_at(at_d + timedelta(days=3)):
        send_summaries()
    summary = db.session.scalars(select(Mail).where(Mail.key.startswith("summary:"))).one()
    assert summary.subject == "This week: 200 items need your attention"
    assert "200 licences to renew" in summary.text
    assert "L-1" not in summary.text


def test_other_pages_count_again_only_after_a_few_minutes(app, house, at_d):
    client = owen(app, house)
    give_task(house)
    assert counted_again(client, "/members/")
    give_task(house)
    with clock.frozen_at(at_d + timedelta(minutes=2, seconds=59)):
        assert not counted_again(client, "/members/")
        assert sum(menu(client.get("/members/")).values()) == 1
    with clock.frozen_at(at_d + timedelta(minutes=3)):
        assert not counted_again(client, "/members/", headers=HTMX)
        assert sum(menu(client.get("/members/")).values()) == 2


def test_home_always_counts_and_other_pages_then_agree_with_it(app, house):
    client = owen(app, house)
    assert menu(client.get("/members/")) == {}
    give_task(house)
    assert menu(client.get("/")) == menu(client.get("/members/")) != {}


def test_the_own_action_shows_at_once_whichever_process_answers(app, house):
    task = give_task(house)
    client = owen(app, house)
    assert sum(menu(client.get("/members/")).values()) == 1
    other_process = create_app(app.config["GOVERN"])
    other_process.config["WTF_CSRF_ENABLED"] = False
    client.application = other_process
    assert client.post(f"/tasks/{task}/complete", data={"complete-note": "Sent"}).status_code == 303
    with other_process.app_context():
        db.engine.dispose()
    client.application = app
    assert menu(client.get("/members/")) == {}


def test_counts_belong_to_one_person_in_all_roles(app, house):
    give_task(house)
    client = owen(app, house)
    assert menu(client.get("/members/")) != {}
    assert menu(client.get(f"/members/?as={house['owen_seat'].capacity_key}")) == {"/tasks/": 1}
    assert menu(client.get("/members/")) != {}
    assert menu(client.as_user(house.people["grace"]).get("/members/")) == {}


@pytest.mark.parametrize("value", ["", "!", "x.y", "W10.abc", "é"])
def test_a_damaged_cookie_is_counted_again(lite_app, value):
    house = found()
    give_task(house)
    client = owen(lite_app, house)
    client.set_cookie("govern-counts", value)
    assert sum(menu(client.get("/members/")).values()) == 1


def test_a_ballot_never_counts_and_never_shows_itself_as_waiting(app, at_d):
    house = story.found(members=["M01", "M02"])
    vote = story.open_now(house, story.prepare(house, story.adopt(house, story.simple()))).id
    assign_task(house.staff, title="Send the report", due_on=at_d.date(), member_id=house.members["M01"].id)
    client = app.test_client().as_user(house.delegates["M01"].id)
    assert not counted_again(client, f"/votes/{vote}")
    assert menu(client.get("/")) == {"/votes/": 1, "/tasks/": 1}
    assert not counted_again(
        client, f"/votes/{vote}/ballots", method="POST", data={"choice": "yes"}, follow_redirects=True
    )
    assert menu(client.get(f"/votes/{vote}")) == {"/tasks/": 1}


def test_the_clock_and_the_person_move_on(house):
    call_meeting(house["staff"], plan(house, body=house.assembly))
    give_task(house, days=40)
    with clock.frozen_at(START - timedelta(minutes=1)):
        assert count_pending([house["hana"]]) == {"meetings": 1}
        assert count_pending([house["owen"]]) == {"meetings": 1, "tasks": 1}
        assert [item.kind.name for item in list_pending(house["owen"])] == ["meeting", "task"]
    with clock.frozen_at(START + timedelta(minutes=1)):
        assert count_pending([house["hana"]]) == {}
        assert count_pending([house["owen"]]) == {"tasks": 1}


def everybody():
    """An actor for one appointment of each role."""
    posts = {post.role: post for post in db.session.scalars(select(Appointment))}
    return [
        make.actor_of(
            db.session.get(User, post.user_id),
            post.kind,
            role,
            member_id=post.member_id,
            seat_id=post.seat_id,
            department_id=post.department_id,
        )
        for role, post in posts.items()
    ]


@pytest.mark.slow
@pytest.mark.usefixtures("demo_app")
def test_no_reused_statement_stays_at_the_moment_it_was_built(at_d):
    def values_sent_at(moment):
        sent = []

        def note(_connection, _cursor, _statement, parameters, *_rest):
            sent.extend(map(str, parameters))

        event.listen(db.engine, "before_cursor_execute", note)
        with clock.frozen_at(moment):
            for actor in everybody():
                list_pending(actor)
        event.remove(db.engine, "before_cursor_execute", note)
        return " ".join(sent)

    built_at = at_d.replace(year=2031, second=17)
    first = values_sent_at(built_at)
    assert "2031-11-20 09:00:17" in first
    assert ":00:17" not in values_sent_at(built_at + timedelta(seconds=1))
    assert "2031-11-20" not in values_sent_at(built_at + timedelta(days=400))


@pytest.mark.usefixtures("demo_app")
def test_the_number_of_statements_is_bounded(at_d):
    end_licences(50, at_d.date())
    for actor in everybody():
        with counted_statements(with_todo=True) as sent:
            list_pending(actor)
        assert len(sent) <= MOST_STATEMENTS, actor.roles


def test_every_kind_has_a_name_of_its_own_and_an_entry_in_the_menu(lite_app):
    kinds = {kind.todo for kind in request_kinds.all().values()}
    for name, module in list(sys.modules.items()):
        if name.startswith("govern.") and name.endswith(".pending"):
            kinds |= {value for value in vars(module).values() if isinstance(value, PendingKind)}
    entries = {entry.count_key for entry in lite_app.extensions["govern_frame"].nav}
    assert {"vote", "licence", "alarm"} <= {kind.name for kind in kinds}
    assert len({kind.name for kind in kinds}) == len(kinds)
    assert {kind.menu_entry for kind in kinds} <= entries
    assert set(lite_app.extensions["govern_frame"].ballot_pages) <= set(lite_app.view_functions)
