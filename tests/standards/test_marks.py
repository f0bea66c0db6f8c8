"""What a new edition does to members' answers, evidence and agreements is chosen, shown and voted on."""

import pytest

from govern.extensions import db
from govern.services.cluster.queries import today_here
from govern.standards.queries.editions import get_by_code
from govern.standards.queries.network import list_network
from govern.standards.queries.questions import get_catalogue
from govern.standards.rules.revision_notes import NOTES, read_notes
from tests.support.bills import fill, submit
from tests.support.mailbox import Mailbox
from tests.support.online import work
from tests.support.pages import figures_in, has, text_in
from tests.support.revisions import FIRST, WITH_LINEN, rows_of

pytestmark = pytest.mark.ci

SIGNED = FIRST.replace("a written", "a signed written")


@pytest.fixture
def second(story):
    """The draft of a second edition, after a member has proved all of the first."""
    story.edit("1.2", partner_categories="SOC")
    story.adopt()
    story.comply()
    story.begin_edition()
    return story


def count_covered():
    [(_question, rows)] = list_network(get_catalogue(today_here()))
    return sum(bool(row.partners) for row in rows)


def test_one_added_word_keeps_the_network_and_a_changed_definition_ends_the_evidence(second):
    second.upload(WITH_LINEN.replace("a written", "a signed written").replace("72", "12"))
    assert figures_in(second.page(), "stakes") == ["2", "1", "1"]
    second.save(**{second.field("mark", "1.2"): "keep"})
    assert figures_in(second.page(), "stakes") == ["1", "1"]
    mailbox = Mailbox()
    mailbox.take()
    second.open()
    work()
    [call] = [mail for mail in mailbox.take(to=second.delegate.email) if "ballot-link" in mail.text]
    call.says("5 changes", "12 hours", "bed linen daily.", "signed", "2 more")
    assert call.text.index("12 hours") < call.text.index("bed linen")
    ballot = second.member.get(second.vote)
    rows = rows_of(ballot, "since-edition")
    assert list(rows) == ["1.1", "1.2", "2.2", ""]
    assert ("Answer again" in rows["1.1"], "Wording only" in rows["1.2"]) == (True, True)
    assert (has(ballot, "stakes"), NOTES in ballot.text) == (False, False)

    second.carry()
    assert second.states() == {"1.1": "open", "1.2": "shown", "2.1": "shown", "2.2": "open", "2.3": "shown"}
    assert (second.lines()["1.1"].proofs, count_covered()) == ([], 2)
    assert NOTES not in second.member.get("/standards/CARE/text.md").text


def test_a_figure_is_never_wording_only_and_the_committee_sees_no_counts(second):
    second.upload(FIRST.replace("500,000", "900,000"))
    mark = second.field("was", "2.2").replace("was", "mark")
    action, data = fill(second.page(), "source-form", **{mark: "keep"})
    assert second.office.post(action, data=data).status_code == 422
    get_by_code("CARE").body_id = second.cluster.board_id
    db.session.commit()
    page = second.cluster.vice_chair.client().get(second.draft)
    assert (has(page, "changes"), has(page, "stakes")) == (True, False)
    assert "1 answer" in rows_of(second.page(), "changes")["2.2"]
    assert "1 answer" not in rows_of(page, "changes")["2.2"]


def test_an_amendment_resets_the_marks_that_it_touches(second):
    second.upload(SIGNED.replace("nigth", "night"))
    second.save(**{second.field("mark", code): "keep" for code in ("1.2", "2.1")})
    second.announce()
    second.amend("2.1", "2.1 Members must have a doctor on site at night.")
    second.amend("3-definitions/p1", '"Handover Period" means 6 hours after discharge.')
    marks = {code: origin.mark for code, origin in read_notes(second.motion.text).origins.items()}
    assert marks == {"1.1": "answer again", "1.2": "wording only", "2.1": "answer again", "2.2": "answers stay"}
    assert has(second.office.post(f"{second.vote}/check", data={"closes_on": "2026-12-28"}), "check-marks")


def test_a_clause_paired_by_hand_keeps_its_agreement_and_its_history(second):
    rewritten = "1.7 Care after surgery must be covered by contract."
    second.upload(FIRST.replace("1.2 Members must have a written agreement on aftercare.", rewritten))
    assert "1.7" in text_in(second.page(), "unpaired")
    second.save(**{second.field("was", "1.7"): "1.2"})
    second.save(**{second.field("mark", "1.7"): "keep"})
    second.adopt()
    assert (second.states()["1.7"], count_covered()) == ("shown", 2)
    assert "written" in second.member.get("/standards/CARE/1.7").text


def test_marks_hold_through_an_edition_that_never_began(second):
    second.upload(SIGNED)
    second.save(**{second.field("mark", "1.2"): "keep"})
    submit(second.office, second.draft, "edition-form", months="6")
    second.adopt()
    second.begin_edition()
    second.edit("2.1", text="2.1 Members must have a nurse on site at night.")
    second.adopt()
    assert "signed" in second.lines()["1.2"].clause.words
    assert second.states() == {"1.1": "shown", "1.2": "shown", "2.1": "open", "2.2": "shown"}
