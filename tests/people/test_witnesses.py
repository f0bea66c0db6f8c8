"""A witness that others wrote cosigns the demo's log, and their verifier reads what we export."""

from contextlib import ExitStack
from datetime import timedelta
from threading import Thread
from wsgiref.simple_server import make_server

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.zips import unpack
from govern.overview.queries.dossier import bundle
from govern.overview.rules.verification import check_checkpoints, verify
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.actions import end_alarms, note_restored
from govern.people.installation.rules import Event
from govern.people.witnesses.actions import send_heads
from govern.people.witnesses.models import Witness
from govern.people.witnesses.queries import list_witnesses
from govern.people.witnesses.rules import Fault
from govern.services.audit.queries import find_latest_head
from govern.services.audit.queries.checkpoints import find_log_key
from govern.services.audit.rules.heads import WITNESS, Key, parse_witness_key
from govern.services.notifications.models import Mail
from govern.voting.votes.models import Decision
from tests.support import factories, peers
from tests.support.audit import rewrite_log, seal_all, write
from tests.support.pages import text_in

NEW = "/audit/witnesses/new"
STRANGER = Key("witness.example.org/w1", WITNESS, bytes(range(32)))


@pytest.fixture
def admin(demo_app):
    client = demo_app.test_client().as_user(factories.staff("Ada Keller", Role.ADMIN), "staff")
    seal_all()
    return client


@pytest.fixture
def witness(admin, tmp_path):
    """Address and key of one that has signed, and a way to stop it."""
    with ExitStack() as running:
        address, key = running.enter_context(peers.witness(tmp_path / "witness", find_log_key()))
        assert admin.post(NEW, data={"address": address, "key": STRANGER}).status_code == 422
        assert admin.post(NEW, data={"address": f"{address}/elsewhere", "key": key}).status_code == 422
        assert admin.post(NEW, data={"address": f"{address}/", "key": f" {key} "}).status_code == 303
        yield address, key, running.close


def work(hours=0):
    """(fault, whether the witness has signed the newest head) after a round of the worker."""
    seal_all()
    with clock.frozen_at(clock.now() + timedelta(hours=hours)):
        send_heads()
    [(found, signed)] = list_witnesses()
    return found.fault, signed.size == find_latest_head().size


def told():
    return sorted(db.session.scalars(select(Mail.user_id).where(Mail.key.startswith("witness:"))))


@pytest.mark.peers
def test_a_witness_cosigns_and_a_verifier_accepts_checkpoint_and_proofs(admin, witness, tmp_path):
    _address, key, stop = witness
    assert work() == (None, True)
    decision = db.session.get(Decision, 1)
    number, vote_id, data = decision.number, decision.vote_id, bundle([decision], in_folders=False)
    files = unpack(data)
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    keys = "--vkey-file", "checkpoint.vkey", "--witness-key", key, "--quorum", "1"
    assert peers.run("aics-tlog", "verify-checkpoint", "--note", "checkpoint", *keys, cwd=tmp_path).returncode == 0
    for name in ("decision.tlog-proof", "witness-1.tlog-proof"):
        proof, note = files[name].decode().split("\n\n", 1)
        _format, index, *path = proof.split("\n")
        (tmp_path / "path").write_text("\n".join(path))
        (tmp_path / "note").write_text(note)
        assert peers.run("aics-tlog", "verify-checkpoint", "--note", "note", *keys, cwd=tmp_path).returncode == 0
        asked = "verify-inclusion", "--index", index.split()[1], "--proof", "path", "--checkpoint", "note", *keys
        for leaf, holds in (("decision.entry", True), ("decision.json", False)):
            done = peers.run("aics-tlog", *asked, "--leaf", leaf, cwd=tmp_path)
            assert (done.returncode == 0) is holds, done.stdout + done.stderr

    report = verify(data, cosigners=[parse_witness_key(key)])
    assert (report.faults, report.trust, sum(key in line for line in report.checked)) == ([], "", 1)
    assert len(verify(data, cosigners=[STRANGER]).faults) == 1
    for name, forged in (
        ("witness-1.vkey", f"{STRANGER}\n".encode()),
        ("decision.entry", files["decision.entry"] + b" "),
    ):
        outcomes = check_checkpoints(files | {name: forged}, find_latest_head(), [""], [])
        assert any(fault.startswith("witness-1.tlog-proof:") for holds, _said, fault in outcomes if not holds)

    stop()
    write(1)
    assert (work(), told()) == ((Fault.AWAY, False), [])
    assert admin.post("/audit/witnesses/1/remove").status_code == 303
    assert (list_witnesses(), len(told()) > 2) == ([], True)
    assert admin.get(f"/votes/{vote_id}/certificate").text.count('class="witness"') == 1
    assert key in text_in(admin.get(f"/decisions/{number}/certificate"), "remark-1")
    seal_all()
    assert (
        verify(bundle([db.session.get(Decision, 1)], in_folders=True), cosigners=[parse_witness_key(key)]).faults == []
    )


@pytest.mark.peers
def test_a_witness_refuses_a_rewritten_log_and_auditor_and_chair_are_told_once(demo_app, admin, witness, tmp_path):
    address, key, _stop = witness
    assert work() == (None, True)
    rewrite_log()
    note_restored()
    assert work() == (None, False)  # a copy that may be a trial asks nobody
    end_alarms(Event.RESTORED)
    assert work() == work(hours=2) == (Fault.OTHER_PAST, False)
    today = clock.now().date()
    assert told() == [user.id for user in list_holders({Role.AUDITOR, Role.CHAIR, Role.ADMIN}, today)]
    assert find_log_key().name in peers.run("aics-witness", "evidence", cwd=tmp_path / "witness").stdout
    auditor = demo_app.test_client().as_user(list_holders({Role.AUDITOR}, today)[0], "office")
    assert 'href="/audit/witnesses' in auditor.get("/").text
    assert 'class="note bad"' in auditor.get("/audit/witnesses").text

    # The way out, as the manual has it.
    assert admin.post(NEW, data={"address": address, "key": key}).status_code == 422
    assert admin.post("/audit/witnesses/1/remove").status_code == 303
    with peers.witness(tmp_path / "anew", find_log_key()) as (address, key):
        assert admin.post(NEW, data={"address": address, "key": key}).status_code == 303
        assert work() == (None, True)
    assert 'href="/audit/witnesses' not in auditor.get("/").text


def test_a_redirect_of_a_witness_is_not_followed(admin):
    asked = []

    def answer(environ, start):
        asked.append((environ["PATH_INFO"], environ["wsgi.input"].read(int(environ["CONTENT_LENGTH"] or 0))[:7]))
        start("302 Found", [("Location", "/inside")])
        return []

    with make_server("127.0.0.1", 0, answer) as server:
        Thread(target=server.serve_forever, args=[0.01]).start()
        refused = admin.post(NEW, data={"address": f"http://127.0.0.1:{server.server_port}", "key": STRANGER})
        server.shutdown()
    assert (refused.status_code, asked) == (422, [("/add-checkpoint", b"old 0\n\n")])


def test_a_witness_that_cannot_be_asked_is_not_kept(admin):
    nobody = f"http://127.0.0.1:{peers.free_port()}"
    for address, key in ((nobody, STRANGER), (nobody, "w+1+2"), ("ftp://127.0.0.1", STRANGER), ("witness", STRANGER)):
        refused = admin.post(NEW, data={"address": address, "key": key})
        assert (refused.status_code, f'value="{address}"' in refused.text) == (422, True)
    assert db.session.scalar(select(Witness)) is None
    assert find_log_key().name in admin.get("/audit/witnesses").text
