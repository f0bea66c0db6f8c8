"""The cluster's logo: uploaded by the secretariat, shown on mails and on papers."""

import io
import zlib

import pytest

from govern.extensions import db
from govern.services.cluster.queries import find_logo
from govern.services.notifications.actions.composing import read_letterhead
from tests.support import factories


def png(width=40, height=20):
    """A black picture, as any program writes it."""

    def chunk(kind, data):
        return len(data).to_bytes(4) + kind + data + zlib.crc32(kind + data).to_bytes(4)

    size = width.to_bytes(4) + height.to_bytes(4) + bytes([8, 0, 0, 0, 0])
    rows = zlib.compress(bytes(width + 1) * height)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", size) + chunk(b"IDAT", rows) + chunk(b"IEND", b"")


@pytest.fixture
def client(app, at_d):
    factories.cluster()
    user = factories.staff()
    db.session.commit()
    return app.test_client().as_user(user.id, "staff")


def upload(client, data, name="logo.png"):
    return client.post("/settings/logo", data={"file": (io.BytesIO(data), name)}, content_type="multipart/form-data")


def test_the_logo_is_uploaded_shown_and_removed(client):
    assert upload(client, png()).status_code == 303
    assert client.get("/settings/logo.png").data == png()
    assert read_letterhead().logo == png()
    assert 'src="/settings/logo.png"' in client.get("/settings/logo").text
    assert client.post("/settings/logo", data={"remove": "on"}).status_code == 303
    assert client.get("/settings/logo.png").status_code == 404


@pytest.mark.parametrize(
    ("data", "told"),
    [
        (b"", "Choose a PNG image"),
        (b"GIF89a", "Choose a PNG image"),
        (png(width=4000), "no more than 2,000 pixels"),
        (png() + bytes(300_000), "too large"),
    ],
)
def test_what_is_no_small_picture_is_refused_and_the_old_one_stays(client, data, told):
    upload(client, png())
    answer = upload(client, data)
    assert answer.status_code == 422
    assert told in answer.text
    assert find_logo() == png()
