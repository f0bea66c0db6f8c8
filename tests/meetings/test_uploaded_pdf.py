"""An uploaded PDF keeps its text in Govern's PDF of the minutes."""

import json
import zlib
from dataclasses import replace
from datetime import timedelta
from io import BytesIO

import pytest
from pypdf import PdfReader

from govern.kernel import clock
from govern.meetings.actions.approval import approve
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.rules.seal import MINUTES_DOCUMENT
from govern.services.documents.handlers.rendering import pdf_document, render_copy
from govern.services.documents.queries.issued import get_issued
from govern.services.documents.rules.wording import Copy, pack_wording, unpack_wording
from govern.services.viewer.rules.renderer import Renderer
from govern.web import pdf
from tests.support.facts_page import written_up
from tests.support.meetings import START, found, hold
from tests.support.moving_in import faults_of_check
from tests.support.signing import place_in_area, sign

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("printed_once")]
PDF = "/meetings/1/minutes.pdf"


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        yield found()


@pytest.fixture
def client_of(app, house):
    def sign_in(name):
        seat = house.seats.get(f"{name}_seat")
        return app.test_client().as_user(house.people[name], f"seat:{seat}" if seat else "")

    return sign_in


@pytest.fixture
def facts(house, client_of):
    pages = '<p style="break-after: page">We met on the catamaran.</p><p>We left at noon.</p>'
    return written_up(client_of("petra"), hold(house).id, pdf.render(pdf.Document(pages)), "board.pdf")


def send_and_approve(house, facts):
    facts.send(not_secret="y")
    with clock.frozen_at(START + timedelta(days=20)):
        approve(house["staff"], get_meeting(1))


def pages_of(content):
    return [page.extract_text() for page in PdfReader(BytesIO(content)).pages]


def test_the_pages_keep_their_text_and_the_file_can_be_signed(house, client_of, facts):
    assert "catamaran" in pages_of(client_of("petra").get(PDF).data)[-2]
    send_and_approve(house, facts)
    issued = client_of("irene").get(PDF).data
    assert "noon" in pages_of(issued)[-1]

    signed = sign(issued, "Irene Sol", place=place_in_area(issued))
    answer = client_of("irene").post("/meetings/1/minutes/signatures", data={"file": (BytesIO(signed), "signed.pdf")})
    assert answer.status_code == 303
    assert client_of("hana").get(PDF).data == signed
    assert faults_of_check() == []


def test_the_pdf_of_an_item_is_withheld_with_it(house, client_of, facts):
    secret = (BytesIO(pdf.render(pdf.Document("The lawyer fears a quokka."))), "item.pdf")
    facts.keep_from(1, conflicts=f"{house.people['hana']}-{house.members['M01']}", file=secret)
    send_and_approve(house, facts)
    assert "quokka" in pages_of(client_of("irene").get(PDF).data)[-1]
    without = " ".join(pages_of(client_of("hana").get(PDF).data))
    assert ("catamaran" in without, "quokka" in without) == (True, False)


def test_a_file_that_cannot_be_joined_goes_in_as_pictures(client_of, facts, monkeypatch):
    monkeypatch.setattr(Renderer, "prepare", lambda _self, _content: None)
    pages = PdfReader(BytesIO(client_of("petra").get(PDF).data)).pages
    assert "catamaran" not in pages[-2].extract_text()
    assert pages[-2].images


def test_a_wording_of_an_earlier_release_is_stored_and_printed_as_before(house, facts):
    send_and_approve(house, facts)
    issued = get_issued(MINUTES_DOCUMENT, 1)
    stored = json.loads(zlib.decompress(pack_wording(issued.wording)))
    del stored["uploads"]
    earlier = zlib.compress(json.dumps(stored).encode())
    assert pack_wording(unpack_wording(earlier)) == earlier
    copy = Copy(replace(issued, wording=unpack_wording(earlier)))
    assert render_copy(copy) == pdf.render(pdf_document(copy))
