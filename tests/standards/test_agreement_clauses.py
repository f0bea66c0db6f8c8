"""A clause names the categories with which it needs an agreement."""

from dataclasses import replace

import pytest

from govern.extensions import db
from govern.standards.models import Edition
from govern.standards.rules.clauses import read_clauses, write_clause
from govern.standards.rules.faults import faults_in
from tests.support.commitments import staff_of
from tests.support.edits import post_seen

pytestmark = pytest.mark.ci

WORDS = "Clinics must hand patients over."
STORED = f"A-01 MUST (CLI) [fills a gap: no law]\n> {WORDS}\nNeeds an agreement with: HOS, CLI"


@pytest.mark.parametrize(
    ("ticked", "stored", "shown"),
    [
        ({"partner_categories": ["CLI", "HOS"]}, (True, ("HOS", "CLI")), "Hospitals or Clinics"),
        ({"partner": "y"}, (True, ()), "no category named"),
        ({}, (False, ()), WORDS),
    ],
)
def test_the_form_keeps_the_need_for_an_agreement_without_a_proof(world, ticked, stored, shown):
    staff = staff_of(world)
    newest = db.select(Edition.text).order_by(Edition.id.desc())
    draft = staff.post("/standards/new", data={"text": f"# Aftercare\n\n{STORED}"}).location
    typed = {"code": "A-01", "level": "MUST", "text": WORDS}
    assert post_seen(staff, f"{draft}/clause?code=A-01", typed | ticked).status_code == 303
    [clause] = read_clauses(db.session.scalar(newest))
    assert (clause.partner, clause.partner_categories) == stored
    assert shown in staff.get(draft).text


def test_the_notation_reads_back_and_an_unknown_category_is_a_fault():
    [clause] = read_clauses(STORED)
    assert write_clause(clause) == STORED
    unnamed = replace(clause, partner_categories=())
    assert read_clauses(write_clause(unnamed)) == (unnamed,)
    [fault] = faults_in([clause], instruments=(), categories={"CLI"}, retired={})
    assert "HOS" in fault
