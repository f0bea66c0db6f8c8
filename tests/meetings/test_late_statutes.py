"""An assembly that was called under the default rule, and met under statutes that are entered afterwards."""

import lxml.html
import pytest

from govern.meetings.queries.seal import check_minutes
from govern.people.accounts.queries.people import list_seat_holders
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.actions.versions import adopt_ordinary
from tests.support.decided import confirm
from tests.support.edits import opened, save
from tests.support.pages import has, text_in
from tests.support.paper_assembly import PaperAssembly
from tests.support.seats import press

pytestmark = pytest.mark.ci

UNANNOUNCED = "The notice of this meeting did not announce a second call."


class DefaultAssembly(PaperAssembly):
    def adopt(self, code, terms, review_days=0):
        return adopt_ordinary(self.house["staff"], self.house.assembly).id if code == "ordinary" else None


@pytest.fixture
def hall(app, at_d):
    made = DefaultAssembly(app)
    made.call()
    made.two_days_later()
    return made


def enter_statutes(hall, **answers):
    [way] = lxml.html.fromstring(hall.get("~/minutes/edit").text).xpath("//*[@id='no-second-call']/a/@href")
    with hall.at():
        back = save(hall.staff, opened(hall.staff, way), **answers)
    assert back.location == f"{hall.page}/minutes/edit"


@pytest.mark.parametrize("second_call", ["30 0", "0 7"])
def test_it_gets_its_second_call_and_proxies_and_every_record_says_that_none_was_announced(hall, second_call):
    hall.tick("hana", "owen", "gil")
    hall.close_list()
    assert hall.tick_second_call().status_code == 422

    enter_statutes(hall, second_call=second_call, proxies="1")
    assert hall.give_proxy("jon", "hana").status_code == 303
    assert hall.tick_second_call().status_code == 303
    hall.write()

    assert UNANNOUNCED in text_in(hall.get("~/decisions", hall.chair()), "second-call")
    hall.confirm()
    assert hall.quorum() == (4, 9, 0)
    assert [(result.second_call, result.shortfalls) for result in hall.results()] == [(True, [])]
    assert UNANNOUNCED in text_in(hall.get("/decisions/2026-001"), "result")
    hall.circulate()
    hall.approve()
    assert UNANNOUNCED in text_in(hall.get("~/minutes"), "quorum")
    assert check_minutes().faults == ()


def test_minutes_that_went_out_without_a_quorum_can_still_be_put_right(hall):
    hall.tick("hana", "owen", "gil")
    hall.close_list()
    hall.write()
    hall.circulate()
    assert "without a quorum" in text_in(hall.get("~/minutes"), "decided-1")

    enter_statutes(hall, second_call="30 0", proxies="1")
    assert hall.tick_second_call().status_code == 303

    assert "without a quorum" not in text_in(hall.get("~/minutes"), "decided-1")
    hall.confirm()
    assert [(result.second_call_unannounced, result.shortfalls) for result in hall.results()] == [(True, [])]


def test_the_list_leads_to_the_statutes_for_proxies_alone_until_a_decision_is_confirmed(hall):
    hall.tick("hana", "owen", "grace", "dora", "emil")
    hall.close_list()
    hall.write()
    assert has(hall.get("~/minutes/edit"), "no-second-call")
    hall.confirm()
    assert not has(hall.get("~/minutes/edit"), "no-second-call")


def test_an_election_that_lacked_its_quorum_seats_its_winner_after_all(hall):
    hall.tick("hana", "owen", "grace")
    hall.close_list()
    seat_id = hall.house.seats["chair"]
    with hall.at():
        form = hall.staff.get(f"/meetings/items/{hall.items[2]}/elected")
        press(hall.staff, form, "form-card", **{f"seat{seat_id}": hall.house.people["dora"]})
    hall.circulate()
    assert "cannot be confirmed" in text_in(hall.get("~/minutes"), "decided-1")

    enter_statutes(hall, second_call="30 0", proxies="1")
    assert hall.give_proxy("jon", "hana").status_code == 303
    hall.tick_second_call()

    assert hall.quorum() == (4, 9, 0)
    with hall.at():
        assert confirm(hall.client("grace"), hall.key).status_code == 303
        assert [user.name for _held, user in list_seat_holders([seat_id], today_here())] == ["Dora"]
