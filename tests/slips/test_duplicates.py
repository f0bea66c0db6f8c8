"""The form and the import ask about an organisation that is likely to be a member already."""

import io

import pytest

from govern.people.members.models import Member
from tests.support.edits import forms_of, save
from tests.support.moving_in import found_cluster, mails_after_work, stored
from tests.support.pages import refusal

pytestmark = pytest.mark.ci

LIST = b"""Name,Category,Delegate,Email,Street,Town
Lakeside Clinic,HOS,Ana Reis,ana@lakeside.example,1 Shore Road,Varda
"Lakeside Clinic, Inc.",HOS,Ana Reis,ana@lakeside.example,1 Shore Road,Varda
Shore Dental,HOS,Rui Costa,rui@shore.example,1 Shore Road,Varda
Hill Spa,HOS,Eva Berg,eva@hill.example,1 Shore Road,Birchwater
"""


@pytest.fixture
def secretary(app, at_d):
    return found_cluster(app)


def form_to(answer, address):
    return next(form for form in forms_of(answer) if form.action == address)


def added_names():
    return [member.name for member in stored(Member)[3:]]


@pytest.mark.parametrize("name", ["Varda Hospital", "VARDA hospital, Inc.", "Várda Hospital S.A."])
def test_the_form_asks_and_keeps_what_was_typed(secretary, name):
    form = form_to(secretary.get("/members/new"), "/members/new")
    asked = save(secretary, form, name=name, code="V04", category="HOS")
    assert "Varda Hospital (V01) has the same name." in refusal(asked)
    assert added_names() == []
    save(secretary, form_to(asked, "/members/new"), is_different="y")
    assert added_names() == [name]


def test_a_post_that_did_not_come_from_the_page_is_asked_too(secretary):
    secretary.post("/members/new", data={"name": "Varda Hospital", "code": "V4", "category": "HOS", "status": "active"})
    assert added_names() == []


@pytest.mark.parametrize("most_at_once", [2000, 1], ids=["at once", "by the worker"])
def test_the_import_leaves_out_what_is_ticked(secretary, monkeypatch, most_at_once):
    monkeypatch.setattr("govern.moving_in.importers.members.MOST_AT_ONCE", most_at_once)
    address = secretary.post("/move-in/tables/members", data={"file": (io.BytesIO(LIST), "list.csv")}).location
    preview = secretary.get(address)
    assert "Lakeside Clinic (M001) has the same street." in preview.text
    form = form_to(preview, address)
    assert {box.get("value"): box.checked for box in form.inputs["leave_out"]} == {"3": True, "4": False}
    save(secretary, form)
    mails_after_work()
    assert added_names() == ["Lakeside Clinic", "Shore Dental", "Hill Spa"]
    assert "left out as a duplicate" in secretary.get(address).text
