"""Ask for patient figures, answer and release them, through the pages."""

import csv
from datetime import timedelta

from lxml import html

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.patients.actions import give_answer
from govern.patients.queries.rounds import get_round
from govern.public.actions import set_public
from govern.public.rules import Published
from govern.services.cluster.queries import today_here
from tests.support.edits import guarded, save
from tests.support.pages import has

DELEGATE = frozenset({Role.DELEGATE})


def office(house):
    return house.app.test_client().as_user(house.secretary, "staff")


def delegate(house, place):
    return house.app.test_client().as_user(house.people[place], f"member:{house.ids[place]}")


def ask(house, year=2025, **changes):
    question = {
        "year": year,
        "patient_categories": house.clinics,
        "markets": "Germany\nSpain",
        "closes_on": today_here(),
    }
    return office(house).post("/patients/new", data=question | changes)


def fill_in(client, year=2025, **by_label):
    """Fill in the fields by their labels, as the page shows them, and press the button once."""
    tree = html.fromstring(client.get(f"/patients/{year}/answer").text)
    names = {label.text_content().strip(): label.get("for") for label in tree.iter("label")}
    names["Total"] = names.get("Total number of patients")
    data = {names.get(label, label): value for label, value in by_label.items()}
    marks = {field.name: field.value for field in tree.xpath("//input[@data-mark]")}
    return client.post(f"/patients/{year}/answer", data=marks | data)


def send(client, year=2025, **by_label):
    """Fill in the fields, and say yes where the figures are only read back."""
    answer = fill_in(client, year, **by_label)
    if answer.status_code == 200 and has(answer, "read-back"):
        return save(client, guarded(answer))
    return answer


def later(days=1):
    return clock.frozen_at(clock.now() + timedelta(days=days))


def play_year(house, year, places=range(6)):
    assert ask(house, year).status_code == 303
    for place in places:
        assert send(delegate(house, place), year, Total=100 + place, Germany=50, Spain=place % 2).status_code == 303
    with later():
        assert office(house).post(f"/patients/{year}").status_code == 303


def release(house, year, answers, **question):
    """Play a round in which the members give these answers, in their order."""
    assert ask(house, year, **question).status_code == 303
    for place, figures in enumerate(answers):
        member = Actor(house.people[place], "Delegate", Capacity.MEMBER, roles=DELEGATE, member_id=house.ids[place])
        give_answer(member, get_round(year), figures)
    db.session.commit()
    with later():
        assert office(house).post(f"/patients/{year}").status_code == 303


def read_public(house, address=".json"):
    for kind in (Published.FACE, Published.PATIENTS):
        set_public(SYSTEM, kind, public=True)
    db.session.commit()
    return house.app.test_client().get(f"/public/patients{address}")


def read_sheet(house, year):
    """Return (number, note) by the name of the figure."""
    rows = csv.reader(office(house).get("/patients/sheet").text.splitlines())
    return {row[1]: (row[2], row[5]) for row in rows if row[0] == str(year)}
