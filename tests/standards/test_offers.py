"""After a clause must be answered again, one press offers the earlier evidence. Ending it ends all of it."""

from datetime import timedelta

import lxml.html
import pytest

from govern.extensions import db
from govern.services.attachments.queries import papers_of
from govern.standards.models import Evidence, Gap, Standard
from tests.support.commitments import CARE, TODAY, add, adopt, client_of, file, line_of, mails, say, staff_of, state
from tests.support.pages import leads_to, text_in

pytestmark = pytest.mark.ci

SECOND = CARE.replace("after surgery", "after any surgery").replace("every quarter", "every month")
FIRST_PAGE = "/standards/evidence/1"
SECOND_PAGE = "/standards/evidence/2"


def revise(world, text=SECOND, label="2.0"):
    adopt(db.session.get_one(Standard, world["care"]), label, text, TODAY)
    db.session.commit()


def judge(world, page, verdict="accepted"):
    assert staff_of(world).post(f"{page}/verdict", data={"verdict": verdict, "note": "Seen"}).status_code == 303


def offer(world, page=None, name="lumen"):
    client = client_of(world, name)
    shown = client.get(page or f"/standards/commitments/{world[name]}")
    [form] = [form for form in lxml.html.fromstring(shown.text).forms if "evidence" in form.fields]
    for _double_press in range(2):
        assert client.post(form.action, data=dict(form.fields)).status_code == 303


def states(world, days=0):
    return [state(world, "lumen", code, days) for code in ("A-01", "C-09")]


@pytest.fixture
def agreed(world):
    """Lumen's agreement with Sorriso is accepted for A-01, which will change, and for C-09, which will not."""
    lumen = client_of(world, "lumen")
    for code in ("A-01", "C-09"):
        say(lumen, world, "lumen", code)
    clauses = [f"{world['care']}-{code}" for code in ("A-01", "C-09")]
    add(lumen, world, "lumen", "", source=f"member-{world['sorriso']}", clauses=clauses, covers_to="2027-06-30")
    client_of(world, "sorriso").post(f"{FIRST_PAGE}/confirmation")
    judge(world, FIRST_PAGE)
    return world


@pytest.mark.parametrize("page", [None, FIRST_PAGE, "/standards/commitments/1/1/A-01"])
def test_one_press_answers_and_has_the_agreement_checked_for_the_changed_clause_alone(agreed, page):
    revise(agreed)
    assert "A-01" in text_in(client_of(agreed, "lumen").get(FIRST_PAGE), "changed")
    offer(agreed, page)
    assert states(agreed) == ["submitted", "shown"]
    assert db.session.scalars(db.select(Evidence.original_id).order_by(Evidence.id)).all() == [None, 1]
    assert leads_to(client_of(agreed, "lumen").get(FIRST_PAGE), SECOND_PAGE, "others")
    judge(agreed, SECOND_PAGE, "returned")
    assert (states(agreed), line_of(agreed, "lumen", "A-01").offers) == (["no_partner", "shown"], [])
    judge(agreed, SECOND_PAGE)
    assert states(agreed) == ["shown", "shown"]
    assert not db.session.scalars(db.select(Gap)).all()


def test_files_come_along_also_after_a_plain_answer(world):
    lumen = client_of(world, "lumen")
    add(lumen, world, "lumen", "C-05", files=file())
    revise(world)
    assert line_of(world, "lumen", "C-05").offers[0].outdated
    say(lumen, world, "lumen", "C-05")
    offer(world)
    assert state(world, "lumen", "C-05") == "submitted"
    assert papers_of("evidence", 2)[0].sha256 == papers_of("evidence", 1)[0].sha256


def test_the_other_side_offers_it_without_answering_for_the_first(agreed):
    revise(agreed)
    offer(agreed, name="sorriso")
    assert [state(agreed, name, "A-01") for name in ("sorriso", "lumen")] == ["submitted", "open"]


def test_nobody_offers_the_evidence_of_others(agreed):
    revise(agreed, SECOND.replace("30 days", "20 days"))
    fields = {"evidence": "1", "words": line_of(agreed, "general", "C-09").question.key}
    client_of(agreed, "general").post(f"/standards/commitments/{agreed['general']}/evidence/again", data=fields)
    assert db.session.get(Evidence, 2) is None


@pytest.mark.parametrize("why", ["ended", "expired", "returned", "unfit"])
def test_what_could_not_count_is_not_offered(agreed, why):
    revise(agreed, SECOND + ("Needs an agreement with: HOS" if why == "unfit" else ""))
    if why == "ended":
        client_of(agreed, "sorriso").post(f"{FIRST_PAGE}/end")
    if why == "returned":
        judge(agreed, FIRST_PAGE, "returned")
    assert line_of(agreed, "lumen", "A-01", days=300 if why == "expired" else 0).offers == []


@pytest.mark.parametrize(("verdict", "offered"), [(None, [1]), ("accepted", [2]), ("returned", [])])
def test_a_third_edition_goes_by_the_last_offer(agreed, verdict, offered):
    revise(agreed)
    if verdict:
        offer(agreed)
        judge(agreed, SECOND_PAGE, verdict)
    revise(agreed, SECOND.replace("any surgery", "any major surgery"), "3.0")
    assert [proof.id for proof in line_of(agreed, "lumen", "A-01").offers] == offered


@pytest.mark.parametrize("page", [FIRST_PAGE, SECOND_PAGE])
def test_ending_holds_for_all_clauses_and_only_its_own_side_undoes_it(agreed, page):
    revise(agreed)
    offer(agreed)
    sorriso = client_of(agreed, "sorriso")
    for _round in range(2):
        sorriso.post(f"{page}/end")
        client_of(agreed, "lumen").post(f"{page}/end/undo")
        assert states(agreed) == ["no_partner", "kept"]
        sorriso.post(f"{page}/end/undo")
        assert states(agreed) == ["submitted", "shown"]
    assert mails(agreed["people"]["lumen"]).count("Agreement ended: Log") == 2


def test_a_last_day_outlasts_a_new_offer_and_the_undoing_of_the_other_side(agreed):
    lumen, sorriso = client_of(agreed, "lumen"), client_of(agreed, "sorriso")
    for wrong in ("2026-11-19", "2027-07-01", "soon"):
        assert sorriso.post(f"{FIRST_PAGE}/end", data={"last_day": wrong}).status_code == 422
    sorriso.post(f"{FIRST_PAGE}/end", data={"last_day": "2026-11-30"})
    assert db.session.scalar(db.select(Gap.since)) == TODAY + timedelta(days=11)
    revise(agreed)
    offer(agreed)
    lumen.post(f"{SECOND_PAGE}/end")
    lumen.post(f"{SECOND_PAGE}/end/undo")
    assert states(agreed, days=10) == ["submitted", "shown"]
    assert states(agreed, days=11) == ["no_partner", "kept"]
