"""Slow readers of one stored file, on the real web server."""

import os
import socket
from contextlib import ExitStack
from http.client import HTTPResponse
from io import BytesIO
from types import SimpleNamespace

import lxml.html
import pytest
from pypdf import PdfWriter

from govern.cli.http_server import MEGABYTE, HttpServer, Limits, serving_in_thread
from govern.extensions import db
from govern.full_export.handlers.views import fetch_download, reading_as
from govern.kernel.actor import Capacity, Role
from govern.kernel.canonical import sha256_hex
from govern.services.files.actions import downloads
from tests.support import factories, votes
from tests.support.waiting import comes_true
from tests.support.wire import connect, head

pytestmark = pytest.mark.ci


def pdf_of(size):
    writer, out = PdfWriter(), BytesIO()
    writer.add_blank_page(595, 842)
    writer.xmp_metadata = os.urandom(size)
    writer.write(out)
    return out.getvalue()


def send_document(app, content):
    """Send a message with this file, and return the request that downloads it."""
    house = votes.found(members=["M01"], weights=False)
    message = {
        "body": house.assembly.id,
        "subject": "Papers",
        "text": "Enclosed.",
        "files": (BytesIO(content), "Brochure.pdf"),
    }
    client = app.test_client().as_user(house.staff_user, "staff")
    sent = client.post("/messages/new", data=message)
    sent.request.input_stream.close()
    shown = client.get(sent.location)
    [path] = lxml.html.fromstring(shown.text).xpath('//a[contains(., "Brochure")]/@href')
    cookie = client.get_cookie(app.config["SESSION_COOKIE_NAME"])
    return head("GET", path, None, f"Cookie: {cookie.key}={cookie.value}")


def start_download(stack, port, request):
    client = stack.enter_context(connect(port))
    client.sendall(request)
    answer = stack.enter_context(HTTPResponse(client))
    answer.begin()
    return answer


@pytest.mark.slow
def test_readers_share_one_copy_which_goes_with_the_last(lite_app):
    content = pdf_of(8 * MEGABYTE)
    request = send_document(lite_app, content)
    listener = socket.create_server(("127.0.0.1", 0))
    port = listener.getsockname()[1]
    server = HttpServer(lite_app, listener, Limits(disk=30 * MEGABYTE))
    with serving_in_thread(server):
        with ExitStack() as stack:
            _gives_up, *answers = [start_download(stack, port, request) for _ in range(6)]
            assert sum(connection.buffered(on_disk=True) for connection in server.connections) == 0
            assert all(answer.read() == content for answer in answers)
        assert comes_true(lambda: sha256_hex(content) not in downloads._copies)


def test_the_full_export_gets_a_large_file_whole(lite_app):
    content = pdf_of(2 * downloads.SMALLEST_SHARED)
    send_document(lite_app, content)
    staff = factories.actor_of(factories.staff("Ada Keller"), Capacity.STAFF, Role.SECRETARIAT)
    db.session.commit()
    with reading_as(staff):
        wanted = SimpleNamespace(endpoint="attachments.show", values={"paper_id": 1}, stem="")
        assert fetch_download(wanted).content == content
