"""What the released versions made, and where their pages were, still works.

The sample of 376f59b is the demo's cluster on 19 November 2026: a standard, a budget, held meetings with sealed
minutes, papers, a secret election, an approved relief and a merger. That of 5bb051b is nine clinics on
12 December 2026: a complaint, a deferral, a write-off, two mandates, an assembly with an election, and an extract of
its minutes. Its closed_case.zip is another cluster, with a reprimand upheld on appeal and published.
The keys of each were made for it alone.
"""

import re
import shutil
from collections import Counter
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

import pytest
from click.testing import CliRunner
from sqlalchemy import func, select

from govern import __version__, database
from govern.cli import govern
from govern.conduct.handlers import follow_cases
from govern.conduct.models import Case
from govern.conduct.queries.verification import fingerprint
from govern.extensions import db
from govern.finance.dues.queries.invoices import list_unsent
from govern.finance.invoices.rules.claims import DOCUMENT
from govern.kernel import clock
from govern.people.members.models import Member
from govern.people.members.queries.mergers import list_heirs
from govern.services.documents.queries.issued import get_issued, list_unfixed
from govern.services.jobs.actions.queue import run_chains
from govern.standards.models import Answer
from govern.standards.queries.commitments import list_parties, open_book
from tests.conftest import running_app
from tests.support.dues import billed

SAMPLES = Path(__file__).parents[1] / "samples"
SAMPLE = SAMPLES / "376f59b"
TODAY = date(2026, 11, 20)


def run(*words):
    """What the command prints; it must end well."""
    result = CliRunner().invoke(govern, list(map(str, words)), catch_exceptions=False)
    database.set_mode(database.WRITE)
    assert result.exit_code == 0, result.output
    return result.output


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("GOVERN_MODE", "test")
    monkeypatch.setenv("GOVERN_SECRET_KEY", "t" * 40)
    monkeypatch.setenv("GOVERN_INSTANCE", str(tmp_path / "instance"))
    monkeypatch.delenv("GOVERN_DATABASE_URL", raising=False)
    return tmp_path / "instance"


@pytest.mark.parametrize(("version", "decisions"), [("376f59b", 6), ("5bb051b", 2)])
@pytest.mark.slow
def test_its_database_is_upgraded_checked_and_exported(folder, tmp_path, version, decisions):
    shutil.copytree(SAMPLES / version / "instance", folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    run("upgrade")
    assert re.search(rf"holds +{decisions}  decisions: stored result", run("check"))
    run("export", "--decision", "2026-001", tmp_path / "bundle.zip")
    assert "The bundle holds." in run("verify", tmp_path / "bundle.zip")


@pytest.mark.slow
def test_its_answers_still_count_and_its_evidence_waits_to_be_accepted(folder):
    shutil.copytree(SAMPLE / "instance", folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    run("upgrade")
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        day = db.session.scalar(select(func.max(Answer.given_at))).date() + timedelta(days=1)
        members = list_parties(day)
        book = open_book(day, *(member.id for member in members))
        found = Counter(line.state for member in members for line in book.lines_of(member) if not line.waits)
        assert found.total() == db.session.scalar(select(func.count(Answer.id))) == 307
        assert (found["shown"], found["requested"], found["dissent"]) == (0, 2, 1)
        assert found["submitted"] > found["unproven"] > 0


@pytest.mark.usefixtures("folder")
@pytest.mark.parametrize("version", ["376f59b", "5bb051b"])
@pytest.mark.slow
def test_its_backup_is_restored(version):
    assert "every check holds" in run("restore", SAMPLES / version / "backup.zip")


@pytest.mark.parametrize("file", ["376f59b/bundle.zip", "5bb051b/bundle.zip", "5bb051b/extract.zip"])
def test_its_bundle_is_verified(file):
    assert "The bundle holds." in run("verify", SAMPLES / file)


def test_the_program_names_its_version():
    assert run("--version") == f"Govern {__version__}\n"


def shape(address):
    """What a browser sees of it: the names of its variable parts are the code's own."""
    address = address.replace("<number:", "<string:")  # it matches the same addresses
    return re.sub(r"<(?:(\w+)[^>]*:)?\w+>", lambda part: f"<{part[1] or 'string'}>", address)


@pytest.mark.parametrize("version", ["15ee3b4", "376f59b", "5bb051b"])
def test_every_address_is_still_there(lite_app, version):
    today = {shape(f"{method} {rule}") for rule in lite_app.url_map.iter_rules() for method in rule.methods}
    then = (SAMPLES / version / "addresses.txt").read_text().splitlines()
    assert [address for address in then if shape(address) not in today] == []


@pytest.mark.usefixtures("at_d")
def test_the_first_addresses_for_sending_a_year_and_for_a_merger_do_what_they_did(lite_app):
    staff = lite_app.test_client().as_user(billed(4)["staff"], "staff")
    assert len(list_unsent(2026, TODAY)) == 2
    assert staff.post("/dues/years/2026/send").status_code == 303
    run_chains()
    assert list_unsent(2026, TODAY) == []
    first, second = db.session.scalars(select(Member.id).order_by(Member.id).limit(2))
    typed = {"into": str(second), "on": str(TODAY), "reason": "One owner", "document": "Deed 7"}
    assert staff.post(f"/members/{first}/merge", data=typed).status_code == 303
    assert list_heirs(TODAY) == {first: second}


@pytest.mark.slow
def test_its_invoices_are_fixed_without_the_mandate_that_was_recorded_after_them(folder):
    shutil.copytree(SAMPLES / "5bb051b" / "instance", folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    run("upgrade")
    with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
        assert list_unfixed(DOCUMENT) == []
        before, after = (get_issued(DOCUMENT, invoice_id).wording for invoice_id in (5, 6))
        assert "under your mandate M05-1. You do not need to pay." in before.parts["main"]
        assert ("Pay into" in after.parts["main"], "You do not need to pay" in after.parts["main"]) == (True, False)
        assert b"M06-1" not in after.files[0].content


@pytest.mark.slow
def test_its_closed_case_is_unchanged_and_provable(folder):
    shutil.unpack_archive(SAMPLES / "5bb051b" / "closed_case.zip", folder)
    for key in folder.glob("*.key"):
        key.chmod(0o600)
    with clock.frozen_at(datetime(2027, 1, 15, tzinfo=UTC)):
        run("upgrade")
        assert re.search(r"holds +1  cases", run("check"))
        with running_app(folder, f"sqlite:///{folder / 'govern.db'}"):
            case = db.session.scalars(select(Case)).one()
            before = fingerprint(case)
            follow_cases()
            assert (case.state, case.report, len(case.told_rulings)) == ("closed", "published", 2)
            assert [charge.clause for charge in case.list_broken()] == ["Adverts, M-01"]
            assert fingerprint(case) == before
