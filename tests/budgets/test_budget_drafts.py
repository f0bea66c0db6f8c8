"""Drafting a budget: typed, pasted or from last year; refused with its figures where it breaks a limit."""

import html
import io
import re
from dataclasses import replace
from html import unescape
from types import SimpleNamespace

import lxml.html
import pytest
from werkzeug.datastructures import MultiDict

from govern.budgets.actions.drafts import save_draft
from govern.budgets.actions.limits import add_limit
from govern.budgets.queries.motions import find_draft
from govern.budgets.rules.groups import join_title
from govern.budgets.rules.sheet_files import Setting, find_rows
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.queries.people import list_targets
from govern.reviews.actions.clocks import start_reviews
from govern.reviews.queries.reviews import reviews_of
from govern.services.cluster.models import Cluster, Department
from govern.services.cluster.queries import list_departments, list_payers
from govern.voting.discussion.actions.amendments import accept_amendment, propose_amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.ballot_mails import _first_words
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.queries.motions import get_motion, list_versions_of
from govern.voting.votes.queries.subjects import subjects_of
from tests.support import factories
from tests.support import votes as story
from tests.support.budgets import adopt, form_of, line, lowering, sent_back
from tests.support.edits import post_seen
from tests.support.pages import figures, figures_in, has, text_in
from tests.support.reviews import decide

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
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
    columns |= {"cost": ["promotion" if code in PROMOTION else "development" for code in lines]}
    for at, name in enumerate(("own", f"share-{house.tourism}", f"share-{house.health}")):
        columns[name] = [str(amounts[at] or "") for amounts in lines.values()]
    propose = {"propose": "1"} if "profile" in more else {}
    return {"text": "We adopt it.", "mover": "Board", "profile": ""} | columns | propose | more


def take(house, year=2027, **sheet):
    """Read a sheet, and save its lines."""
    preview = sent_back(house.client, house.client.get(f"/budgets/{year}/draft"), **sheet)
    assert (preview.status_code, find_draft(year)) == (200, None)
    assert sent_back(house.client, preview).status_code == 303
    return preview


def seen(page):
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", page.text)).split())


def test_a_draft_that_breaks_a_limit_is_kept_and_refused_with_its_figures_until_it_is_corrected(house):
    client, rule = house.client, house.rule.code
    sent = post_seen(client, "/budgets/2027/draft", typed(house, FIRST | REST, profile=rule))
    assert (sent.status_code, sent.location) == (303, "/budgets/2027/draft")
    said = seen(client.get("/budgets/2027/draft"))
    assert "Department of Tourism: 75 % of line L2 (EUR 45,000.00 out of EUR 60,000.00)" in said
    assert "Public money: 52.13 % of all lines (EUR 98,000.00 out of EUR 188,000.00)" in said
    assert said.count("The maximum under Agreement 7 is 50 %") >= 2
    assert 'value="45,000.00"' in client.get("/budgets/2027/draft").text

    asked = post_seen(client, "/budgets/2027/draft", typed(house, SECOND | REST, profile=rule))
    sent = sent_back(client, asked, propose="1", **lowering(asked))
    assert sent.location.startswith("/votes/1/opening?closes_on=")
    page = client.get("/votes/1")
    assert "164,000.00 93,000.00 56.71 28,000.00 17.07 43,000.00 26.22 43.29 7 50" in " ".join(
        figures_in(page, "proposal")
    )
    assert re.search(r"Health : EUR 28,000.00 .* Tourism : EUR 43,000.00", seen(page))
    assert (page.text.count("Line L2"), "Budget line L2," in page.text) == (1, False)
    first, second = list_versions_of(find_draft(2027))
    assert "own share EUR 15,000.00; tourism EUR 45,000.00; kind of cost promotion" in first.text
    assert "rejected. Share paid by Department of Tourism: 75 % of line L2" in second.reason


def test_a_budget_of_one_line_is_held_to_the_limit_on_all_lines(house):
    one = {"L5": (8000, 0, 14000)}
    post_seen(house.client, "/budgets/2027/draft", typed(house, one, profile=house.rule.code))
    assert "Public money: 63.64 % of all lines" in seen(house.client.get("/budgets/2027/draft"))


def test_what_somebody_else_saved_meanwhile_is_not_replaced_unseen(house):
    def shown():
        return re.search(r'name="seen"[^>]*value="(\w*)"', house.client.get("/budgets/2027/draft").text)[1]

    empty = shown()
    assert house.client.post("/budgets/2027/draft", data=typed(house, REST, seen=empty)).status_code == 303
    refused = house.client.post("/budgets/2027/draft", data=typed(house, SECOND, seen=empty))
    assert refused.status_code == 422
    assert has(refused, "meanwhile")
    assert 'value="L2"' in refused.text
    assert len(subjects_of(find_draft(2027).id)) == len(REST)
    assert (
        house.client.post(
            "/budgets/2027/draft", data=typed(house, SECOND, seen=shown(), **lowering(refused))
        ).status_code
        == 303
    )


def test_the_lines_of_a_prepared_vote_have_one_editor(house):
    vote = story.prepare(house, house.rule, title="A fair in 2027", subjects=[line("L1", 900)])
    key, address = vote.motion_id, f"/budgets/2027/draft?motion={vote.motion_id}"
    db.session.commit()
    general = house.client.get("/votes/1/edit").text
    assert (f'href="{address}"' in general, "subjects-0-code" in general) == (True, False)
    assert sent_back(house.client, house.client.get(address), title="Fair", own="7", code="L1").location == "/votes/1"
    assert [(each.code, each.own_minor) for each in subjects_of(key)] == [("L1", 7_00)]
    assert house.client.get(address.replace("2027", "2028")).status_code == 404


def test_a_rule_chosen_on_the_page_does_not_put_a_saved_draft_to_the_vote(house):
    rule = house.rule.code
    page = house.client.get("/budgets/2027/draft")
    saved = sent_back(house.client, page, code="L1", title="Fair", own="7", profile=rule)
    assert saved.location == "/budgets/2027/draft"
    assert house.client.get("/votes/1").status_code == 404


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


def test_a_cluster_without_departments_reads_the_sum_and_is_offered_the_coming_year(app, at_d):
    house = story.found(members={"M01"}, weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple()), subjects=[line("L1", 900), line("L2", 100)])
    db.session.commit()
    client = app.test_client().as_user(house.staff_user.id, "staff")
    assert "Total: EUR 1,000.00" in seen(client.get(f"/votes/{vote.id}"))
    assert re.findall(r'href="/budgets/(\d+)/draft"', client.get("/budgets/").text) == ["2027", "2026"]


def test_a_draft_for_later_does_not_take_the_place_of_the_next_budget(house):
    adopt(house, "Budget 2027", line("L1", 900))
    post_seen(house.client, "/budgets/2028/draft", typed(house, SECOND))
    assert "<h1><bdi>Budget 2027</bdi></h1>" in house.client.get("/budgets/").text


def test_what_cannot_be_read_is_named_and_nothing_typed_is_lost(house):
    lines = {"L1": ("18.000", 0, 0), "L2": ("1 250,50", 0, 0), "L3": ("many", 0, 0), "L4": (0, 0, 0)}
    page = post_seen(house.client, "/budgets/2027/draft", typed(house, lines))
    said = seen(page)
    assert page.status_code == 422
    assert "Row 3: Cluster's contribution: many is not an amount in EUR." in said
    assert "Row 4: Enter how much each funder pays." in said
    assert 'value="1 250,50"' in page.text
    assert find_draft(2027) is None


GERMAN = "Code\tBezeichnung\tKostenart\tEigenanteil\tDepartment of Tourism\tSumme\r\n"
GERMAN += "L2\tKampagne\tshows\t18.000,00\t18.000\t36.000\r\n"
GERMAN += "Summe\t\t\t18.000,00\t18.000\t36.000\r\n"


def test_an_amount_typed_beside_those_of_the_page_may_have_other_signs(house):
    typed_in = typed(house, {"L1": ("1.000,50", 0, 0), "L2": ("2,000.00", 0, 0), "L3": ("30,5", 0, 0)})
    assert post_seen(house.client, "/budgets/2027/draft", typed_in).status_code == 303
    assert [each.own_minor for each in subjects_of(find_draft(2027).id)] == [1_000_50, 2_000_00, 30_50]


def test_cells_copied_from_a_spreadsheet_become_lines_without_its_sums(house):
    page = take(house, cells=GERMAN)
    assert figures_in(page, "sheet-totals")[1:] == ["36,000.00"] * 2, "its total, and the sum of its lines"
    assert "Kostenart" in text_in(page, "left-out"), "it has no kind of cost of the list"
    (found,) = subjects_of(find_draft(2027).id)
    assert (found.code, found.title, found.cost) == ("L2", "Kampagne", "")
    assert (found.own_minor, found.shares) == (18_000_00, {house.tourism: 18_000_00})


def test_a_portuguese_cluster_drafts_its_budget_with_the_headings_that_its_page_names(house):
    db.session.get_one(Cluster, 1).locale = "pt_PT"
    db.session.commit()
    page = house.client.get("/budgets/2027/draft").text
    assert "Comparticipação própria" in page
    cells = "Código\tTítulo\tTipo de despesa\tParte própria\r\n"
    cells += "L2\tCampanha\tpromoção\t18.000,00\r\n\tTotal\t\t18.000,00\r\n"
    take(house, cells=cells)
    draft = find_draft(2027)
    assert (draft.title, subjects_of(draft.id)[0].own_minor) == ("Orçamento 2027", 18_000_00)
    assert subjects_of(draft.id)[0].cost == "promotion"
    assert 'value="18\N{NO-BREAK SPACE}000,00"' in house.client.get("/budgets/2027/draft").text


@pytest.mark.parametrize(("language", "total"), [("es", "18.500,50"), ("es_MX", "18,500.50"), ("tr", "18.500,50")])
def test_a_saved_draft_adds_up_in_the_readers_language(house, language, total):
    db.session.get_one(Cluster, 1).locale = language
    db.session.commit()
    take(house, cells="Code\tTitle\tOwn share\r\nL1\tCampaign\t18000\r\nL2\tRent\t500.50\r\n\tTotal\t18500.50\r\n")
    assert total in text_in(house.client.get("/budgets/2027/draft"), "sums")


def test_the_vote_names_the_limit_of_the_year_that_its_lines_belong_to(house):
    """The motion is written in 2026; what opens the vote is the agreement of 2027."""
    agreed = {"cost": "", "on_total": True, "ceiling_minor": None, "document": "Agreement 8", "from_year": 2027}
    add_limit(house.staff, department_id=None, share="40", **agreed)
    lines = [line("L1", 90, {house.tourism: 10}), line("L2", 9)]
    given = {"title": "Changes of 2027", "text": "We change it.", "mover": "Board", "subjects": lines}
    vote = prepare_vote(house.staff, draft_motion(house.staff, **given), house.rule)
    db.session.commit()
    assert "maximum allowed under Agreement 8 is 40 %" in seen(house.client.get(f"/votes/{vote.id}"))


def test_a_sponsor_in_a_sheet_gets_a_share_and_neither_a_review_nor_a_liaison(house):
    client = house.client
    cells = "Title\tAmount\tSun Air\ttourism\nFairs\t100\t45\t40\nOffice\t10\t-\t-\nTotal\t110\t45\t40\n"
    rule, staff = house.rule.code, house.staff
    asked = sent_back(client, client.get("/budgets/2027/draft"), cells=cells)
    assert (asked.status_code, "Sun Air" in text_in(asked, "question-shares")) == (200, True)
    preview = sent_back(client, asked, **{"column-2-sun-air": "new-private"})
    assert sent_back(client, preview, profile=rule, propose="1").location.startswith("/votes/1/opening?closes_on=")
    (sponsor,) = {each.id for each in list_payers()} - {each.id for each in list_departments()}
    lines = subjects_of(find_draft(2027).id)
    assert [(each.code, each.own_minor, each.shares) for each in lines] == [
        ("L1", 15_00, {house.tourism: 40_00, sponsor: 45_00}),
        ("L2", 10_00, {}),
    ]
    started = start_reviews(decide()[0], None, SimpleNamespace(review_days=15), lines)
    assert [review.department_id for review in started] == [house.tourism]
    assert "Sun Air" not in [name for _kind, _key, name in list_targets(staff)]


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_an_exported_budget_reads_back(house, kind):
    lines = [line("L1", 900, cost="administration"), line("L6", 700, {house.tourism: 300}, "promotion")]
    grouped = join_title("Office", "Total quality")
    lines = [replace(lines[0], title=grouped), replace(lines[1], title="=Fairs", own_minor=700_05)]
    adopt(house, "Budget 2026", *lines)
    db.session.commit()
    assert figures_in(house.client.get("/budgets/2026"), "groups") == ["900.00", "1,000.05"]
    file = house.client.get(f"/budgets/2026/export?file={kind}").data
    assert figures_in(take(house, file=(io.BytesIO(file), f"budget.{kind}")), "sheet-totals")[1:] == ["1,900.05"] * 2
    assert subjects_of(find_draft(2027).id) == lines


def test_a_change_moves_only_what_changes_and_is_measured_on_the_whole_year(house):
    lines = [
        line(
            code,
            own,
            {key: each for key, each in ((house.tourism, tourism), (house.health, health)) if each},
            "development",
        )
        for code, (own, tourism, health) in (REST | SECOND).items()
    ]
    adopt(house, "Budget 2027", *lines)
    db.session.commit()
    changed = REST | SECOND | {"L5": (9000, 0, 15000), "L7": (4000, 0, 5000)}
    form = typed(house, changed, profile=house.rule.code) | {"cost": ["development"] * len(changed)}
    post_seen(house.client, "/budgets/2027/draft", form)
    assert [each.code for each in subjects_of(find_draft(2027).id)] == ["L5", "L7"]
    page = house.client.get("/votes/2")
    assert "L5 Line L5 : EUR 24,000.00 instead of EUR 22,000.00" in seen(page)
    assert "EUR 167,000.00 (before: EUR 164,000.00)" in seen(page)
    assert "43.71" in figures_in(page, "proposal")
    assert "<del>14,000.00</del> 15,000.00" in page.text

    without = {code: amounts for code, amounts in changed.items() if code != "L8"}
    post_seen(house.client, "/budgets/2027/draft", typed(house, without) | {"cost": ["development"] * len(without)})
    assert "Budget line L8, Line L8: own share EUR 0.00" in find_draft(2027).text


def test_limits_hold_with_and_without_the_other_open_votes(house):
    adopt(house, "Budget 2027", line("L1", 100), line("L2", 50, {house.health: 50}), line("L3", 50, {house.health: 50}))

    def prepare(*lines):
        return story.prepare(house, house.rule, title="Change 2027", subjects=list(lines))

    cut = prepare(line("L1", 10))
    story.open_now(house, cut)
    with pytest.raises(RuleBrokenError, match=r"54\.17 % of all lines.*open votes also pass: Change 2027"):
        prepare(line("L2", 50, {house.health: 80}))
    withdraw_vote(house.staff, cut, reason="Not needed")
    story.open_now(house, prepare(line("L1", 900)))
    with pytest.raises(RuleBrokenError, match=r"52\.38 % of all lines"):
        prepare(line("L2", 50, {house.health: 110}), line("L3", 50, {house.health: 110}))


def test_a_line_is_amended_in_its_grid(house):
    vote = story.prepare(house, house.rule, title="Budget 2027", subjects=[line("L1", 100)])
    announce_vote(house.staff, vote)
    db.session.commit()
    index = house.client.get("/votes/1/discussion").text
    address = html.unescape(re.findall(r'href="([^"]*amendments/new[^"]*)"', index)[-1])
    (form,) = lxml.html.fromstring(house.client.get(address).text).xpath("//form[.//*[@name='own']]")
    data = MultiDict(form.form_values())
    assert data.getlist("own") == ["100.00", ""]
    for name, values in {"own": ["80", "20"], "title": ["Line L1", "Audit"], "reason": ["We need one"]}.items():
        data.setlist(name, values)
    proposed = house.client.post(form.action, data=data)
    assert "L2 Audit: EUR 20.00" in seen(house.client.get(proposed.location))
    assert "own share EUR" not in index + house.client.get(proposed.location).text


def test_an_amendment_drops_a_share_only_after_a_question(house):
    lines = [line("L1", 100, {house.tourism: 40})]
    announce_vote(house.staff, story.prepare(house, house.rule, title="Budget 2027", subjects=lines))
    db.session.commit()
    index = house.client.get("/votes/1/discussion").text
    address = html.unescape(re.findall(r'href="([^"]*amendments/new[^"]*)"', index)[-1])
    (form,) = lxml.html.fromstring(house.client.get(address).text).xpath("//form[.//*[@name='own']]")
    data = MultiDict(form.form_values()).to_dict() | {"own": "140", f"share-{house.tourism}": "", "reason": "We pay"}
    asked = house.client.post(form.action, data=data)
    assert (asked.status_code, figures_in(asked, "lost-shares")[-2:]) == (422, ["0.00", "40.00"])
    tick = lxml.html.fromstring(asked.text).get_element_by_id("lower_shares").get("value")
    assert house.client.post(form.action, data=data | {"lower_shares": tick}).status_code == 303


def test_sums_follow_what_is_typed_and_nothing_is_kept(house):
    page = house.client.post("/budgets/2027/draft/sums", data=typed(house, FIRST), headers={"HX-Request": "true"})
    assert '<output id="sum-1" hx-swap-oob="true">60,000.00</output>' in page.text
    assert figures_in(page, "all-lines") == ["60,000.00", "75"], "the sum, and the share of public money"
    assert "75 % of line L2" in page.text
    assert find_draft(2027) is None


def test_an_amendment_that_breaks_a_limit_is_refused_and_two_that_do_together_stop_the_vote(house):
    """Each leaves the public share at one half or less, both together do not."""
    subjects = [line(code, 100, {house.tourism: 90}, "development") for code in ("L1", "L2")]
    given = {"text": "We adopt it.", "mover": "Board", "subjects": subjects}
    vote = prepare_vote(house.staff, draft_motion(house.staff, title="Budget 2027", **given), house.rule)
    announce_vote(house.staff, vote)

    def amend(code, tourism):
        forum = get_forum(vote.id)
        words = f"- Budget line {code}, Line {code}: own share EUR 100.00; tourism EUR {tourism}.00"
        words += "; kind of cost development"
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
    adopt(house, "Budget 2027", line("L2", 100), line("L5", 18000, {house.health: 10000}))
    decision = adopt(house, "Change 2027", line("L2", 18000, {house.tourism: 18000}, cost="marketing"))
    review = next(each.id for each in reviews_of(decision.id) if each.subject_code == "L2")
    liaison = factories.liaison(db.session.get_one(Department, house.tourism)).id
    at = decision.declared_at
    db.session.commit()
    with clock.frozen_at(at):
        said = seen(app.test_client().as_user(liaison, f"liaison:{house.tourism}").get(f"/reviews/{review}"))
    assert "Department of Tourism: 50 % of line L2 (" in said
    assert "Public money: 43.75 % of all lines (" in said
    assert "Department of Health:" not in said


def test_the_treasurer_sees_where_a_draft_stands_and_is_led_only_to_what_opens(app, house):
    client = app.test_client().as_user(factories.officer(Role.TREASURER).id, "office")
    rule = house.rule.code
    db.session.commit()

    def notice(reader):
        (found,) = lxml.html.fromstring(reader.get("/budgets/2027").text).xpath("//p[starts-with(@id, 'undecided')]")
        (link,) = found.xpath("a/@href")
        assert reader.get(link).status_code == 200
        return "secretariat" in found.text, link

    post_seen(client, "/budgets/2027/draft", typed(house, {"L1": (100, 0, 0)}))
    assert notice(client) == (False, "/budgets/2027/draft?motion=1")
    sent_back(client, client.get("/budgets/2027/draft"), profile=rule, propose="1")
    assert notice(client) == (True, "/budgets/2027/draft?motion=1")
    assert notice(house.client) == (True, "/votes/1")


UNKNOWN = (
    "Item\tBudget\nSupport and Revenue\nDues\t9000\nBerlin\nTravel\t2000\nStand\t5000\nMadrid\nTravel\t3000\nGala\t800"
)


@pytest.mark.slow
def test_the_treasurer_corrects_a_sheet_and_voters_read_groups_income_and_gap(house):
    client, rule = house.client, house.rule.code
    read = sent_back(client, client.get("/budgets/2027/draft"), cells=UNKNOWN, profile=rule)
    assert not has(read, "groups")
    read = sent_back(client, read, **{"answer-groups": "yes"})
    assert figures_in(read, "groups") == ["7,000.00", "3,800.00"]
    # Row 9 is left out, and the button is one that would save: the sheet is read again first.
    shorter = sent_back(client, read, propose="1", **{"row-9": "out"})
    assert find_draft(2027) is None
    total, berlin, madrid, income, gap = "10,000.00", "7,000.00", "3,000.00", "9,000.00", "1,000.00"
    assert figures_in(shorter, "sums") == [total, berlin, madrid, income, gap]

    assert sent_back(client, shorter, propose="1").status_code == 303
    assert figures_in(client.get("/votes/1"), "proposal")[:5] == [total, income, gap, berlin, madrid]
    assert "Source of income, Dues: EUR 9,000.00" in find_draft(2027).text, "it is fingerprinted with the text"
    text = find_draft(2027).text
    assert sent_back(client, client.get("/budgets/2027/draft")).status_code == 303
    assert find_draft(2027).text == text


def test_a_change_begins_with_the_adopted_income_and_a_wrong_one_is_refused(house):
    vote = story.prepare(
        house, house.rule, title="Budget 2027", text="Yes.\n\n- Expected income: EUR 800.00", subjects=[line("L1", 900)]
    )
    story.open_now(house, vote)
    story.cast_all(house, vote, story.YES)
    with story.after_closing(vote):
        declare(house.staff, vote)
    db.session.commit()
    page = house.client.get("/budgets/2027/draft")
    assert figures_in(page, "sums") == ["900.00", "800.00", "100.00"]
    assert sent_back(house.client, page, own="950", income="much").status_code == 422


def test_the_income_follows_the_sheet_and_its_answers_unless_it_was_typed(house):
    def income(page):
        return form_of(page).fields["income"] or ""

    client = house.client
    begun = client.get("/budgets/2027/draft")
    answers = {"row-3": "income", "row-4": "below-cost"}
    read = sent_back(client, sent_back(client, begun, cells=UNKNOWN), **answers)
    assert income(read) == "9,000.00"
    without = "Title\tAmount\nRent\t70\nPost\t5\nTotal\t75"
    for change in ({"row-3": "cost"}, {"row-3": "out"}, {"cells": without}):
        assert income(sent_back(client, read, **change)) == income(begun)
    typed_in = sent_back(client, read, income="500", read="1")
    assert figures_in(typed_in, "other-income") == ["9,000.00"]
    assert income(sent_back(client, typed_in, cells=without)) == "500"


def test_the_mail_of_a_vote_has_the_costs_of_the_whole_year_beside_the_income(house):
    adopt(house, "Budget 2027", line("L1", 900), line("L2", 50))
    text = "Long words. " * 40 + "\n\n- Expected income: EUR 800.00"
    vote = story.prepare(house, house.rule, title="Change 2027", text=text, subjects=[line("L2", 100)])
    db.session.commit()
    assert figures(_first_words(get_motion(vote.motion_id))) == ["1,000.00", "800.00", "200.00"]
    assert "1,000.00" in house.client.get(f"/votes/{vote.id}/discussion").text


def test_the_copy_of_a_withdrawn_budget_is_the_draft_of_its_year(house):
    first = save_draft(house.staff, 2027, None, text="We adopt it.", mover="", subjects=[line("L1", 3600)])
    vote = prepare_vote(house.staff, first, house.rule)
    story.open_now(house, vote)
    withdraw_vote(house.staff, vote, reason="Wrong rent")
    copy = draft_motion(house.staff, title="Again", text="Yes.", mover="", subjects=[line("L1", 4000)], follows=first)
    db.session.commit()
    assert find_draft(2027) == copy
    assert figures_in(house.client.get("/budgets/2027/draft"), "all-lines") == ["4,000.00"]


def test_a_csv_file_is_read_in_the_encoding_of_the_country():
    rows = find_rows("科目,予算額\n法人税,70000\n".encode("cp932"), Setting(2027, "JPY", {}, country="JP"))
    assert rows[1] == (2, ["法人税", "70000"])


def test_saving_a_draft_says_that_its_rule_is_not_kept(house):
    story.adopt(house, story.simple(), code="second")
    db.session.commit()
    data = typed(house, SECOND | REST) | {"profile": house.rule.code}
    page = house.client.get(post_seen(house.client, "/budgets/2027/draft", data).location)
    assert "not saved with" in page.text
    assert sent_back(house.client, page).status_code == 303
    assert "not saved with" not in house.client.get("/budgets/2027/draft").text
