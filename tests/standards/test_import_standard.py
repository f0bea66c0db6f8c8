"""A standard that people have as a file becomes a draft whose duties can be answered one by one."""

import io
import json
import re
from pathlib import Path

import pytest
from sqlalchemy import select

from govern.cli.comparing import compare
from govern.cli.importing import standard
from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment
from govern.services.cluster.queries import today_here
from govern.standards.models import Edition, Standard
from govern.standards.queries.editions import in_force
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.reading import read_standard
from govern.texts.files import read_file
from govern.voting.votes.models import Motion, Vote
from tests.support.commands import invoke
from tests.support.edits import seen
from tests.support.standards import confirmed

FILES = Path(__file__).with_name("files")
KEYS = """**HOUSE KEYS STANDARD**

**Version 2.1 - Effective 1 May 2026**

# 3.2.1 Keys

Each hotel SHALL:

a.\tkeep the keys in a safe; and
b.\tlend them only to

    i.\tguests, and

    ii.\tporters who MAY keep them.

# 4. Porters

The porter SHOULD speak two languages.

# Definitions

**Porter:** It SHALL mean who is called so.
"""
CODED = """---
title: Care Standard
code: CARE
edition: 1.2
---

## Care

C-05 MUST (HOS, CLI) Infection is logged. [makes verifiable: FLR art. 22]
Why: It spreads.

C-06 SHALL wash hands.
"""


def test_a_standard_without_codes_gets_the_numbers_it_has():
    read = read_standard(KEYS)
    assert (read.title, read.edition, read.refused) == ("HOUSE KEYS STANDARD", "2.1", [])
    assert [(each["code"], each["level"]) for each in read.passages] == [
        ("3.2.1", "MUST"),
        ("4", "SHOULD"),
        ("Porter", None),
    ]
    clauses = {clause.code: clause for clause in read_clauses(confirmed(read.text))}
    assert list(clauses) == ["3.2.1", "4"]
    assert clauses["3.2.1"].words.endswith("b. lend them only to i. guests, and ii. porters who MAY keep them.")
    assert "It SHALL mean who is called so." in read.text


def test_codes_and_sources_stay_as_they_were_written():
    read = read_standard(CODED)
    assert (read.title, read.code, read.edition) == ("Care Standard", "CARE", "1.2")
    assert read.passages[0] == {
        "code": "C-05",
        "level": "MUST",
        "binds": ["HOS", "CLI"],
        "basis": [{"relation": "makes verifiable", "source": "FLR", "article": "art. 22"}],
        "text": "Infection is logged.",
    }
    assert read.text == CODED.split("---\n\n")[1].strip().replace("SHALL", "MUST")


PASTED = """Standard for Recovery Hotels

1. Scope
It binds hotels.
2. Rooms
2.1\tEvery room MUST be reachable without steps.
2.2\tThe bathroom SHOULD have a bell.
3. Nights
Each hotel MUST:
a)\thave an agreement with a clinic;
b)\thave a nurse.
"""


def test_a_text_pasted_from_a_word_processor_has_its_chapters_and_articles():
    read = read_standard(PASTED)
    told = [(each.code, each.level, each.section) for each in read_clauses(confirmed(read.text))]
    assert told == [
        ("2.1", "BINDS", "2. Rooms"),
        ("2.2", "SHOULD", "2. Rooms"),
        ("3", "BINDS", "3. Nights"),
    ]


@pytest.mark.parametrize("text", [KEYS, CODED, PASTED])
def test_what_was_imported_is_read_again_unchanged(text):
    once = read_standard(text)
    assert read_standard(once.text).text == once.text


def test_each_line_that_is_unclear_is_named_and_nothing_is_written(lite_app, monkeypatch, tmp_path):
    monkeypatch.setattr("govern.cli.importing.make_app", lambda *_a, **_k: lite_app)
    file = tmp_path / "keys.txt"
    file.write_text("# Keys\n\nK-1 MUST Lock. [restated: FLR art. 5]\n\nK-2 Open.\n\nK-1 MAY Lend.\n", encoding="utf-8")
    done = invoke(standard, [str(file), "--json"])
    assert done.exit_code == 1
    assert [each["line"] for each in json.loads(done.stdout)["refused"]] == [3, 5, 7]
    assert "keys.txt: line 7: The code K-1 is already used on line 3." in done.stderr
    assert db.session.scalar(select(Standard.id)) is None


def test_the_command_drafts_an_edition_and_the_next_one(lite_app, at_d, monkeypatch, tmp_path):
    monkeypatch.setattr("govern.cli.importing.make_app", lambda *_a, **_k: lite_app)
    file = tmp_path / "keys.txt"

    def run(text, *options):
        db.session.remove()
        file.write_text(text, encoding="cp1252")
        return invoke(standard, [str(file), *options])

    assert "Nothing was written" in run(KEYS, "--dry-run").stdout
    assert db.session.scalar(select(Standard.id)) is None
    told = run(KEYS).stdout
    assert "/standards/editions/" in told
    assert "Paragraphs to confirm: 3." in told
    assert not read_clauses(db.session.scalar(select(Edition.text)))
    assert run(KEYS.replace("2.1 -", "2.2 -")).exit_code == 0
    assert "no other edition" in str(run(KEYS).exception)
    found = db.session.execute(select(Standard.code, Edition.label, Edition.motion_id).join_from(Standard, Edition))
    assert [tuple(row) for row in found] == [("HKS", "2.1", None), ("HKS", "2.2", None)]


def _office(app):
    who = select(Appointment.user_id).where(Appointment.role == Role.SECRETARIAT).order_by(Appointment.id)
    return app.test_client().as_user(db.session.scalars(who).first(), "staff")


def test_the_text_in_force_is_taken_away_and_read_back_unchanged(demo_app):
    held = next(each for each in in_force(today_here()) if each.standard.code == "CARE")
    kept = held.standard.title, held.edition.label, held.text
    office = _office(demo_app)
    assert "/standards/CARE/text.md" in office.get("/standards/CARE").text
    file = office.get("/standards/CARE/text.md")
    read = read_standard(file.text)
    assert file.mimetype == "text/markdown"
    assert (read.title, read.edition, read.text) == kept
    assert (read.code, read.refused) == ("CARE", [])


def test_each_version_of_a_motion_is_taken_away_as_it_was_written(demo_app):
    vote_id, text = db.session.execute(
        select(Vote.id, Motion.text).join(Motion, Motion.id == Vote.motion_id).order_by(Vote.closes_at.desc())
    ).first()
    office = _office(demo_app)
    page = office.get(f"/votes/{vote_id}/versions").text
    newest = max(re.findall(rf"/votes/{vote_id}/versions/\d+\.md", page))
    assert office.get(newest).text == f"{text}\n"
    assert office.get(f"/votes/{vote_id}/versions/99.md").status_code == 404


def test_a_draft_takes_a_file_as_people_saved_it(demo_app):
    office = _office(demo_app)
    address = office.post("/standards/CARE/drafts").headers["Location"]
    given = {"label": "9.0", "text": ""} | seen(office, address)
    refused = office.post(address, data=given | {"file": (io.BytesIO(b"%PDF-1.7"), "keys.pdf")})
    assert (refused.status_code, "PDF is damaged" in refused.text) == (422, True)
    sent = office.post(address, data=given | {"file": (io.BytesIO(KEYS.encode("cp1252")), "keys.txt")})
    assert sent.status_code == 303
    assert "lend them only to" in office.get(address).text


def test_both_commands_read_word():
    word, pdf = (str(FILES / f"acolhimento.{kind}") for kind in ("docx", "pdf"))
    read = json.loads(invoke(standard, [word, "--dry-run", "--json"]).stdout)
    assert (len(read["passages"]), read["passages"][1]["level"]) == (40, "MUST NOT")
    assert read["asides"] == [{"why": "header or footer", "text": "Página 1"}]
    assert json.loads(invoke(standard, [pdf, "--dry-run", "--json"]).stdout)["passages"] == read["passages"]


def test_a_word_file_is_compared_with_its_tracked_changes_accepted(tmp_path):
    earlier = tmp_path / "earlier.txt"
    earlier.write_text(read_file((FILES / "recovery.docx").read_bytes()).text.replace("14", "30"), encoding="utf-8")
    done = invoke(compare, [str(earlier), str(FILES / "recovery.docx"), "--json"])
    assert [each["code"] for each in json.loads(done.stdout)["changed"]] == ["1.1"]
    assert "deleted: 30" in done.stderr
