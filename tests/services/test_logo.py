"""The cluster's logo: uploaded by the secretariat as any common image, and shown on pages, emails and documents."""

import io
import os
import re

import pytest
from PIL import ExifTags, Image, ImageCms, ImageDraw
from sqlalchemy import select
from werkzeug.datastructures import FileStorage
from werkzeug.test import encode_multipart

from govern.extensions import db
from govern.services.cluster.queries import find_logo
from govern.services.documents.models import IssuedDocument
from govern.services.files.queries import content_of, get_file
from govern.services.notifications.actions.composing import read_letterhead
from tests.support import factories
from tests.support.payers import bill, two_hotels

pytestmark = pytest.mark.ci

RED, BLUE = (200, 0, 0), (0, 0, 200)


def saved(picture, kind="PNG", **options):
    out = io.BytesIO()
    picture.save(out, kind, **options)
    return out.getvalue()


def flag(width=80, height=40):
    """Red on the left, blue on the right."""
    picture = Image.new("RGB", (width, height), RED)
    picture.paste(BLUE, (width // 2, 0, width, height))
    return picture


def kept():
    return Image.open(io.BytesIO(find_logo()), formats=["PNG"])


def colour_at(x, y):
    return pytest.approx(kept().convert("RGB").getpixel((x, y)), abs=12)


@pytest.fixture
def client(app, at_d):
    factories.cluster()
    user = factories.staff()
    db.session.commit()
    return app.test_client().as_user(user.id, "staff")


def upload(client, data):
    # Encoded here, because the test client leaves the temporary file of a large upload open.
    boundary, body = encode_multipart({"file": FileStorage(io.BytesIO(data), "logo")})
    return client.post("/settings/logo", data=body, content_type=f"multipart/form-data; boundary={boundary}")


def logos_on(page):
    return set(re.findall(r'<img class="logo" src="([^"]+)"', page.text))


def test_the_logo_is_in_the_header_at_sign_in_and_in_emails_until_it_is_removed(app, client):
    assert upload(client, saved(flag())).status_code == 303
    (address,) = logos_on(client.get("/members/"))
    visitor = app.test_client()
    assert logos_on(visitor.get("/sign-in")) == {address}
    assert visitor.get(address).data == read_letterhead().logo == find_logo()

    assert client.post("/settings/logo", data={"remove": "on"}).status_code == 303
    assert logos_on(client.get("/members/")) == logos_on(visitor.get("/sign-in")) == set()
    assert client.get("/settings/logo.png").status_code == 404


def test_a_browser_keeps_the_logo_and_still_sees_a_new_one_at_once(client):
    upload(client, saved(flag()))
    (first,) = logos_on(client.get("/members/"))
    headers = client.get(first).headers
    assert ("immutable" in headers["Cache-Control"], headers.get("Vary")) == (True, None)
    upload(client, saved(flag(40, 40)))
    assert logos_on(client.get("/members/")).isdisjoint({first})
    for address in (first, "/settings/logo.png"):
        assert client.get(address).headers["Cache-Control"] == "no-cache"


@pytest.mark.parametrize(
    ("kind", "mode"),
    [("JPEG", "RGB"), ("JPEG", "CMYK"), ("GIF", "RGB"), ("WEBP", "RGB"), ("BMP", "RGB"), ("TIFF", "CMYK")],
)
def test_common_images_keep_their_colours(client, kind, mode):
    assert upload(client, saved(flag().convert(mode), kind)).status_code == 303
    assert (colour_at(10, 20), colour_at(70, 20)) == (RED, BLUE)


def test_a_scan_with_16_bits_keeps_its_greys(client):
    upload(client, saved(Image.new("I;16", (40, 40), 100 * 256), "TIFF"))
    assert colour_at(5, 5) == (100, 100, 100)


@pytest.mark.slow
def test_a_large_photo_is_turned_upright_made_small_and_loses_its_metadata(client):
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    exif[ExifTags.Base.Artist] = "Petra Lund"
    photo = saved(flag(8000, 6000), "JPEG", exif=exif) + bytes(10_000_000)
    assert upload(client, photo).status_code == 303
    assert kept().size == (180, 240)
    assert (colour_at(90, 10), colour_at(90, 230)) == (RED, BLUE)
    assert (kept().info, dict(kept().getexif())) == ({}, {})


def test_a_busy_picture_stays_small_enough_for_every_email(client):
    upload(client, saved(Image.frombytes("RGB", (320, 240), os.urandom(320 * 240 * 3))))
    assert len(find_logo()) < 80_000


@pytest.mark.parametrize(("ink", "corner"), [("navy", 0), ("white", 255)])
def test_transparency_stays_unless_the_logo_would_vanish_on_white(client, ink, corner):
    ring = Image.new("RGBA", (300, 300))
    ImageDraw.Draw(ring).ellipse((100, 100, 199, 199), outline=ink, width=10)
    upload(client, saved(ring))
    assert kept().width < 150  # without its empty margin
    assert kept().getpixel((0, 0))[3] == corner


def test_a_very_wide_logo_cannot_push_an_email_or_a_letterhead_apart(client):
    upload(client, saved(flag(1200, 40)))
    assert kept().size == (1200, 200)


@pytest.mark.parametrize(
    ("make", "told"),
    [
        (lambda: b"", "cannot be read as an image"),
        (lambda: b'<svg xmlns="http://www.w3.org/2000/svg"/>', "Save the logo as a PNG"),
        (lambda: saved(flag(800, 400), "JPEG")[:2000], "cannot be read as an image"),
        (lambda: saved(Image.new("RGBA", (9, 9))), "is empty"),
        (lambda: saved(Image.new("1", (7000, 7000))), "too large"),
        (lambda: saved(flag()) + bytes(20 * 1024 * 1024), "20 MB or smaller"),
    ],
)
def test_what_cannot_be_used_is_refused_and_the_old_logo_stays(client, make, told):
    upload(client, saved(flag()))
    before = find_logo()
    answer = upload(client, make())
    assert answer.status_code == 422
    assert told in answer.text
    assert find_logo() == before


@pytest.mark.parametrize("broken", [False, True])
def test_colours_are_read_by_the_files_profile_unless_that_is_broken(client, broken):
    usual = ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes()
    # A profile in which red and blue have changed places.
    swapped = usual.replace(b"rXYZ", b"----").replace(b"bXYZ", b"rXYZ").replace(b"----", b"bXYZ")
    assert upload(client, saved(flag(), icc_profile=swapped[:40] if broken else swapped)).status_code == 303
    assert colour_at(5, 5) == (RED if broken else BLUE)


def test_issued_documents_share_the_logo_of_their_day_and_keep_it(app, at_d):
    two_hotels()
    client = app.test_client().as_user(factories.staff(), "staff")
    upload(client, saved(flag()))
    first = find_logo()
    bill()
    upload(client, saved(flag(60)))
    (logo_id,) = set(db.session.scalars(select(IssuedDocument.logo_id)))
    assert content_of(get_file(logo_id)) == first != find_logo()
