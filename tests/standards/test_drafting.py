"""Nobody types or reads the notation, and whoever decides on an edition sees first what it changes."""

import re
from html import unescape

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.services.audit.signals import checks
from govern.services.cluster.queries import list_departments, today_here
from govern.standards.actions.editions import draft_edition
from govern.standards.models import Edition, Standard
from govern.standards.queries.editions import check_editions, get_by_code, in_force, list_reviewer_ids
from govern.standards.rules.clauses import read_clauses
from govern.voting.discussion.models import Amendment
from govern.voting.votes.models import Motion
from tests.support.factories import actor_of
from tests.support.pages import refusal, text_in

NOTATION = re.compile(
    r"\d MUST|\d SHOULD|\[restates|\[fills a gap|\[exceeds|Codes of members|reviewed by health|&gt;&gt;"
)
GAP = {"relation": "fills a gap", "reason": "Patients ask for it"}
ADVERTS = (
    "# Advertising Code\n\n## 3. Adverts\n\nMembers must not:\n\na) guarantee a result;\nb) pay a doctor.\n\nIt is so."
)


def _office(app):
    who = db.select(User).join(Appointment, Appointment.user_id == User.id).where(Appointment.role == Role.SECRETARIAT)
    user = db.session.scalars(who).first()
    return actor_of(user, Capacity.STAFF, Role.SECRETARIAT), app.test_client().as_user(user.id, "staff")


def _newest(column):
    return db.session.scalars(db.select(column).order_by(column.class_.id.desc())).first()


def _press(client, draft, at, kind):
    choice = re.search(rf'value="({at} \w+ {kind})"', client.get(draft).text)[1]
    assert client.post(f"{draft}/kind", data={"choice": choice}).status_code == 303
    return [(each.code, each.level) for each in read_clauses(_newest(Edition.text))]


def _amend(client, vote, key, **fields):
    address = f"{vote}/amendments/new?clause={key}"
    page = client.get(address).text
    assert not NOTATION.search(page)
    hidden = {name: unescape(re.search(rf'name="{name}"[^>]*value="([^"]*)"', page)[1]) for name in ("clause", "seen")}
    return client.post(address, data=hidden | {"reason": "Better"} | fields)


def test_a_pasted_text_is_checked_paragraph_by_paragraph_and_amended_in_its_own_words(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": f"{ADVERTS}\n\nPage 1 of 1"}).location
    assert "Page 1 of 1" in client.get(draft).text
    bans = [("3.a", "MUST NOT"), ("3.b", "MUST NOT")]
    assert _press(client, draft, 3, "explanation") == bans[1:]
    assert _press(client, draft, 3, "clause") == [("C-01", "MUST NOT"), bans[1]]
    assert read_clauses(_newest(Edition.text))[0].words == "Members must not: guarantee a result;"
    assert client.post(f"{draft}/kind", data={"choice": "3 000000 heading"}).status_code == 409  # changed meanwhile
    turned = {"code": "3.b", "level": "MUST", "lead": "Members must not:", "text": "b) pay a doctor."}
    assert client.post(f"{draft}/clause?code=3.b", data=turned).status_code == 303
    assert client.post(f"{draft}/vote", data=GAP).status_code == 422
    assert client.post(f"{draft}/clause?code=3.b", data=turned | {"level": "MUST NOT"}).status_code == 303

    vote = client.post(f"{draft}/vote", data=GAP).location.partition("/opening")[0]
    assert "Page 1" not in _newest(Motion.text)
    assert client.post(f"{vote}/notice", data={}).status_code == 303
    stray = _amend(client, vote, "3-adverts/p1", words="Each clinic must name a nurse.")
    assert "Each clinic must name a nurse." in refusal(stray)
    changed = turned | {"level": "", "text": "b) pay any doctor."}
    unsourced = _amend(client, vote, "3.b", **changed)
    assert (unsourced.status_code, "3.b has no source" in unsourced.text) == (422, True)
    source = {f"sources-0-{name}": value for name, value in GAP.items()}
    proposed = _amend(client, vote, "3.b", **changed, **source, added="c) lie.", added_code="3.c").location
    assert [(each.code, each.level) for each in read_clauses(_newest(Amendment.new_text))] == [
        bans[1],
        ("3.c", "MUST NOT"),
    ]
    assert client.post(f"{proposed}/accept").status_code == 303
    for address in (vote, proposed, f"{vote}/discussion", f"{vote}/versions", f"{vote}/edit", draft):
        page = client.get(address).text
        assert ("pay" in page, NOTATION.search(page)) == (True, None), address
    edit = client.get(f"{vote}/edit").text
    assert (f'href="{draft}"' in edit, 'name="text"' in edit) == (True, False)
    assert client.post(f"{draft}/clause?code=3.c", data={"text": ""}).status_code == 303
    assert [each.code for each in read_clauses(_newest(Motion.text))] == ["C-01", "3.b"]


def test_a_new_edition_shows_first_what_changes(demo_app):
    _staff, client = _office(demo_app)
    before = {each.code: each for held in in_force(today_here()) for each in held.clauses}
    draft = client.post("/standards/CARE/drafts").location
    assert client.post(f"{draft}/clause?code=C-09", data={"text": ""}).status_code == 303
    for code, words in (("C-07", "The cover is ten times that of C-09."), ("C-01", before["C-01"].words)):
        given = {"code": code, "level": "MUST", "text": words, "sources-0-relation": "restates"}
        assert (
            client.post(f"{draft}/clause?code={code}", data=given | {"sources-0-instrument": "FLR"}).status_code == 303
        )
    assert read_clauses(_newest(Edition.text))[0].hash == before["C-01"].hash  # nobody answers the same words again
    vote = client.post(f"{draft}/vote").location.partition("/opening")[0]
    assert client.post(f"{vote}/notice", data={}).status_code == 303
    for address in (vote, f"{vote}/discussion", f"{vote}/versions"):
        page = client.get(address).text
        assert re.findall(r'data-change="([^"]*)"', page) == ["C-01", "C-07", "C-09"], address
        assert re.findall(r"C-\d+", page.partition('class="changed-codes"')[2].partition("</p>")[0]) == [
            "C-09",
            "C-01",
            "C-07",
        ]
        assert "C-07 refers to C-09" in page
    assert [vote in client.get(f"/standards/CARE/{code}").text for code in ("C-09", "C-02")] == [True, False]


def test_an_adopted_text_is_shown_without_its_notation_and_a_turned_ban_is_named(demo_app):
    staff, client = _office(demo_app)
    held = next(each for each in in_force(today_here()) if each.standard.code == "CARE")
    for address in ("/standards/CARE", f"/decisions/{held.number}", "/search?q=sterilisation"):
        page = client.get(address).text
        assert ("Sterilisation" in page, NOTATION.search(page), "opposite" in page) == (True, None, False), address
    assert not check_editions().notes
    paper = {"text": "Members MUST NOT:\n\n3.a MUST lie", "adopted_on": today_here(), "adopted_by": "Minutes"}
    draft_edition(staff, get_by_code("CARE"), label="2.0", **paper)
    db.session.commit()
    found = check_editions()
    assert (found.faults, ["clause 3.a" in note for note in found.notes]) == ([], [True])
    for address in ("/standards/CARE", "/standards/CARE/3.a"):
        assert "3.a" in text_in(client.get(address), "turned")


def test_a_standard_gets_other_reviewers_and_is_deleted_until_it_was_moved(demo_app):
    _staff, client = _office(demo_app)
    client.post("/standards/new", data={"text": ADVERTS})
    tourism = next(each.id for each in list_departments() if each.code == "tourism")
    assert client.post("/standards/AC/edit", data={"title": "Adverts", "reviewers": [tourism]}).status_code == 303
    assert list_reviewer_ids(get_by_code("AC")) == [tourism]
    for code in ("AC", "CARE"):
        client.post(f"/standards/{code}/delete")
    assert {*db.session.scalars(db.select(Standard.code))} & {"AC", "CARE"} == {"CARE"}
    assert [fault for finding in checks.send() for fault in finding.faults] == []
