"""What the HTTP server holds for slow clients, and the bounds on that."""

import resource
import socket
import tempfile
import threading
from contextlib import ExitStack
from http.client import HTTPResponse

import pytest

from govern.cli import http_server
from govern.cli.first_start.uploads import LARGEST_BACKUP
from govern.cli.http_server import LARGEST_BODY, MEGABYTE, HttpServer, Limits, serving_in_thread
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.web.transaction import BESIDE_FILES
from tests.support.waiting import comes_true
from tests.support.wire import connect, head, read_answer

pytestmark = pytest.mark.ci

DOCUMENT = 12 * MEGABYTE


class Echo:
    """Answers with the length of the body that it got."""

    def __init__(self):
        self.asked = threading.Event()
        self.may_answer = threading.Event()

    def largest_body(self, path):
        return 1000 if path == "/small" else LARGEST_BODY

    def __call__(self, environ, start_response):
        self.asked.set()
        if environ["PATH_INFO"] == "/slow":
            self.may_answer.wait(30)
        start_response("200 OK", [])
        if environ["PATH_INFO"] == "/document":
            return [bytes(DOCUMENT)]
        return [str(len(environ["wsgi.input"].read())).encode()]


class Served:
    def __init__(self, stack, limits):
        listener = socket.create_server(("127.0.0.1", 0))
        self.stack = stack
        self.port = listener.getsockname()[1]
        self.app = Echo()
        self.server = HttpServer(self.app, listener, limits)
        self.serving = stack.enter_context(ExitStack())
        self.serving.enter_context(serving_in_thread(self.server))

    def send(self, data):
        client = self.stack.enter_context(connect(self.port))
        client.sendall(data)
        return client

    def stall_upload(self, start, length):
        """Send the start of a body, and wait until the server has read it: its silence counts from then.

        ``sendall`` returns once the kernel has the bytes, and the server reads all its connections by turns.
        """
        client = self.send(head("POST", "/", length) + start)
        assert comes_true(lambda: self.body_bytes_read(client) == len(start))
        return client

    def body_bytes_read(self, client):
        for connection in self.server.connections:
            if connection.addr == client.getsockname() and connection.request is not None:
                return connection.request.body_bytes_received
        return 0

    def addresses(self):
        return {connection.addr for connection in self.server.connections}

    def keeps(self, *clients):
        """Whether it comes to have exactly these connections."""
        wanted = {client.getsockname() for client in clients}
        return comes_true(lambda: self.addresses() == wanted)

    def download(self):
        client = self.send(head("GET", "/document"))
        answer = HTTPResponse(client)
        self.stack.callback(answer.close)
        answer.begin()
        answer.peek(1)
        return client, answer


@pytest.fixture
def serve():
    with ExitStack() as stack:
        yield lambda **limits: Served(stack, Limits(**limits))


def test_the_server_takes_what_the_forms_offer():
    assert MOST_AT_ONCE + BESIDE_FILES < LARGEST_BODY
    assert Limits().disk > LARGEST_BACKUP + MEGABYTE


def test_too_large_a_body_is_answered_before_it_comes_and_is_never_read_as_a_request(serve):
    body = head("GET", "/document") * 100
    client = serve().send(head("POST", "/small", len(body)) + body[:70])
    assert read_answer(client) == (200, b"0")
    client.sendall(body[70:] + head("POST", "/large", len(body)) + body)
    assert read_answer(client) == (200, str(len(body)).encode())


def test_a_connection_is_served_beside_a_thousand_others(serve):
    served = serve()
    for _other in range(1024):  # select() can watch no descriptor beyond these
        served.stack.enter_context(socket.socket())
    assert read_answer(served.send(head("POST", "/small", 3) + b"yes")) == (200, b"3")


def test_a_client_that_asks_first_is_not_invited_to_send_too_much(serve):
    client = serve().send(head("POST", "/small", 5000, "Expect: 100-continue"))
    assert read_answer(client) == (200, b"0")
    assert client.recv(1) == b""


def test_a_body_of_unknown_length_has_the_same_limit(serve):
    client = serve().send(head("POST", "/small", None, "Transfer-Encoding: chunked") + b"fff\r\n" + bytes(2000))
    assert read_answer(client)[0] == 413


def test_a_ballot_needs_no_temporary_file_even_after_a_download(serve, monkeypatch, tmp_path):
    client, answer = serve().download()
    assert len(answer.read()) == DOCUMENT
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path / "missing"))
    client.sendall(head("POST", "/ballots", 200_000) + bytes(200_000))
    assert read_answer(client) == (200, b"200000")


@pytest.mark.slow
def test_silent_clients_are_closed_but_not_one_that_waits_for_us(serve):
    served = serve(idle_seconds=0.5)
    waiting = served.send(head("GET", "/slow"))
    served.send(b"")
    served.send(head("POST", "/", 100) + b"half")
    served.download()
    assert served.keeps(waiting)
    served.app.may_answer.set()
    assert read_answer(waiting) == (200, b"0")


@pytest.mark.slow
def test_stalled_connections_make_room_for_a_new_one(serve):
    served = serve(connections=20)
    for _phone in range(24):
        served.send(head("POST", "/", 100))
    assert read_answer(served.send(head("GET", "/"))) == (200, b"0")
    assert len(served.server.connections) <= 20


@pytest.mark.parametrize(("limit", "size"), [("memory", MEGABYTE // 2), ("disk", 2 * MEGABYTE)])
def test_beyond_a_limit_the_upload_goes_that_is_silent_for_longest_and_never_a_ballot(serve, limit, size):
    served = serve(**{limit: size * 5 // 2})
    ballot = served.stall_upload(b"choice=", length=10)
    uploads = [served.stall_upload(bytes(size), length=size + 1) for _phone in range(3)]
    assert served.keeps(ballot, *uploads[1:])
    ballot.sendall(b"yes")
    assert read_answer(ballot) == (200, b"10")


@pytest.mark.slow
def test_downloads_count_towards_the_temporary_disk(serve):
    served = serve(disk=DOCUMENT * 7 // 2)
    downloads = [served.download() for _phone in range(4)]
    # Any of them may be the one to go: a thread notes activity when it ends, which may be after the next has begun.
    assert comes_true(lambda: len(served.addresses()) == 3)
    kept = served.addresses()
    sizes = [len(answer.read()) for client, answer in downloads if client.getsockname() in kept]
    assert sizes == [DOCUMENT] * 3


@pytest.mark.slow
def test_stopping_lets_a_request_end_that_is_under_way(serve):
    served = serve()
    client = served.send(head("GET", "/slow"))
    served.app.asked.wait(30)
    threading.Timer(1, served.app.may_answer.set).start()
    served.serving.close()
    assert read_answer(client) == (200, b"0")
    with pytest.raises(ConnectionRefusedError):
        connect(served.port)


@pytest.mark.parametrize(("hard", "has_room"), [(resource.RLIM_INFINITY, True), (1024, False)])
def test_the_limit_of_open_files_is_raised_as_far_as_the_system_allows(monkeypatch, hard, has_room):
    asked = []
    monkeypatch.setattr(resource, "getrlimit", lambda _kind: (256, hard))
    monkeypatch.setattr(resource, "setrlimit", lambda _kind, limits: asked.append(limits))
    connections = http_server._allow_connections(2000)
    ((soft, still_hard),) = asked
    assert (connections == 2000, soft == 1024, still_hard) == (has_room, not has_room, hard)
    assert 256 < connections * http_server.FILES_OF_A_CONNECTION + http_server.OTHER_FILES <= soft
