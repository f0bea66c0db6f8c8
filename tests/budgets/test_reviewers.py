"""A department whose grant is in the income, and in no line, reviews the whole budget."""

import pytest
from sqlalchemy import select, update
from werkzeug.datastructures import MultiDict

from govern.budgets.queries.grants import get_grant
from govern.budgets.queries.motions import find_draft, lines_of
from govern.budgets.queries.plans import list_lines
from govern.budgets.routes.wording import NOTATION
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.reviews.models import Review
from govern.services.cluster.models import Department
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.preparing import announce_vote
from tests.support import factories, online, paper
from tests.support.budgets import form_of, no_other_grants, sent_back
from tests.support.mailbox import Mailbox
from tests.support.pages import figures_in, notices, refusal, text_in, to_do

pytestmark = pytest.mark.ci

DRAFT = "/budgets/2027/draft"
UNREVIEWED = "No department will review this"
MAY_PAY = "may be paying for this budget without reviewing it"


@pytest.fixture
def small(small_cluster):
    online.read_english()
    return small_cluster


@pytest.fixture
def office(small):
    return small.secretary.client()


def pasted(office, *rows, dues="Membership dues"):
    income = [f"{dues}\t30000", *(f"{row}\t22000" for row in rows)]
    cells = ["Item\tAmount", "Income", *income, "Costs", "Fairs\t30000", "Office\t22000", "Total costs\t52000"]
    return sent_back(office, office.get(DRAFT), cells="\n".join(cells))


def choose(page, payer, row):
    [value] = form_of(page).xpath(".//select[@name=$name]/option[.=$row]/@value", name=f"grant-{payer}", row=row)
    return {f"grant-{payer}": value}


def shares():
    return [line.shares for line in lines_of(find_draft(2027).id)]


def propose(small, office, page, **answers):
    rule = online.adopt_rule(small)
    return online.key_in(sent_back(office, page, profile=rule, propose="1", **answers))


def check_page(office, vote_id):
    return office.post(f"/votes/{vote_id}/check", data={"closes_on": "2026-12-18"})


def adopt(small, vote_id):
    online.open_until(small, vote_id, 18)
    online.vote_yes(small.delegates, vote_id)
    with online.on(19):
        online.work()
        small.secretary.client().post(f"/votes/{vote_id}/declare")


@pytest.mark.parametrize(
    ("dues", "grant"),
    [
        ("Membership dues", "Ministry grant"),
        ("Quotas dos associados", "Subsídio do Ministério"),
        ("Cuotas de asociados", "Subvención del ministerio 2027"),
        ("Üyelik aidatı", "Bakanlık hibesi"),
        ("Cuotas", "Subsidio de la Secretaría de Salud"),
    ],
)
def test_the_only_ministry_is_proposed_and_needs_no_further_step(small, office, dues, grant):
    assert "grant-salud" not in form_of(pasted(office, dues=dues)).fields, "dues are nobody's grant"
    page = pasted(office, grant, dues=dues)
    assert "Secretaría de Salud" in text_in(page, "reviewers")
    assert sent_back(office, page).status_code == 303
    assert shares() == [{small.ministry_id: 0}] * 2
    text = find_draft(2027).text
    assert (sent_back(office, office.get(DRAFT)).status_code, find_draft(2027).text) == (303, text)


@pytest.mark.parametrize("row", ["Programa PROSOFT", "Ministry of Economy grant"])
@pytest.mark.parametrize("pays", [True, False])
def test_a_row_that_does_not_tell_is_asked_about_once(small, office, row, pays):
    asked = sent_back(office, pasted(office, row))
    assert "Which income row includes the grant from Secretaría de Salud?" in refusal(asked)
    assert find_draft(2027) is None
    answer = choose(asked, "salud", row) if pays else no_other_grants(asked)
    assert sent_back(office, asked, **answer).status_code == 303
    assert sent_back(office, office.get(DRAFT)).status_code == 303
    assert shares() == [{small.ministry_id: 0} if pays else {}] * 2


@pytest.mark.parametrize("paying", [["economia"], ["economia", "salud"]])
def test_of_two_ministries_those_review_that_she_names(small, office, paying):
    ids = {"salud": small.ministry_id, "economia": factories.department("economia", "Secretaría de Economía").id}
    asked = sent_back(office, pasted(office, "Ministry grant"))
    assert asked.status_code == 422
    answers = {}
    for code in paying:
        answers |= choose(asked, code, "Ministry grant")
    assert sent_back(office, asked, **answers).status_code == 303
    assert shares() == [{ids[code]: 0 for code in paying}] * 2


def test_a_department_with_a_share_reviews_only_that_line(small, office):
    page = sent_back(office, office.get(DRAFT), cells="Item\tAmount\tsalud\nFairs\t300\t100\nOffice\t50\t0")
    assert sent_back(office, page, source="Ministry grant", income="220").status_code == 303
    assert shares() == [{small.ministry_id: 100_00}, {}]


def test_the_liaison_is_consulted_and_asked_and_the_grant_stays_one_for_running_the_cluster(small, office):
    box = Mailbox()
    vote_id = propose(small, office, pasted(office, "Ministry grant"))
    check = check_page(office, vote_id)
    assert "Secretaría de Salud" in check.text.partition("Reviewed by")[2][:300]
    announce_vote(SYSTEM, get_forum(vote_id).vote)
    assert box.take(to=small.liaison.email)
    adopt(small, vote_id)
    with online.on(19):
        box.one("review-started", to=small.liaison.email).says("Fairs", "Office")
        [review] = [address for address in to_do(small.liaison.client().get("/")) if address.startswith("/reviews/")]
        assert "the income “Ministry grant”: MXN 22,000.00" in text_in(small.liaison.client().get(review), "in-short")
        lines = list_lines(2027, today_here())
        assert [(line.is_free, line.own_minor, line.shares) for line in lines] == [
            (False, 30_000_00, {}),
            (False, 22_000_00, {}),
        ]
        assert not get_grant(small.ministry_id).is_for_shares(2027)

        office = small.secretary.client()
        page = office.get(DRAFT)
        assert figures_in(page, "total") == ["52,000.00"]
        fields = [
            (name, "31,000" if (name, value) == ("own", "30,000.00") else value)
            for name, value in form_of(page).form_values()
        ]
        assert office.post(DRAFT, data=MultiDict(fields)).status_code == 303
        assert shares() == [{small.ministry_id: 0}], "a change has only the changed line, and is reviewed too"
    assert set(db.session.scalars(select(Review.minor))) == {0}


def test_a_budget_that_was_adopted_on_paper_is_reviewed_too(small, office):
    online.adopt_rule(small)
    sent_back(office, pasted(office, "Ministry grant"))
    taken = {"body": small.assembly_id, "decided_on": today_here().isoformat(), "minutes": b"It was adopted."}
    paper.record(office, small.chair.client(), kind="budget", draft=find_draft(2027).id, **taken)
    Mailbox().one("review-started", to=small.liaison.email).says("Fairs", "Office")


def test_a_draft_from_before_its_ministry_was_added_is_saved_again_before_it_is_recorded(small, office):
    db.session.execute(update(Department).values(ended_on=today_here(), name="Instituto Antiguo"))
    sent_back(office, pasted(office, "Ministry grant"))
    added = factories.department("economia", "Secretaría de Economía").id
    taken = {"body": small.assembly_id, "decided_on": today_here().isoformat(), "minutes": b"It was adopted."}
    taken |= {"kind": "budget", "draft": find_draft(2027).id}
    assert "may include a grant from Secretaría de Economía" in refusal(paper.enter(office, **taken))
    sent_back(office, office.get(DRAFT))
    paper.record(office, small.chair.client(), **taken)
    assert set(db.session.scalars(select(Review.department_id))) == {added}


def test_an_amended_line_keeps_its_reviewer(small, office):
    sent_back(office, pasted(office, "Ministry grant"))
    [row] = [row for row in find_draft(2027).text.splitlines() if "Fairs" in row]
    data = {"code": "L1", "title": "Fairs", "own": "25000", "cost": ""}
    with office.application.test_request_context(method="POST", data=data):
        form = NOTATION.form(row)
        assert form.written().endswith("own share MXN 25,000.00; reviewed by salud")


def test_the_check_says_so_when_the_ministry_that_pays_would_not_review(small, office):
    db.session.execute(update(Department).values(ended_on=today_here(), name="Instituto Antiguo"))
    page = pasted(office, "Ministry grant")
    assert "add it under Settings > Government liaisons" in text_in(page, "remarks")
    vote_id = propose(small, office, page)
    check = check_page(office, vote_id)
    assert (MAY_PAY in check.text, UNREVIEWED in check.text) == (True, False)

    added = factories.department("economia", "Secretaría de Economía").id
    check = check_page(office, vote_id)
    assert "may include a grant from Secretaría de Economía" in notices(check, "warn")
    sent_back(office, office.get(DRAFT))
    assert shares() == [{added: 0}] * 2
    assert MAY_PAY not in check_page(office, vote_id).text

    db.session.execute(update(RuleProfile).values(review_days=0))
    check = check_page(office, vote_id)
    assert "Pays for this budget but will not review it: Secretaría de Economía" in check.text
    assert UNREVIEWED not in check.text


def test_a_budget_that_no_ministry_pays_for_is_plainly_unreviewed(small, office):
    page = pasted(office, "Training courses")
    check = check_page(office, propose(small, office, page, **no_other_grants(page)))
    assert (MAY_PAY in check.text, UNREVIEWED in check.text) == (False, True)
