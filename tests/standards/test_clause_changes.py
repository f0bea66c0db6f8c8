"""Whoever answers or checks a clause again reads what has changed for it."""

import pytest
from lxml import html

from govern.extensions import db
from govern.standards.models import Evidence, Gap
from tests.support.online import work
from tests.support.pages import figures_in
from tests.support.revisions import FIRST, WITH_LINEN, newest

pytestmark = pytest.mark.slow


@pytest.fixture
def second(story):
    story.edit("1.2", partner_categories="SOC")
    story.adopt()
    story.comply()
    story.begin_edition()
    return story


def added(page, within="main"):
    return [words.strip() for words in html.fromstring(page.text).xpath(f"//*[@id='{within}']//ins/text()")]


def test_new_words_and_the_definitions_that_a_clause_uses_are_marked_wherever_it_is_asked(second):
    second.upload(WITH_LINEN.replace("a written", "a signed written").replace("72", "12"))
    second.adopt()
    work()
    member_id = second.delegate.member_id
    own = f"/standards/commitments/{member_id}"
    listed = second.member.get(own)
    assert figures_in(listed, "changed") == ["3", "5", "2"], "the new clause counts too"
    for code, words in (("1.1", ["12"]), ("1.2", ["signed"])):
        line = second.lines()[code]
        assert added(listed, f"clause-1-{code}") == words
        for address in (f"{own}/1/{code}", f"/standards/CARE/{code}", f"/standards/evidence/{line.offers[0].id}"):
            assert added(second.member.get(address)) == words
        assert db.session.scalar(db.select(Gap.code).filter_by(member_id=member_id)) == "1.2"
        second.member.post(f"{own}/evidence/again", data={"evidence": line.offers[0].id, "words": line.question.key})
        for headers in ({}, {"HX-Request": "true"}):
            page = second.office.get(f"/standards/evidence/{newest(Evidence).id}", headers=headers)
            assert added(page, "proof") == words
    assert db.session.scalar(db.select(Gap.code).filter_by(member_id=member_id)) is None


def test_a_clause_ticked_by_hand_shows_the_explanations_even_an_edition_later(second):
    second.upload(FIRST.replace("72", "12"))
    second.save(**{second.field("mark", "2.1"): "again"})
    second.adopt()
    second.begin_edition()
    second.upload(FIRST.replace("72", "12").replace("500,000", "900,000"))
    second.adopt()
    assert added(second.member.get(f"/standards/commitments/{second.delegate.member_id}/1/2.1")) == ["12"]
    assert added(second.member.get("/standards/CARE/2.1")) == ["12"]
    assert added(second.member.get("/standards/CARE/1.2")) == []
