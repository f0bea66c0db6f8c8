"""The public face of the demo: the same rows in three forms, and nothing that was not published."""

import feedparser
import pytest
from jsonschema import Draft202012Validator
from openapi_spec_validator import validate
from sqlalchemy import select

from govern.conduct.models import Case
from govern.conduct.rules.terms import Report
from govern.demo.people import ORGANISATIONS, RECORDS, email_of
from govern.extensions import db
from govern.insights.queries.figures import find_newest_snapshot
from govern.people.accounts.models import User
from govern.voting.votes.models import Decision

KINDS = {"standards": "Standard", "members": "Member", "decisions": "Decision", "reports": "Report"}
FORMS = ("", ".json", ".atom")


@pytest.fixture
def staff(demo_app):
    return demo_app.test_client().as_user(email_of(RECORDS), "staff")


@pytest.mark.slow
def test_pages_json_and_feed_have_the_same_rows_and_no_person(demo_app):
    client, everything = demo_app.test_client(), []
    described = client.get("/public/openapi.json").json
    validate(described)
    for kind, name in KINDS.items():
        page, told, feed = (client.get(f"/public/{kind}{form}") for form in FORMS)
        rows, read = told.json["items"], feedparser.parse(feed.data)
        assert (read.bozo, read.version) == (False, "atom10")
        assert sorted(each.link for each in read.entries) == sorted(row["url"] for row in rows) != []
        for row in rows:
            Draft202012Validator(described["components"]["schemas"][name]).validate(row)
            assert set(row) == set(described["components"]["schemas"][name]["properties"])
            assert f'href="/public/{kind}/{row["id"]}"' in page.text
        one = [client.get(f"/public/{kind}/{rows[0]['id']}{form}") for form in FORMS]
        assert (one[1].json, len(feedparser.parse(one[2].data).entries)) == (rows[0], 1)
        assert client.get(f"/public/{kind}.json", headers={"If-None-Match": told.headers["ETag"]}).status_code == 304
        assert told.headers["Access-Control-Allow-Origin"] == "*"
        everything += [page, told, feed, *one]
    assert [each for each in everything if each.status_code != 200 or "Set-Cookie" in each.headers] == []
    text, people = " ".join(each.text for each in everything), db.session.scalars(select(User.name))
    assert [name for name in (*people, "Karin Olsen", "Danish") if name in text] == []
    assert len(feedparser.parse(client.get("/public/news.atom").data).entries) == 5
    portuguese = client.get("/public/?lang=pt_PT").text
    assert ('<html lang="pt"' in portuguese, 'href="/complain?lang=pt_PT"' in portuguese) == (True, True)


def test_what_is_not_published_is_not_found_in_any_form(demo_app, staff):
    def found(path):
        return {demo_app.test_client().get(f"/public/{path}{form}").status_code for form in FORMS}

    numbers = {title[:8]: number for title, number in db.session.execute(select(Decision.title, Decision.number))}
    assert found("reports/C-2026-002") == found("dues") == found(f"decisions/{numbers['Statutes']}") == {404}
    for title in ("Admissio", "Two boar"):
        assert staff.post(f"/publishing/decisions/{numbers[title]}", data={"public": "yes"}).status_code == 422
    for wanted, status in (("yes", 200), ("no", 404)):
        staff.post(f"/publishing/decisions/{numbers['Statutes']}", data={"public": wanted})
        assert found(f"decisions/{numbers['Statutes']}") == {status}
    staff.post("/publishing", data={"public": "no"})
    assert found("members") | found("standards/CARE") | found("reports/C-2026-001") == {404}
    others = ("/public/", "/public/openapi.json", "/register", "/complain")
    assert [demo_app.test_client().get(path).status_code for path in others] == [404, 404, 404, 200]


def test_a_standard_is_shown_with_accepted_evidence_and_consent(demo_app):
    def standards(code):
        return {each["code"] for each in demo_app.test_client().get(f"/public/members/{code}.json").json["standards"]}

    def consent(key):
        delegate = demo_app.test_client().as_user(email_of(ORGANISATIONS[key - 1].delegate), f"member:{key}")
        assert delegate.post(f"/publishing/members/{key}", data={"public": "yes"}).status_code == 303

    assert (standards("M01"), standards("M04")) == ({"AFTERCARE", "CARE", "MARKETING"}, set())
    consent(4)
    consent(2)  # its evidence is not checked yet
    assert (standards("M04"), standards("M02")) == ({"MARKETING"}, set())


def test_the_register_does_not_vouch_for_a_reprimanded_member_even_without_a_report(demo_app):
    case = db.session.scalars(select(Case).filter_by(number="C-2026-001")).one()
    case.member_id, case.rung, case.report, case.published_on = 1, 3, Report.KEPT_BACK, None
    told = demo_app.test_client().get("/public/members/M01.json").json
    assert ({each["code"] for each in told["standards"]}, told["reports"]) == ({"AFTERCARE", "CARE"}, [])


def test_the_cluster_reads_figures_without_names(demo_app):
    liaison = demo_app.test_client().as_user(email_of("Helena Voss"))
    rows = liaison.get("/cases/figures?year=2026&file=csv").text.splitlines()[1:]
    assert rows == ['"Marketing Standard, M-03",1,1,0,0,0,0', '"Marketing Standard, M-05",1,0,0,0,0,1']
    shown, breaches = (find_newest_snapshot().amounts[name] for name in ("standards-shown", "breaches"))
    assert (0 < shown.part < shown.whole, breaches.part) == (True, 1)
    assert "/how-we-stand/figures/standards-shown" in liaison.get("/how-we-stand/").text


def test_nothing_is_called_public_while_the_public_pages_are_off(demo_app, staff):
    number = db.session.scalar(select(Decision.number).where(Decision.title.startswith("Statutes")))
    for pages_on in ("yes", "no"):
        staff.post("/publishing", data={"public": pages_on}, follow_redirects=True)
        page = staff.post(f"/publishing/decisions/{number}", data={"public": "yes"}, follow_redirects=True)
        assert ("Made public" in page.text) == (pages_on == "yes")
