"""An election that was held on paper fills seats."""

import pytest

from govern.people.accounts.models import Appointment
from govern.voting.votes.models import Decision
from tests.support.edits import post_seen
from tests.support.moving_in import faults_of_check, mails_after_work, stored, upload
from tests.support.pages import has, refusal, text_in, to_do
from tests.support.paper import enter, press, undo
from tests.support.seats import end_on_page

pytestmark = pytest.mark.ci

TABLE = "name,office,body,first day,last day,email\nAna Reis,President,Board,2025-05-20,2028-05-19,ana@example.org\n"


def terms():
    return [(str(post.valid_from), post.document) for post in stored(Appointment) if post.seat_id]


@pytest.mark.slow
def test_the_elected_hold_their_terms_once_two_people_have_recorded_it(clerk, second):
    preview = upload(clerk, "offices", TABLE)
    assert clerk.post(preview, data={"as_election": "y"}).location == "/votes/on-paper/new?kind=election&draft=1"
    election = {"kind": "election", "draft": 1, "number": "3"}
    assert "before the election" in refusal(enter(clerk, decided_on="2025-05-21", **election))
    page = enter(clerk, decided_on="2025-05-20", **election).location
    assert terms() == []
    assert press(second, page, "confirm") == ""
    assert (terms(), stored(Decision)[0].outcome) == ([("2025-05-20", "Decision 3")], "elected")
    assert "Ana Reis" in text_in(clerk.get("/decisions/3"), "text")

    assert clerk.post(f"{preview}/undo").location == page
    press(clerk, page, "undo-request")
    press(second, page, "keep")
    assert (len(terms()), mails_after_work(), faults_of_check()) == (1, [], [])
    assert (undo(clerk, second, page), terms(), faults_of_check()) == ("", [], [])


def test_a_by_election_says_how_to_end_the_term_of_the_predecessor(clerk, second):
    upload(clerk, "offices", TABLE)
    press(second, enter(clerk, decided_on="2025-05-20", kind="election", draft=1).location, "confirm")
    successor = "name,office,body,first day,email\nRui Paz,President,Board,2026-11-20,rui@example.org\n"
    assert "first correct its dates" in text_in(clerk.get(upload(clerk, "offices", successor)), "faults")
    [office] = [post.id for post in stored(Appointment) if post.seat_id]
    assert end_on_page(clerk, office).status_code == 303
    assert not has(clerk.get(upload(clerk, "offices", successor)), "faults")


def test_a_term_from_an_election_on_paper_is_corrected_by_two_people(clerk, second):
    upload(clerk, "offices", TABLE)
    press(second, enter(clerk, decided_on="2025-05-20", kind="election", draft=1).location, "confirm")
    [office] = [post.id for post in stored(Appointment) if post.seat_id]
    post_seen(clerk, f"/people/terms/{office}/dates", {"first_day": "2025-06-01", "reason": "A typo"})
    assert terms()[0][0] == "2025-05-20"
    second.post(f"/people/terms/{office}/agree", data={"dates": "2025-06-01/"})
    assert terms()[0][0] == "2025-06-01"
    assert faults_of_check() == []


def test_nobody_confirms_a_table_that_elects_them(small_cluster):
    chair = small_cluster.chair
    secretary = small_cluster.secretary.client()
    row = f"{chair.name},Auditor,,2026-11-20,2028-05-19,{chair.email}\n"
    upload(secretary, "offices", TABLE.splitlines(keepends=True)[0] + row)
    page = enter(secretary, decided_on="2026-11-19", kind="election", draft=1).location
    assert "debe confirmarla otra persona" in press(chair.client(), page, "confirm")
    assert page not in to_do(chair.client().get("/"))
    assert [link for link in to_do(small_cluster.auditor.client().get("/")) if "paper_vote" in link]
