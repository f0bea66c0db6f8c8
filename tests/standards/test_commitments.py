"""Members answer the clauses that bind them, clause by clause."""

import re
from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.public.queries import list_standards
from govern.standards.models import Answer, Edition, Standard
from govern.standards.queries.commitments import list_parties
from govern.standards.queries.comparisons import list_compliance
from tests.support import edits
from tests.support.commitments import CARE, TODAY, adopt, client_of, say, state
from tests.support.pages import figures_in


def waiting(page):
    """Codes of the clauses that the page asks for, in its order."""
    asked = page.partition('id="next"')[2].partition("</section>")[0]
    return re.findall(r"<b>([A-Z]-\d+)</b>", asked)


def test_a_member_is_asked_for_what_binds_its_category_and_never_for_a_permission(world):
    pages = {name: client_of(world, name).get(f"/standards/commitments/{world[name]}") for name in ("lumen", "general")}
    assert waiting(pages["lumen"].text) == ["C-01", "C-05", "C-09", "A-01"]
    assert waiting(pages["general"].text) == ["C-01", "C-09"]


def test_one_press_answers_and_the_next_clause_follows(world):
    client, own = client_of(world, "lumen"), f"/standards/commitments/{world['lumen']}"
    [form] = [form for form in edits.forms_of(client.get(own)) if form.action.endswith("/C-05")]
    sent = dict(form.form_values())
    swapped = client.post(form.action, data=sent, headers={"HX-Request": "true"})
    assert waiting(swapped.text) == ["C-01", "C-09", "A-01"]
    assert re.findall(r"autofocus>\s*<b>([\w-]+)", swapped.text) == ["C-09"]
    without_scripts = client.post(form.action, data=sent).headers["Location"]
    assert without_scripts == f"{own}#clause-{world['care']}-C-09"
    assert f'id="{without_scripts.partition("#")[2]}"' in client.get(own).text
    assert waiting(client.get(own).text) == ["C-01", "C-09", "A-01"]


def test_an_exception_needs_a_day_to_come_and_a_reason_and_asks_again_after_it(world):
    client = client_of(world, "lumen")
    refused = say(client, world, "lumen", "C-05", "exception", reason="The new device comes in March.")
    assert refused.status_code == 422
    assert "Choose a date after today" in refused.text
    assert "The new device comes in March." in refused.text
    assert say(client, world, "lumen", "C-05", "exception").text.count("Give a reason.") == 1  # both faults at once
    last = TODAY + timedelta(days=30)
    assert "Give a reason" in say(client, world, "lumen", "C-05", "exception", until=last.isoformat()).text
    said = say(client, world, "lumen", "C-05", "exception", until=last.isoformat(), reason="The device comes later.")
    assert said.status_code == 303
    page = f"/standards/commitments/{world['lumen']}"
    for days, asked in ((30, False), (31, True)):
        with clock.frozen_at(clock.now() + timedelta(days=days)):
            assert ("C-05" in waiting(client.get(page).text)) is asked


def test_a_new_edition_asks_again_for_changed_words_only(world):
    client = client_of(world, "lumen")
    for code in ("C-01", "C-05", "C-09", "A-01"):
        assert say(client, world, "lumen", code).status_code == 303
    text = CARE.replace("every quarter", "every month").replace("## Care", "## What we promise")
    adopt(db.session.get_one(Standard, world["care"]), "1.1", text, TODAY)
    page = client.get(f"/standards/commitments/{world['lumen']}").text
    assert waiting(page) == ["C-05"]
    assert figures_in(page, "changed") == ["1", "4", "3"], "changed, in all, still valid"


def test_all_clauses_that_the_page_showed_are_kept_by_one_press(world):
    client, own = client_of(world, "lumen"), f"/standards/commitments/{world['lumen']}"
    stale = re.search(r'name="shown" value="(\w+)"', client.get(own).text)[1]
    say(client, world, "lumen", "C-01", "dissent", reason="Our entrance is a listed building.")
    page = client.post(own, data={"shown": stale}, follow_redirects=True).text
    assert waiting(page) == ["C-05", "C-09", "A-01"]
    client.post(own, data={"shown": re.search(r'name="shown" value="(\w+)"', page)[1]})
    found = [state(world, "lumen", code) for code in ("C-01", "C-05", "C-09", "A-01")]
    assert found == ["dissent", "unproven", "kept", "no_partner"]


def test_words_that_changed_while_somebody_read_them_are_not_answered(world):
    client, address = client_of(world, "lumen"), f"/standards/commitments/{world['lumen']}/{world['care']}/C-05"
    answer = edits.post_seen(client, address, {"words": "of yesterday", "choice": "kept"})
    assert answer.status_code == 422
    assert "The text of C-05 has changed." in answer.text
    assert db.session.query(Answer).count() == 0


def test_answers_are_only_added_to(world):
    client = client_of(world, "lumen")
    say(client, world, "lumen", "C-01")
    say(client, world, "lumen", "C-01", "dissent", reason="Our entrance is a listed building.")
    page = client.get(f"/standards/commitments/{world['lumen']}/{world['care']}/C-01").text
    assert page.index("We do not agree", page.index("Answer history")) < page.rindex("We comply")
    assert db.session.query(Answer).count() == 2


def test_other_members_read_nothing_and_the_auditor_answers_nothing(world):
    say(client_of(world, "lumen"), world, "lumen", "C-01", "dissent", reason="Our entrance is a listed building.")
    address = f"/standards/commitments/{world['lumen']}"
    assert client_of(world, "sorriso").get(address).status_code == 403
    auditor = world["app"].test_client().as_user(world["auditor"], "office")
    assert "Disagrees" in auditor.get(address).text
    assert "listed building" in auditor.get(f"{address}/{world['care']}/C-01").text
    assert auditor.post(f"{address}/{world['care']}/C-01", data={"choice": "kept"}).status_code == 403


def test_one_press_does_not_replace_an_answer_that_was_given_meanwhile(world):
    client = client_of(world, "lumen")
    listed = client.get(f"/standards/commitments/{world['lumen']}")
    [form] = [form for form in edits.forms_of(listed) if form.action.endswith("/C-05")]
    assert say(client, world, "lumen", "C-05", "dissent", reason="Too costly").status_code == 303
    assert edits.meanwhile(edits.save(client, form))[1:] == ["Too costly"]


def test_an_answer_is_not_replaced_by_somebody_who_never_saw_it(world):
    client, address = client_of(world, "lumen"), f"/standards/commitments/{world['lumen']}/{world['care']}/C-05"
    first, second = edits.opened(client, address), edits.opened(client, address)
    assert edits.save(client, first, choice="dissent", reason="Too costly").status_code == 303
    refused = edits.save(client, second, choice="kept")
    assert (refused.status_code, edits.meanwhile(refused)[1:]) == (422, ["Too costly"])
    assert edits.save(client, edits.guarded(refused)).status_code == 303


@pytest.mark.parametrize("keeps_answers", [True, False])
def test_another_stop_asks_nobody_again_except_in_editions_that_did_so_before(world, keeps_answers):
    client = client_of(world, "lumen")
    care = db.session.get_one(Standard, world["care"])
    text = "K-1 MUST Keys are kept.\n\nK-2 MUST Wait 1.5 days."
    adopt(care, "1.1", text, TODAY)
    for code in ("K-1", "K-2"):
        assert say(client, world, "lumen", code).status_code == 303
    care = db.session.get_one(Standard, world["care"])
    adopt(care, "1.2", text.replace("kept.", "kept;").replace("1.5", "15"), TODAY)
    if not keeps_answers:
        db.session.scalars(db.select(Edition).filter_by(label="1.2")).one().keeps_answers = False
        db.session.commit()
    asked = waiting(client.get(f"/standards/commitments/{world['lumen']}").text)
    assert ("K-1" in asked, "K-2" in asked) == (not keeps_answers, True)


def test_a_clause_without_a_level_is_answered_by_its_categories_and_published_with_a_known_level(world):
    adopt(db.session.get_one(Standard, world["care"]), "1.1", "K-1 BINDS (CLI)\n> Staff must not lie.", TODAY)
    for name, is_bound in (("lumen", True), ("general", False)):
        page = client_of(world, name).get(f"/standards/commitments/{world[name]}").text
        assert ("K-1" in waiting(page)) is is_bound
    published = [clause for row in list_standards(TODAY) for clause in row.facts["clauses"]]
    assert {"code": "K-1", "level": "MUST NOT", "text": "Staff must not lie.", "categories": ["CLI"]} in published
    counted = {each.adopted.standard.code: each.bound for each in list_compliance(TODAY, list_parties(TODAY))}
    assert (world["lumen"] in counted["CARE"], world["general"] in counted["CARE"]) == (True, False)
