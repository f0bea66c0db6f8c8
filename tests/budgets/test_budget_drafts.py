"""Drafting a budget: typed, pasted or from last year; refused with its figures where it breaks a limit."""

import io
import re

import pytest
from openpyxl import Workbook

from govern.budgets.actions import add_limit, save_draft
from govern.budgets.queries import find_draft
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.reviews.queries import reviews_of
from govern.services.cluster.models import Cluster, Department
from govern.voting.discussion.actions.amendments import accept_amendment, propose_amendment
from govern.voting.discussion.queries import get_forum
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.lifecycle import announce_vote, prepare_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.queries.motions import list_versions_of
from govern.voting.votes.queries.votes import subjects_of
from tests import factories
from tests.support import votes as story
from tests.support.budgets import adopt, line

pytestmark = pytest.mark.usefixtures("app", "at_d")
REST = {"L1": (38000, 0, 0), "L3": (12000, 12000, 0), "L4": (5000, 5000, 0), "L5": (8000, 0, 14000)} | {
    "L6": (6000, 8000, 10000),
    "L7": (4000, 0, 4000),
    "L8": (2000, 0, 0),
}
FIRST, SECOND = {"L2": (15000, 45000, 0)}, {"L2": (18000, 18000, 0)}
PROMOTION = {"L2", "L3", "L4"}


@pytest.fixture
def house(app, at_d):
    made = story.found(members={"M01"}, weights=False)
    made.tourism, made.health = factories.department().id, factories.department("health", "Department of Health").id
    made.rule = story.adopt(made, story.simple())
    agreed = {"cost": "", "on_total": False, "ceiling_minor": None, "document": "Agreement 7", "from_year": 2026}
    for department, share, more in (
        (made.tourism, "50", {"cost": "promotion"}),
        (made.health, "70", {}),
        (None, "80", {}),
        (None, "50", {"on_total": True}),
    ):
        add_limit(made.staff, department_id=department, share=share, **agreed | more)
    db.session.commit()
    made.client = app.test_client().as_user(made.staff_user.id, "staff")
    return made


def typed(house, lines, **more):
    """The form as a browser sends it."""
    columns = {"code": list(lines), "title": [f"Line {code}" for code in lines]}
    columns |= {"cost": ["promotion" if code in PROMOTION else "" for code in lines]}
    for at, name in enumerate(("own", f"share-{house.tourism}", f"share-{house.health}")):
        columns[name] = [str(amounts[at] or "") for amounts in lines.values()]
    return {"text": "We adopt it.", "mover": "Board", "profile": ""} | columns | more


def seen(page):
    return " ".join(re.sub(r"<[^>]+>", " ", page.text).split())


def test_a_draft_that_breaks_a_limit_is_kept_and_refused_with_its_figures_until_it_is_corrected(house):
    client, rule = house.client, house.rule.code
    sent = client.post("/budgets/2027/draft", data=typed(house, FIRST | REST, profile=rule))
    assert (sent.status_code, sent.location) == (303, "/budgets/2027/draft?rule=rule")
    said = seen(client.get("/budgets/2027/draft"))
    assert "Department of Tourism: 75 % of line L2 (EUR 45,000.00 of EUR 60,000.00). At most 50 %" in said
    assert "Public money: 52.13 % of all lines (EUR 98,000.00 of EUR 188,000.00). At most 50 %" in said
    assert 'value="45,000.00"' in client.get("/budgets/2027/draft").text

    sent = client.post("/budgets/2027/draft", data=typed(house, SECOND | REST, profile=rule))
    assert sent.location.startswith("/votes/")
    assert (
        "All lines: EUR 164,000.00. 43.29 % public money: Department of Tourism 26.22 %, Department of Health 17.07 %;"
        " at most 50 % is allowed (Agreement 7)." in seen(client.get(sent.location))
    )
    first, second = list_versions_of(find_draft(2027))
    assert "own share EUR 15,000.00; tourism EUR 45,000.00; kind of cost promotion" in first.text
    assert "refused. Department of Tourism: 75 % of line L2" in second.reason


def test_a_budget_of_one_line_is_held_to_the_limit_on_all_lines(house):
    one = {"L5": (8000, 0, 14000)}
    house.client.post("/budgets/2027/draft", data=typed(house, one, profile=house.rule.code))
    assert "Public money: 63.64 % of all lines" in seen(house.client.get("/budgets/2027/draft"))


def test_what_somebody_else_saved_meanwhile_is_not_replaced_unseen(house):
    def shown():
        return re.search(r'name="seen"[^>]*value="(\w*)"', house.client.get("/budgets/2027/draft").text)[1]

    empty = shown()
    assert house.client.post("/budgets/2027/draft", data=typed(house, REST, seen=empty)).status_code == 303
    refused = house.client.post("/budgets/2027/draft", data=typed(house, SECOND, seen=empty))
    assert refused.status_code == 422
    assert "Someone else changed this text" in refused.text
    assert 'value="L2"' in refused.text
    assert len(subjects_of(find_draft(2027).id)) == len(REST)
    assert house.client.post("/budgets/2027/draft", data=typed(house, SECOND, seen=shown())).status_code == 303


def test_a_draft_that_is_put_to_the_vote_twice_keeps_what_was_typed(house):
    form = typed(house, SECOND, profile=house.rule.code)
    assert "/votes/" in house.client.post("/budgets/2027/draft", data=form).location
    refused = house.client.post("/budgets/2027/draft", data=form | {"text": "We adopt it at once."})
    assert refused.status_code == 422
    assert "There is already a vote on this motion" in refused.text
    assert "We adopt it at once." in refused.text


def test_a_new_draft_begins_with_the_lines_of_last_year(house):
    adopt(house, "Budget 2026", line("L1", 900), line("L6", 700, {house.tourism: 300}))
    db.session.commit()
    page = house.client.get("/budgets/2027/draft").text
    assert [value in page for value in ('value="Line L6"', 'value="700.00"', 'value="300.00"')] == [True] * 3
    assert find_draft(2027) is None


def test_a_budget_that_was_not_adopted_is_drafted_again_from_its_own_lines(house):
    adopt(house, "Budget 2026", line("L1", 900))
    draft = save_draft(
        house.staff, 2027, None, text="We adopt it.", mover="", subjects=[line("L1", 1000), line("L9", 5)]
    )
    vote = prepare_vote(house.staff, draft, house.rule)
    story.open_now(house, vote)
    story.cast_all(house, vote, story.NO)
    with story.after_closing(vote):
        declare(house.staff, vote)
    db.session.commit()
    assert find_draft(2027) is None
    page = house.client.get("/budgets/2027/draft").text
    assert [value in page for value in ('value="1,000.00"', 'value="Line L9"', "We adopt it.")] == [True] * 3
    seen = re.search(r'name="seen"[^>]*value="(\w*)"', page)[1]
    assert house.client.post("/budgets/2027/draft", data=typed(house, REST, seen=seen)).status_code == 303
    assert find_draft(2027) is not None


def test_a_cluster_without_departments_reads_the_sum_and_nothing_of_public_money(app, at_d):
    house = story.found(members={"M01"}, weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple()), subjects=[line("L1", 900), line("L2", 100)])
    db.session.commit()
    client = app.test_client().as_user(house.staff_user.id, "staff")
    assert "All lines: EUR 1,000.00." in seen(client.get(f"/votes/{vote.id}"))
    assert "Limits of departments" not in client.get("/budgets/").text


def test_a_draft_for_later_does_not_take_the_place_of_the_next_budget(house):
    adopt(house, "Budget 2027", line("L1", 900))
    house.client.post("/budgets/2028/draft", data=typed(house, SECOND))
    assert "<h1><bdi>Budget 2027</bdi></h1>" in house.client.get("/budgets/").text


def test_what_cannot_be_read_is_named_and_nothing_typed_is_lost(house):
    lines = {"L1": ("18.000", 0, 0), "L2": ("1 250,50", 0, 0), "L3": ("many", 0, 0), "": (5, 0, 0)}
    page = house.client.post("/budgets/2027/draft", data=typed(house, lines))
    said = seen(page)
    assert page.status_code == 422
    assert "Row 3: Own share: many is not an amount in EUR." in said
    assert "Row 4: Give a code and a title." in said
    assert 'value="1 250,50"' in page.text
    assert find_draft(2027) is None


GERMAN = "Code\tBezeichnung\tKostenart\tEigenanteil\tDepartment of Tourism\tSumme\r\n"
GERMAN += "L2\tKampagne\tshows\t18.000,00\t18.000\t36.000\r\n"
GERMAN += "Summe\t\t\t18.000,00\t18.000\t36.000\r\n"


def test_an_amount_typed_beside_those_of_the_page_may_have_other_signs(house):
    typed_in = typed(house, {"L1": ("1.000,50", 0, 0), "L2": ("2,000.00", 0, 0), "L3": ("30,5", 0, 0)})
    assert house.client.post("/budgets/2027/draft", data=typed_in).status_code == 303
    assert [each.own_minor for each in subjects_of(find_draft(2027).id)] == [1_000_50, 2_000_00, 30_50]


def test_cells_copied_from_a_spreadsheet_become_lines_without_its_sums(house):
    assert house.client.post("/budgets/2027/draft", data=typed(house, {}, cells=GERMAN)).status_code == 303
    (found,) = subjects_of(find_draft(2027).id)
    assert (found.code, found.title, found.cost) == ("L2", "Kampagne", "shows")
    assert (found.own_minor, found.shares) == (18_000_00, {house.tourism: 18_000_00})


def test_a_portuguese_cluster_drafts_its_budget_with_the_headings_that_its_page_names(house):
    db.session.get_one(Cluster, 1).locale = "pt_PT"
    db.session.commit()
    page = house.client.get("/budgets/2027/draft").text
    assert "Parte própria" in page
    cells = "Código\tTítulo\tTipo de despesa\tParte própria\r\nL2\tCampanha\tpromoção\t18.000,00\r\n"
    assert house.client.post("/budgets/2027/draft", data=typed(house, {}, cells=cells)).status_code == 303
    draft = find_draft(2027)
    assert (draft.title, subjects_of(draft.id)[0].own_minor) == ("Orçamento 2027", 18_000_00)


def test_the_vote_names_the_limit_of_the_year_that_its_lines_belong_to(house):
    """The motion is written in 2026; what opens the vote is the agreement of 2027."""
    agreed = {"cost": "", "on_total": True, "ceiling_minor": None, "document": "Agreement 8", "from_year": 2027}
    add_limit(house.staff, department_id=None, share="40", **agreed)
    lines = [line("L1", 90, {house.tourism: 10}), line("L2", 9)]
    given = {"title": "Changes of 2027", "text": "We change it.", "mover": "Board", "subjects": lines}
    vote = prepare_vote(house.staff, draft_motion(house.staff, **given), house.rule)
    db.session.commit()
    assert "at most 40 % is allowed (Agreement 8)" in seen(house.client.get(f"/votes/{vote.id}"))


def test_a_spreadsheet_is_read_and_a_column_nobody_knows_is_named(house):
    def book(name, *more):
        made, out = Workbook(), io.BytesIO()
        made.active.append(["Code", "Title", "Own share", name, *more])
        made.active.append(["L2", "Campaign", 18000.5, 100, *("new" for _each in more)])
        made.save(out)
        return io.BytesIO(out.getvalue()), "budget.xlsx"

    page = house.client.post("/budgets/2027/draft", data=typed(house, {}, file=book("City of Aurel", "Remark")))
    assert page.status_code == 422
    assert "Rename or delete these columns: City of Aurel, Remark." in seen(page)
    page = house.client.post("/budgets/2027/draft", data=typed(house, {}, file=book("Amount")))
    assert "These columns mean the same: Own share, Amount. Keep one of them." in seen(page)
    house.client.post("/budgets/2027/draft", data=typed(house, {}, file=book("tourism")))
    (found,) = subjects_of(find_draft(2027).id)
    assert (found.own_minor, found.shares) == (18_000_50, {house.tourism: 100_00})


def test_sums_follow_what_is_typed_and_nothing_is_kept(house):
    page = house.client.post(
        "/budgets/2027/draft/sums", data=typed(house, FIRST), headers={"HX-Request": "true", "HX-Target": "sums"}
    )
    assert '<output id="sum-1" hx-swap-oob="true">60,000.00</output>' in page.text
    assert "60,000.00. 75 % of it is public money." in seen(page)
    assert "75 % of line L2" in page.text
    assert find_draft(2027) is None


def test_an_amendment_that_breaks_a_limit_is_refused_and_two_that_do_together_stop_the_vote(house):
    """Each leaves the public share at one half or less, both together do not."""
    subjects = [line("L1", 100, {house.tourism: 90}), line("L2", 100, {house.tourism: 90})]
    given = {"text": "We adopt it.", "mover": "Board", "subjects": subjects}
    vote = prepare_vote(house.staff, draft_motion(house.staff, title="Budget 2027", **given), house.rule)
    announce_vote(house.staff, vote)

    def amend(code, tourism):
        forum = get_forum(vote.id)
        words = f"- Budget line {code}, Line {code}: own share EUR 100.00; tourism EUR {tourism}.00"
        place = {"L1": "/p2", "L2": "/p3"}[code]
        return propose_amendment(house.staff, forum, clause_key=place, new_text=words, reason="More visitors")

    with pytest.raises(RuleBrokenError, match=r"Public money: 52\.38 % of all lines"):
        amend("L1", 130)
    for amendment in (amend("L1", 105), amend("L2", 105)):
        accept_amendment(house.staff, get_forum(vote.id), amendment)
    with pytest.raises(RuleBrokenError, match=r"Public money: 51\.22 % of all lines"):
        story.open_now(house, vote)
    amend("L2", 90)


def test_the_department_reads_which_part_it_pays_and_what_its_agreement_allows(app, house):
    lines = [line("L2", 18000, {house.tourism: 18000}, cost="promotion"), line("L5", 18000, {house.health: 10000})]
    decision = adopt(house, "Budget 2027", *lines)
    review = next(each.id for each in reviews_of(decision.id) if each.subject_code == "L2")
    liaison = factories.liaison(db.session.get_one(Department, house.tourism)).id
    at = decision.declared_at
    db.session.commit()
    with clock.frozen_at(at):
        said = seen(app.test_client().as_user(liaison, f"liaison:{house.tourism}").get(f"/reviews/{review}"))
    assert "Department of Tourism: 50 % of line L2 (" in said
    assert "Public money: 43.75 % of all lines (" in said
    assert "Department of Health:" not in said
