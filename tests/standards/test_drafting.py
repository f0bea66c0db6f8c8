"""Nobody types or reads the notation, and whoever decides on an edition sees first what it changes."""

import re
from html import unescape

import pytest

from govern.extensions import db
from govern.kernel.actor import Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.services.audit.signals import checks
from govern.services.cluster.queries import list_departments, today_here
from govern.standards.models import Edition, Standard
from govern.standards.queries.editions import get_by_code, in_force, list_reviewer_ids
from govern.standards.queries.faults import check_editions
from govern.standards.rules.clauses import read_clauses
from govern.voting.discussion.models import Amendment
from govern.voting.votes.models import Motion
from tests.support.bills import submit
from tests.support.edits import post_seen
from tests.support.factories import actor_of
from tests.support.pages import hidden, refusal, text_in
from tests.support.standards import edition_without_decision, post_preview, preview

pytestmark = pytest.mark.ci

NOTATION = re.compile(
    r"\d MUST|\d BINDS|\d SHOULD|\[restates|\[fills a gap|\[exceeds|Codes of members|reviewed by health|&gt;&gt;"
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


def _edit_button(client, draft, at):
    return re.search(rf'name="choice" value="({at} \w+)"', client.get(draft).text)[1]


def _amend(client, vote, key, **fields):
    address = f"{vote}/amendments/new?clause={key}"
    page = client.get(address).text
    assert not NOTATION.search(page)
    marks = {name: unescape(re.search(rf'name="{name}"[^>]*value="([^"]*)"', page)[1]) for name in ("clause", "seen")}
    return client.post(address, data=marks | {"reason": "Better"} | fields)


@pytest.mark.slow
def test_stored_points_are_edited_and_amended_in_their_own_words(demo_app):
    _staff, client = _office(demo_app)
    points = "3.a MUST NOT\n>> Members must not:\n> a) guarantee a result;\n\n"
    points += "3.b MUST NOT\n>> Members must not:\n> b) pay a doctor."
    text = f"# Advertising Code\n\n## 3. Adverts\n\n{points}\n\nNote: it is so.\n\nPage 1 of 1"
    draft = client.post("/standards/new", data={"text": text}).location
    assert "Page 1 of 1" in client.get(draft).text
    assert post_preview(client, draft, "sources").status_code == 303
    clauses = read_clauses(_newest(Edition.text))
    assert [(each.code, each.level) for each in clauses] == [("3.a", "MUST NOT"), ("3.b", "MUST NOT")]
    assert clauses[0].words == "Members must not: guarantee a result;"
    assert post_preview(client, draft, "kind", {"choice": "3 000000"}).status_code == 409  # changed meanwhile
    turned = {"code": "3.b", "level": "MUST", "lead": "Members must not:", "text": "b) pay a doctor."}
    assert 'name="insisted"' in post_seen(client, f"{draft}/clause?code=3.b", turned).text
    assert post_seen(client, f"{draft}/clause?code=3.b", turned | {"insisted": "y"}).status_code == 303
    assert read_clauses(_newest(Edition.text))[1].is_insisted_on
    assert post_seen(client, f"{draft}/clause?code=3.b", turned | {"level": "MUST NOT"}).status_code == 303

    vote = post_preview(client, draft, "vote", GAP).location.removesuffix("/notice")
    assert "Page 1" not in _newest(Motion.text)
    assert client.post(f"{vote}/notice", data={}).status_code == 303
    assert client.get(f"{vote}/discussion").text.partition('id="text"')[2].count(GAP["reason"]) == 1
    stray = _amend(client, vote, "3-adverts/p1", words="Each clinic must name a nurse.")
    assert "Each clinic must name a nurse." in refusal(stray)
    changed = turned | {"level": "", "text": "b) pay any doctor."}
    unsourced = _amend(client, vote, "3.b", **changed)
    assert (unsourced.status_code, "3.b has no source" in unsourced.text) == (422, True)
    source = {f"sources-0-{name}": value for name, value in GAP.items()}
    softened = changed | source | {"level": "MUST NOT", "lead": "Members should not:"}
    asked = _amend(client, vote, "3.b", **softened)
    assert (asked.status_code, '<option selected value="SHOULD NOT"' in asked.text) == (422, True)
    assert _amend(client, vote, "3.b", **softened, **hidden(asked, "asked_about")).status_code == 303
    proposed = _amend(client, vote, "3.b", **changed, **source, added="c) lie.", added_code="3.c").location
    assert [(each.code, each.level) for each in read_clauses(_newest(Amendment.new_text))] == [
        ("3.b", "BINDS"),
        ("3.c", "BINDS"),
    ]
    assert client.post(f"{proposed}/accept").status_code == 303
    for address in (vote, proposed, f"{vote}/discussion", f"{vote}/versions", f"{vote}/edit", draft):
        page = client.get(address).text
        assert ("pay" in page, NOTATION.search(page)) == (True, None), address
    assert 'href="#subjects"' not in client.get(vote).text
    edit = client.get(f"{vote}/edit").text
    assert (f'href="{draft}"' in edit, 'name="text"' in edit) == (True, False)
    assert post_seen(client, f"{draft}/clause?code=3.c", {"text": ""}).status_code == 303
    submit(client, draft, "source-form", **{f"amendment-{_newest(Amendment.id)}": "undo"})
    assert [each.code for each in read_clauses(_newest(Motion.text))] == ["3.a", "3.b"]


@pytest.mark.slow
def test_a_long_text_is_confirmed_on_one_page_and_discussed_in_parts(demo_app):
    _staff, client = _office(demo_app)
    chapters = "".join(f"\n\n## Room {number}\n\nStaff must air room{number}x." for number in range(130))
    draft = client.post("/standards/new", data={"text": f"# Statutes\n\nBe kind.{chapters}"}).location
    assert "room129x" in client.get(draft).text
    vote = client.post(f"{draft}/vote", data=preview(client, draft) | GAP).location.removesuffix("/notice")
    client.post(f"{vote}/notice", data={})
    source = {f"sources-0-{name}": value for name, value in GAP.items()}
    last = read_clauses(_newest(Motion.text))[-1].code
    _amend(client, vote, last.lower(), code=last, text="Staff must heat room129x.", **source)
    page = client.get(f"{vote}/discussion").text
    assert ("room128x" in page, "heat" in page.partition('id="elsewhere"')[2]) == (False, True)
    assert "room128x" in client.get(f"{vote}/discussion?part=2").text


@pytest.mark.slow
def test_a_level_against_the_words_is_confirmed_and_a_withdrawn_text_is_edited_again(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": "# Odd Code\n\n1 MUST NOT\n> Members must forge."}).location
    answered = preview(client, draft) | GAP
    marks = re.search(r'name="insisted" value="(\w+)"', client.post(f"{draft}/vote", data=answered).text)[1]
    vote = client.post(f"{draft}/vote", data=answered | {"insisted": marks}).location.removesuffix("/notice")
    assert [each.level for each in read_clauses(_newest(Motion.text))] == ["MUST NOT"]
    assert client.post(f"{vote}/notice", data={}).status_code == 303
    assert client.post(f"{vote}/withdraw", data={"reason": "Too odd"}).status_code == 303
    assert "Odd Code" in text_in(client.get("/standards/"), "next")
    standard = client.get(draft).location
    assert "forge" in client.get(client.post(f"{standard}/drafts").location).text


def test_a_text_without_clauses_goes_to_the_vote_only_with_a_word_about_that(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": "# Values\n\nWe like our guests."}).location
    client.post(f"{draft}/sources", data=preview(client, draft) | {"binds": "nobody"})
    assert 'id="no-clauses"' in client.get(draft).text
    assert post_preview(client, draft, "vote").status_code == 422
    vote = post_preview(client, draft, "vote", {"without_clauses": "y"}).location.removesuffix("/notice")
    assert client.post(f"{vote}/notice", data={}).status_code == 303


def test_a_new_edition_shows_first_what_changes(demo_app):
    _staff, client = _office(demo_app)
    before = {each.code: each for held in in_force(today_here()) for each in held.clauses}
    draft = client.post("/standards/CARE/drafts").location
    assert post_seen(client, f"{draft}/clause?code=C-09", {"text": ""}).status_code == 303
    for code, words in (("C-07", "The cover is ten times that of C-09."), ("C-01", before["C-01"].words)):
        given = {"code": code, "level": "MUST", "text": words, "sources-0-relation": "restates"}
        assert (
            post_seen(client, f"{draft}/clause?code={code}", given | {"sources-0-instrument": "FLR"}).status_code == 303
        )
    assert read_clauses(_newest(Edition.text))[0].hash == before["C-01"].hash  # nobody answers the same words again
    vote = post_preview(client, draft, "vote").location.removesuffix("/notice")
    assert client.post(f"{vote}/notice", data={}).status_code == 303
    for address in (vote, f"{vote}/discussion", f"{vote}/versions"):
        page = client.get(address).text
        assert re.findall(r'data-change="([^"]*)"', page) == ["C-01", "C-07", "C-09"], address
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
    edition_without_decision(staff, get_by_code("CARE"), label="2.0", **paper)
    db.session.commit()
    found = check_editions()
    assert (found.faults, ["clause 3.a" in note for note in found.notes]) == ([], [True])
    for address in ("/standards/CARE", "/standards/CARE/3.a"):
        assert "3.a" in text_in(client.get(address), "turned")


@pytest.mark.slow
def test_a_standard_gets_other_reviewers_and_is_deleted_until_it_was_moved(demo_app):
    _staff, client = _office(demo_app)
    client.post("/standards/new", data={"text": ADVERTS})
    tourism = next(each.id for each in list_departments() if each.code == "tourism")
    assert post_seen(client, "/standards/AC/edit", {"title": "Adverts", "reviewers": [tourism]}).status_code == 303
    assert list_reviewer_ids(get_by_code("AC")) == [tourism]
    for code in ("AC", "CARE"):
        client.post(f"/standards/{code}/delete")
    assert {*db.session.scalars(db.select(Standard.code))} & {"AC", "CARE"} == {"CARE"}
    assert [fault for finding in checks.send() for fault in finding.faults] == []


STAYS = """# Guest Code

## 1. Hospitals

1.1 A hospital must send the letter.

## 2. Recovery hotels

A recovery hotel must:

a) keep a nurse;
b) offer a room.

## 3. All

Members should smile.
"""


def test_no_text_goes_to_the_vote_before_it_is_known_whom_it_binds(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": STAYS}).location
    assert "2. Recovery hotels" in text_in(client.get(draft), "questions")
    untouched = preview(client, draft) | GAP
    assert "1 paragraph needs you to confirm who it applies to" in refusal(client.post(f"{draft}/vote", data=untouched))
    answered = untouched | {"binds-3": "several", "binds-3-categories": ["REC", "TOU"], "title": "Stays"}
    for outdated in ({"shown": "0"}, {"shown": ""}, {"shown": None}):
        assert client.post(f"{draft}/vote", data=answered | outdated).status_code == 422
    for wrong in ({"title": get_by_code("CARE").title}, {"title": ""}, {"binds": "several"}, {"binds": "only:X"}):
        refused = client.post(f"{draft}/sources", data=answered | wrong)
        assert (refused.status_code, 'value="only:REC,TOU" selected' in refused.text) == (422, True), wrong

    vote = client.post(f"{draft}/vote", data=answered).location.removesuffix("/notice")
    assert [(each.code, each.level, each.binds) for each in read_clauses(_newest(Motion.text))] == [
        ("1.1", "BINDS", ("HOS",)),
        ("2", "BINDS", ("REC", "TOU")),
        ("3", "SHOULD", ()),
    ]
    assert "Stays" in _newest(Motion.title)
    for address in (vote, draft):
        shown = re.findall(r"Applies to:</b> ([^<]*)", client.get(address).text)
        assert shown == ["Hospitals", "Recovery places, Travel operators", "every member"]


def test_going_to_edit_a_paragraph_keeps_the_choices_and_a_proposed_label_can_be_refused(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": STAYS}).location
    fields = preview(client, draft)
    [label] = [name for name in fields if name.startswith("point-")]
    edit = _edit_button(client, draft, 2)
    editor = client.post(f"{draft}/kind", data=fields | {"binds": "only:CLI", label: "BINDS", "choice": edit}).location
    assert "send the letter" in client.get(editor).text
    clauses = read_clauses(_newest(Edition.text))
    assert [(each.level, each.binds) for each in clauses] == [("BINDS", ("HOS",)), ("BINDS", ("CLI",))]


def test_a_short_rule_that_was_taken_for_a_heading_is_made_a_clause(demo_app):
    _staff, client = _office(demo_app)
    rule = "Keine Provisionen annehmen"
    draft = client.post("/standards/new", data={"text": f"Kodex\n\nEr gilt.\n\n{rule}\n\nDas schadet."}).location
    edit = _edit_button(client, draft, 2)
    editor = client.post(f"{draft}/kind", data=preview(client, draft) | {"binds": "only:CLI", "choice": edit}).location
    post_seen(client, editor, {"kind": "clause", "text": rule})
    assert rule in text_in(client.get(draft), "questions")
    client.post(f"{draft}/sources", data=preview(client, draft) | {"binds-2": "only:CLI"})
    clause = read_clauses(_newest(Edition.text))[1]
    assert (clause.words, clause.binds) == (rule, ("CLI",))


HAND_OVER = "# Hand-over\n\n1 BINDS (REC)\n> Recovery places must have an agreement with a hospital."
HAND_OVER += "\nNeeds an agreement with: HOS"


def test_an_amendment_that_names_other_members_is_asked_about_its_categories(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": HAND_OVER}).location
    vote = post_preview(client, draft, "vote", GAP).location.removesuffix("/notice")
    client.post(f"{vote}/notice", data={})
    left = {f"sources-0-{name}": value for name, value in GAP.items()}
    left |= {"code": "1", "binds": "REC", "partner_categories": "HOS"}
    for words in (
        "Recovery places and clinics must have an agreement with a hospital.",
        "Recovery places must have an agreement with a clinic.",
    ):
        asked = _amend(client, vote, "1", text=words, **left)
        assert "mentions other types of member" in refusal(asked)
        assert re.search(r'name="categories_asked"[^>]*value="yes"', asked.text)
    assert _amend(client, vote, "1", text=words, categories_asked="yes", **left).status_code == 303


def test_a_revised_file_that_names_another_partner_is_pointed_out(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": HAND_OVER}).location
    assert 'id="without-partner"' not in client.get(draft).text
    revised = "# Hand-over\n\n1. Recovery places must have an agreement with a clinic."
    post_seen(client, draft, {"label": "1.0", "text": revised})
    assert "with a clinic" in text_in(client.get(draft), "without-partner")


def test_going_to_add_a_law_keeps_the_choices(demo_app):
    _staff, client = _office(demo_app)
    draft = client.post("/standards/new", data={"text": "# Keys\n\nKeys are kept."}).location
    fields = preview(client, draft) | {"binds": "only:CLI", "relation": "restates", "new_law": "y"}
    assert "/standards/laws" in client.post(f"{draft}/kind", data=fields).location
    assert read_clauses(_newest(Edition.text))[0].binds == ("CLI",)
