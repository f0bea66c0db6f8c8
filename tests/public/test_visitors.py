"""With the default settings, nothing that answers a visitor without a personal link names a member or a person."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.conduct.actions.changes import Author
from govern.conduct.actions.complaints import Complaint, complain
from govern.conduct.models import Case
from govern.conduct.rules.terms import Side, Source
from govern.extensions import db
from govern.people.accounts.models import User
from govern.people.interests.actions import declare
from govern.people.interests.rules import Counterparty, InterestDraft, InterestKind
from govern.people.members.models import Member
from govern.standards.models import Standard
from tests.support import factories as make
from tests.support.access import TABLE
from tests.support.commitments import adopt

pytestmark = pytest.mark.ci

OPEN = {
    "static": "/static/js/complaint.js",
    "cluster.logo_file": "/settings/logo.png",
    "accounts.invitation": "/invitations/",
    "accounts.link": "/sign-in/link/",
    "accounts.sign_in": "/sign-in",
    "accounts.link_create": "/sign-in/link",
    "accounts.forgotten": "/sign-in/forgotten",
    "accounts.link_sent": "/sign-in/link-sent",
    "accounts.second_step": "/sign-in/second-step",
    "accounts.second_step_lost": "/sign-in/second-step/lost",
    "accounts.sign_out": "/sign-out",
    "accounts.demo_sign_in": "/demo-sign-in/1",
    "accounts.demo_sign_in_other": "/demo-sign-in",
    "installation.health": "/health",
    "installation.health_all": "/health/all",
    "providers.sign_in": "/sign-in/with/1",
    "providers.finish": "/sign-in/return/example.org",
    "witnesses.check": "/check",
    "members.apply_form": "/members/apply?category=CLI",
    "members.public_register": "/members/register",
    "interests.offices": "/interests/offices",
    "overview.help": "/help",
    "overview.manual": "/help/manual/tutorial.md",
    "overview.accessibility": "/accessibility",
    "overview.privacy": "/privacy",
    "conduct.complain": "/complain?member=1",
    "public.register": "/register",
    "public.index": "/public/",
    "public.listed": "/public/members",
    "public.row": "/public/members/M01",
    "public.as_json": "/public/members.json",
    "public.as_feed": "/public/members.atom",
    "public.openapi": "/public/openapi.json",
    "web.styleguide": "/styleguide",
}
"""Every address that answers without signing in and without a personal link, by its endpoint."""


@pytest.fixture
def clinic(app, at_d):
    """A member whose delegate holds an office in a party."""
    make.cluster()
    make.staff("Olga Ocelot")
    clinic = make.member(make.category("CLI", "Clinics"), "M01", "Quokka Eye Clinic")
    delegate = make.delegate(clinic, "Wilma Wombat")
    office = InterestDraft(InterestKind.OFFICE, Counterparty.OTHER, "Numbat Party", date(2026, 1, 1))
    declare(make.actor_of(delegate), office, user_id=delegate.id)
    db.session.commit()
    return clinic.id


def test_the_list_has_every_address_that_needs_no_sign_in(app):
    public = {endpoint for endpoint, row in TABLE.items() if row[0].startswith("public: ")}
    without_link = {rule.endpoint for rule in app.url_map.iter_rules() if "<token>" not in rule.rule}
    assert public & without_link == set(OPEN)


@pytest.mark.usefixtures("clinic")
def test_no_open_address_names_a_member_or_a_person(app):
    names = ["Numbat Party", *db.session.scalars(select(Member.name)), *db.session.scalars(select(User.name))]
    names += db.session.scalars(select(User.email))
    named = {}
    for endpoint, address in OPEN.items():
        [rule, *_others] = app.url_map.iter_rules(endpoint)
        method = "GET" if "GET" in rule.methods else "POST"
        assert app.url_map.bind("").match(address.partition("?")[0], method)[0] == endpoint
        body = app.test_client().open(address, method=method, follow_redirects=True, buffered=True).get_data()
        if found := [name for name in names if name.encode() in body]:
            named[address] = found
    assert named == {}


def test_the_form_for_complaints_opens_with_the_first_standard(app, clinic):
    complaint = {"member_id": clinic, "happened_on": "2026-11-01", "text": "They promise a cure."}
    assert "Quokka" not in app.test_client().post("/complain", data=complaint, follow_redirects=True).text
    assert db.session.scalars(select(Case)).all() == []
    adopt(make.add(Standard(code="ADS", title="Adverts")), "1", "M-01 MUST No cure is promised.", date(2026, 1, 1))
    assert "Quokka" in app.test_client().get("/complain").text


def test_the_form_for_complaints_is_open_once_there_has_been_one(app, clinic):
    complain(Author(Side.OFFICE), Complaint(clinic, date(2026, 11, 1), "They promise a cure."), Source.OFFICE)
    assert "Quokka" in app.test_client().get("/complain").text
