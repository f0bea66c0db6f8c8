"""Uploads that are looked at before they are kept, and work in steps."""

import io
import zipfile
from datetime import timedelta

import pytest
from flask import current_app
from hypothesis import given
from hypothesis import strategies as st
from openpyxl import Workbook
from sqlalchemy import func, select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.files import signals
from govern.services.files.actions.exports import cancel_export, forget_made, start_export
from govern.services.files.actions.storage import drop_file, put_file
from govern.services.files.models import ExportJob, ExportPart, FileContent, StoredFile
from govern.services.files.queries import check_contents, content_of, get_export
from govern.services.files.rules.exports import ExportFile, ExportState, Maker
from govern.services.files.rules.uploads import PDF, PNG, TEXT, XLSX, ZIP, check_upload, clean_name, type_of
from govern.services.jobs.actions.queue import run_chains, run_due
from govern.services.jobs.models import Job
from tests.support import factories

CLERK = Actor(7, "Clerk", Capacity.STAFF, "staff", "Secretariat", frozenset({Role.SECRETARIAT}))
PNG_BYTES = b"\x89PNG\r\n\x1a\n" + b"0" * 20


def sheet():
    out = io.BytesIO()
    Workbook().save(out)
    return out.getvalue()


@pytest.mark.parametrize(
    ("name", "content", "found"),
    [
        ("a.exe", b"%PDF-1.7 ...", PDF),
        ("photo", PNG_BYTES, PNG),
        ("notes.txt", b"plain words", TEXT),
        ("page.txt", b"\xef\xbb\xbf <html><script>", None),
        ("drawing.svg", b"<svg onload='x'/>", None),
        ("a.bin", b"\0\1\2", None),
        ("book.xlsx", sheet(), XLSX),
        ("broken.zip", b"PK\x03\x04 and no more", None),
    ],
)
def test_a_type_is_what_the_bytes_are_not_what_the_name_says(name, content, found):
    assert type_of(content, name) == found


def test_names_are_made_safe():
    assert clean_name("../../etc/pass\u202egpj.exe", PNG) == "passgpj.png"
    assert clean_name("C:\\fotos\\Straße 1.JPEG", PDF) == "Straße 1.pdf"
    assert clean_name("", TEXT) == "file.txt"


@pytest.mark.slow
@given(st.text(max_size=300))
def test_no_name_leads_out_of_its_folder(name):
    made = clean_name(name, PDF)
    assert made.endswith(".pdf")
    assert len(made) <= 120
    assert not set(made) & set('/\\\0\r\n"')


def test_an_upload_that_is_empty_too_large_or_unknown_is_refused():
    for content, said in (
        (b"", "empty"),
        (b"x" * (8 * 1024 * 1024 + 1), "larger than 8 MB"),
        (b"MZ\0\0", "because of its file type"),
    ):
        with pytest.raises(InputError, match=said):
            check_upload("file.doc", content)
    with pytest.raises(InputError, match="because of its file type"):
        check_upload("scan.pdf", b"words", allowed={PDF})


@pytest.mark.usefixtures("app")
def test_equal_contents_are_kept_once_and_checked():
    one = put_file(CLERK, check_upload("a.txt", b"same"))
    two = put_file(CLERK, check_upload("b.txt", b"same"))
    assert (one.sha256, content_of(two)) == (two.sha256, b"same")
    assert db.session.scalar(select(func.count()).select_from(FileContent)) == 1
    assert check_contents().faults == ()
    drop_file(one)
    assert content_of(two) == b"same"
    db.session.execute(update(FileContent).values(content=b"other"))
    assert "was altered" in check_contents().faults[0]


LETTERS = "abcdefg"


@pytest.fixture
def makers():
    """Two kinds of exports: one of files, two at a time, and one that writes."""
    written = []

    def make(step):
        chosen = LETTERS[step.done : step.done + 2]
        return [ExportFile(f"{letter}.txt", letter.encode()) for letter in chosen]

    def write(step):
        if step.done == 4 and step.arguments.get("refuse"):
            written.append("half")
            raise RuleBrokenError(_("There is nothing to process."))
        written.append(step.done)
        return 2

    made = {"files": Maker(make=make), "writes": Maker(write=write)}
    signals.makers.fill(current_app, made)
    return written


def started(kind, total=7, **more):
    export = start_export(CLERK, kind, "Letters", arguments=more, total=total, back="/dues/")
    db.session.commit()
    return export.id


def after(key):
    db.session.rollback()
    return get_export(key)


def test_parts_become_one_zip(app, at_d, makers):
    key = started("files")
    db.session.remove()
    assert run_chains() == 4
    export = after(key)
    assert (export.state, export.done) == (ExportState.FINISHED, 7)
    file = db.session.get(StoredFile, export.file_id)
    assert (file.name, file.media_type) == ("Letters.zip", ZIP)
    with zipfile.ZipFile(io.BytesIO(content_of(file))) as archive:
        assert archive.namelist() == [f"{letter}.txt" for letter in LETTERS]
    assert db.session.scalar(select(func.count()).select_from(ExportPart)) == 0


def test_a_worker_that_dies_loses_one_step_and_nothing_else(app, at_d, makers, monkeypatch):
    key = started("files")
    db.session.remove()
    run_due(1)
    done = after(key).done
    with monkeypatch.context() as patched:
        patched.setattr("govern.services.files.actions.exports._advance", _die)
        db.session.remove()
        with pytest.raises(KeyboardInterrupt):
            run_due(1)
    db.session.rollback()
    assert after(key).done == done == 2
    db.session.remove()
    assert run_chains() == 0, "the dead worker's lease still runs"
    with clock.frozen_at(at_d + timedelta(minutes=11)):
        assert run_chains() == 3
    assert after(key).state is ExportState.FINISHED


def _die(*_given):
    raise KeyboardInterrupt


def test_cancelled_between_two_steps(app, at_d, makers):
    key = started("writes", total=6)
    db.session.remove()
    run_due(1)
    export = after(key)
    cancel_export(CLERK, export)
    db.session.commit()
    db.session.remove()
    run_chains()
    assert makers == [0]
    export = after(key)
    assert (export.state, export.done) == (ExportState.CANCELLED, 2)
    with pytest.raises(RuleBrokenError, match="ended"):
        cancel_export(CLERK, export)


def test_a_refusal_ends_it_with_a_sentence_in_the_language_of_the_cluster(app, at_d, makers):
    factories.cluster(locale="pt_PT")
    key = started("writes", total=10, refuse=True)
    db.session.remove()
    run_chains()
    export = after(key)
    assert (export.state, export.fault, export.done) == (ExportState.FAILED, "Não há nada para fazer.", 4)


def test_a_step_runs_once_however_often_its_job_is_queued(app, at_d, makers):
    key = started("writes", total=4)
    db.session.remove()
    run_chains()
    db.session.execute(update(Job).values(done_at=None))
    db.session.commit()
    db.session.remove()
    run_chains()
    assert after(key).done == 4
    assert makers == [0, 2]


def test_made_files_are_forgotten_after_a_month(app, at_d, makers):
    key = started("files")
    db.session.remove()
    run_chains()
    with clock.frozen_at(at_d + timedelta(days=31)):
        forget_made({})
    assert get_export(key).file_id is None
    assert db.session.scalar(select(func.count()).select_from(FileContent)) == 0


def test_progress_is_seen_by_who_asked_for_it(lite_app, at_d, makers):
    factories.cluster()
    petra, other = factories.staff(), factories.staff("Other")
    clerk = Actor(petra.id, "Petra", Capacity.STAFF, "staff", "Secretariat", frozenset({Role.SECRETARIAT}))
    export = start_export(clerk, "files", "Letters", arguments={}, total=7, back="/dues/").id
    mine = lite_app.test_client().as_user(petra.id, "staff")
    strange = lite_app.test_client().as_user(other.id, "staff")
    page, path = mine.get(f"/makings/{export}"), f"/makings/{export}"
    assert "0 of 7 done" in page.text
    assert "hx-get" in page.text
    assert strange.get(path).status_code == strange.post(f"{path}/cancel").status_code == 403
    assert mine.get(f"{path}/file").status_code == 404
    run_chains()
    part = mine.get(path, headers={"HX-Request": "true"}).text
    assert "Download the file" in part
    assert "hx-get" not in part
    file = mine.get(f"{path}/file")
    assert file.headers["Content-Disposition"].startswith('attachment; filename="Letters.zip"')
    assert "sandbox" in file.headers["Content-Security-Policy"]
    assert strange.get(f"{path}/file").status_code == 403
    assert db.session.scalar(select(ExportJob.cancelled)) is False
