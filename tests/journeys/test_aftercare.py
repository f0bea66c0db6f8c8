"""A new cluster adopts an aftercare standard. A hospital finds a partner and loses it, and everybody sees the gap."""

import re
from contextlib import ExitStack, closing
from datetime import timedelta

import pytest

from govern import database
from govern.extensions import db
from tests.journeys.conftest import Visitor
from tests.support import factories as make
from tests.support.browsing import said

STANDARD = "# Aftercare\n\n1. A hospital must have an agreement with a recovery hotel."
GAP = "You need an agreement"


@pytest.fixture
def windows(founded, browser):
    """For the secretariat, the hospital, the hotel and the liaison."""
    with ExitStack() as stack:
        widths = (1280, 390, 390, 1280)
        yield [stack.enter_context(closing(Visitor(browser, founded[0].address, width=width))) for width in widths]


def add_people(house):
    with house.app.app_context():
        database.set_mode(database.WRITE)
        make.delegate(make.member(make.category("HOS", "Hospitals"), "M01", "Heart Institute"), "Hana Brandt")
        hotel = make.member(make.category("REC", "Recovery hotels"), "M02", "Villa Quieta")
        make.delegate(hotel, "Rui Matos").email = "rui@example.org"
        make.liaison(make.department("health", "Department of Health"), "Helena Voss")
        db.session.commit()


def adopt_standard(house, ada):
    page = ada.goto("/standards/new")
    page.get_by_text("I do not have a file").click()
    page.locator("main [name=text]").fill(STANDARD)
    ada.press("Continue")
    page.get_by_label("Applies to: A hospital").select_option(label="Hospitals")
    page.get_by_role("button", name="Edit").last.click()
    page.get_by_text("Agreement with another member").click()
    page.locator("[name=partner_categories][value=REC]").check()
    ada.press("Save")
    ada.press("put to the vote")
    vote = int(re.search(r"/votes/(\d+)", page.url)[1])
    page.locator("[name=competition]").check()
    ada.press("Open the vote now")
    for code in ("M01", "M02"):
        house.cast(code, vote, "yes")
    house.ahead += timedelta(days=16)
    house.mails()
    ada.sign_in("Ada Reis")


def test_an_agreement_closes_a_gap_until_it_ends(founded, windows):
    house, invitation = founded
    ada, hospital, hotel, liaison = windows
    add_people(house)
    ada.goto(invitation)
    ada.press("Accept and sign in")
    adopt_standard(house, ada)

    hospital.sign_in("Hana Brandt").press(GAP, role="link")
    hospital.press("Add an agreement", role="link")
    hospital.page.get_by_label("Evidence", exact=True).select_option(label="Agreement with Villa Quieta")
    hospital.page.get_by_label("Description").fill("Nights after surgery")
    hospital.press("Add evidence")
    hotel.follow_mailed_link(house, "rui@example.org")
    hotel.press("Confirm an agreement", role="link")
    hotel.press("Yes, confirm")
    liaison.sign_in("Helena Voss").goto("/standards/network")
    assert "0 of 1 covered" in said(liaison)

    ada.goto("/standards/checks")
    ada.press("Heart Institute", role="link")
    ada.press("Accept")
    ada.page.get_by_text("Checked by").wait_for()
    for who, sees_partner in ((hospital, True), (liaison, False)):
        who.goto("/standards/network")
        assert ("1 of 1 covered" in said(who), "Villa Quieta" in said(who)) == (True, sees_partner)
    hospital.goto("/")
    assert GAP not in said(hospital)

    hotel.page.locator("summary", has_text="End the agreement").click()
    hotel.press("End the agreement")
    for who, path, words in (
        (hospital, "/", GAP),
        (ada, "/", "Heart Institute needs an agreement"),
        (liaison, "/standards/network", "No partner"),
    ):
        who.goto(path)
        assert words in said(who)
