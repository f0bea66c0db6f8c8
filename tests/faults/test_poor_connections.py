"""A slow line delays only its owner, and half a form saves nothing."""

import socket
import subprocess
import sys
import time
from contextlib import ExitStack, contextmanager
from datetime import timedelta
from http.client import HTTPResponse
from urllib.parse import urlencode, urlsplit

import pytest
from sqlalchemy import select
from werkzeug.test import encode_multipart

from govern.circulars.models import Circular
from govern.cli.http_server import MEGABYTE
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from tests.faults import room
from tests.support import factories
from tests.support.ports import free_port, wait_until_up
from tests.support.wire import connect, head, read_answer

pytestmark = pytest.mark.usefixtures("true_clock")
GOVERN = "govern serve --workers 1 --port {port}"
ANOTHER_SERVER = "gunicorn --no-control-socket --threads 2 --bind 127.0.0.1:{port} govern.wsgi:app"
FORM = "application/x-www-form-urlencoded"
LONG_TEXT = " ".join(f"Point {number} of the programme is agreed." for number in range(1, 190))


@contextmanager
def serving(command, app):
    port = free_port()
    env = room.environment(app.instance_path, GOVERN_SECRET_KEY=app.secret_key)
    db.session.commit()
    with subprocess.Popen([sys.executable, "-m", *command.format(port=port).split()], env=env) as server:
        try:
            wait_until_up(f"http://127.0.0.1:{port}/help", server)
            yield port
        finally:
            server.terminate()
    assert server.returncode == 0


@pytest.mark.ci
def test_a_ballot_is_cast_beside_200_stalled_uploads_and_20_slow_downloads(lite_app):
    pair = room.sign_in(lite_app, factories.delegate(room.members(1)[0]))
    vote = room.open_one(clock.now() + timedelta(days=3))
    vote_id = vote.id
    staff = factories.actor_of(factories.staff(), Capacity.STAFF, Role.SECRETARIAT)
    scan = b"One line of the annual report.\r\n" * (17 * MEGABYTE // 32)
    [paper] = add_papers(staff, find_place("body", vote.body_id), [Upload("report.txt", scan)]).papers
    download = head("GET", f"/papers/{paper.id}", None, f"Cookie: {pair[0]}")

    with serving(GOVERN, lite_app) as port, ExitStack() as phones:
        for _phone in range(200):
            uploading = phones.enter_context(connect(port))
            uploading.sendall(head("POST", "/sign-in", 20_000, f"Content-Type: {FORM}") + b"a" * 10_000)
        for _phone in range(20):
            downloading = phones.enter_context(connect(port))
            downloading.sendall(download)
            answer = phones.enter_context(HTTPResponse(downloading))
            answer.begin()
            assert answer.length == len(scan)

        assert room.cast(urlsplit(f"http://127.0.0.1:{port}"), vote_id, pair, "yes")

        assert answer.read() == scan, "the slow are served too"
        uploading.sendall(b"a" * 10_000)
        assert read_answer(uploading)[0] == 400, "it has no form token"
        uploading.sendall(head("POST", "/sign-in", 900 * MEGABYTE, f"Content-Type: {FORM}"))
        status, page = read_answer(uploading)
        assert (status, b"up to 8 MB" in page) == (413, True)


@pytest.mark.parametrize(
    ("command", "refusal"),
    [
        pytest.param(GOVERN, b"", id="govern"),
        pytest.param(ANOTHER_SERVER, b"HTTP/1.1 400", id="another server", marks=pytest.mark.ci),
    ],
)
def test_a_form_cut_off_at_any_of_20_places_saves_nothing(lite_app, command, refusal):
    factories.delegate(room.members(1)[0])
    cookie, token = room.sign_in(lite_app, factories.staff())
    fields = {"csrf_token": token, "body": str(factories.body().id), "subject": "Programme", "text": LONG_TEXT}
    boundary, multipart = encode_multipart(fields | {"subject": "Programme in parts"})
    bodies = {FORM: urlencode(fields).encode(), f"multipart/form-data; boundary={boundary}": multipart}

    with serving(command, lite_app) as port:
        for kind, body in bodies.items():
            start = head("POST", "/messages/new", len(body), f"Content-Type: {kind}", f"Cookie: {cookie}")
            for place in range(20):
                with connect(port) as phone:
                    phone.sendall(start + body[: (len(body) - 1) * place // 19])
                    phone.shutdown(socket.SHUT_WR)
                    assert phone.recv(12) == refusal
            with connect(port) as phone:
                phone.sendall(start + body)
                assert read_answer(phone)[0] == 303
    assert db.session.scalars(select(Circular.text)).all() == [LONG_TEXT, LONG_TEXT]


def test_under_another_server_a_form_that_trickles_in_holds_no_lock(lite_app):
    pair = room.sign_in(lite_app, factories.delegate(room.members(1)[0]))
    vote_id = room.open_one(clock.now() + timedelta(days=3)).id
    with serving(ANOTHER_SERVER, lite_app) as port, connect(port) as phone:
        # A complainant's link needs no form token, so nothing else waits for the form.
        phone.sendall(head("POST", "/complaint/link", 9, f"Content-Type: {FORM}") + b"text=")
        time.sleep(1)
        assert room.cast(urlsplit(f"http://127.0.0.1:{port}"), vote_id, pair, "yes")
        phone.sendall(b"late")
        assert read_answer(phone)[0] == 404
