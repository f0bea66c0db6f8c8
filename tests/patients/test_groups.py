"""Members with one owner count as one."""

from datetime import date

import pytest

from govern.extensions import db
from govern.patients.queries.results import list_results
from govern.patients.rules.figures import Figures
from govern.people.members.models import Member, Succession
from govern.services.cluster.queries import today_here
from tests.support import pages
from tests.support.ownership import declare_owner, same_owner
from tests.support.patients import ask, delegate, later, office, release, send

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("at_d")]


@pytest.mark.parametrize(("numbers", "sisters"), [((900, 700, 500, 400, 333), 4), ((600, 550, 400, 50, 45, 40), 2)])
def test_sisters_count_as_one_in_results_that_are_released_afterwards(house, numbers, sisters):
    answers = [Figures(number, nights=number) for number in numbers]
    release(house, 2024, answers, night_categories=house.clinics)
    same_owner(*house.ids[:sisters])
    release(house, 2025, answers, night_categories=house.clinics, anyway="y")
    before, after = list_results(today_here())
    assert (before.sums.patients, before.sums.nights) == (sum(numbers), sum(numbers))
    assert (after.sums.patients, after.sums.nights, after.patients.answered) == (None, None, len(numbers))


@pytest.mark.parametrize(("sold_on", "total"), [(date(2024, 12, 31), 500), (date(2025, 1, 1), None)])
def test_a_tie_counts_through_a_merger_and_after_a_sale_in_that_year(house, sold_on, total):
    hotel = house.ids[6]
    same_owner(house.ids[0], hotel, until=sold_on)
    db.session.add(Succession(from_id=hotel, to_id=house.ids[1], on=today_here(), document="Deed", reason="merger"))
    release(house, 2025, [Figures(100)] * 5)
    assert list_results(today_here())[0].sums.patients == total


@pytest.mark.slow
def test_opening_and_releasing_show_the_groups_and_warn_of_too_few(house):
    assert pages.leads_to(office(house).get("/patients/new"), "/interests/new?kind=ownership", "groups")
    same_owner(*house.ids[:3])
    names = [db.session.get(Member, member_id).name for member_id in house.ids]
    db.session.commit()
    assert "could never be shown" in pages.refusal(ask(house))
    assert {ask(house, year, anyway="y").status_code for year in ("", 0, 99999)} == {422}
    ask(house, anyway="y")
    for place in range(5):
        send(delegate(house, place), Total=100)
    with later():
        for address in ("/patients/new", "/patients/2025"):
            page = office(house).get(address)
            assert [name for name in names if name in pages.text_in(page, "groups")] == names[:3]
    assert "Fewer than five independent" in pages.notices(page, "warn")


@pytest.mark.parametrize(("answer", "total"), [("accept", None), ("end", 500)])
def test_no_result_is_released_while_a_declared_owner_waits(house, answer, total):
    owner = db.session.get(Member, house.ids[1]).name
    ask(house)
    for place in range(5):
        send(delegate(house, place), Total=100)
    assert declare_owner(delegate(house, 0), owner=owner).status_code == 303
    with later():
        assert "has declared who owns it" in pages.refusal(office(house).post("/patients/2025"))
        assert list_results(today_here()) == []
        office(house).post(f"/interests/1/{answer}")
        office(house).post("/patients/2025")
        assert list_results(today_here())[0].sums.patients == total
