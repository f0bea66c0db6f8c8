"""Authors' documents to vote on, and what a page shows of them."""

from functools import cache
from hashlib import sha256
from io import BytesIO
from urllib.parse import urlsplit

from flask import current_app
from lxml import html
from pypdf import PdfWriter

from tests.support.mailbox import Mailbox
from tests.support.word_files import line, row, word

BLACK_BAR = "0 g 48 796 73 15 re f "
"""Covers "Greta Wendelin" at the start of a page."""


def pdf(*pages, size="595 842", under="", over="", catalog=""):
    """A PDF with these lines on each page, between what is drawn ``under`` and ``over`` them.

    A page without any is as good as a scan.
    """
    kids = " ".join(f"{3 + 2 * place} 0 R" for place in range(len(pages)))
    objects = [f"<</Type/Catalog/Pages 2 0 R{catalog}>>", f"<</Type/Pages/Count {len(pages)}/Kids[{kids}]>>"]
    font = "/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>"
    for lines in pages:
        text = "".join(f"({words}) Tj T* " for words in lines)
        drawn = f"{under}BT /F 10 Tf 12 TL 50 800 Td {text}ET\n{over}"
        objects.append(f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 {size}]{font}/Contents {len(objects) + 2} 0 R>>")
        objects.append(f"<</Length {len(drawn)}>>\nstream\n{drawn}endstream")
    content = "%PDF-1.7\n"
    table = f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, body in enumerate(objects, 1):
        table += f"{len(content):010} 00000 n \n"
        content += f"{number} 0 obj\n{body}\nendobj\n"
    trailer = f"trailer<</Size {len(objects) + 1}/Root 1 0 R>>\nstartxref\n{len(content)}\n%%EOF"
    return f"{content}{table}{trailer}".encode()


def with_annotation(content, annotation):
    writer = PdfWriter(clone_from=BytesIO(content))
    writer.add_annotation(0, annotation)
    file = BytesIO()
    writer.write(file)
    return file.getvalue()


@cache  # a ZIP archive holds the time, so the same call would give another file
def care_code(hours=48, doctor=("X", ""), more=""):
    """A Word file with two duties, and a table that says whether hospitals or clinics need a doctor."""
    head = row(line("Duty"), line("Hospitals"), line("Clinics"))
    ticks = row(line("Doctor on call"), *map(line, doctor))
    duties = [
        f"1.1 Members must send the letter within {hours} hours.",
        "1.2 Members must keep records for five years.",
    ]
    return word("".join(map(line, duties)) + f"<tbl>{head}{ticks}</tbl>{more}")


def as_upload(content):
    return BytesIO(content), "Care code.pdf" if content.startswith(b"%PDF") else "Care code.docx"


def hash_of(content):
    return sha256(content).hexdigest()


def last_call(person):
    """The newest email that leads this person to a ballot."""
    return [mail for mail in Mailbox().take(to=person.email) if "ballot-link" in mail.text][-1]


def follow_link(call):
    """A browser that has come in by the link in this email."""
    browser = current_app.test_client()
    assert browser.post(urlsplit(call.button).path).status_code == 303
    return browser


def open_papers(browser, ballot):
    """Open each document and picture that a ballot offers, and return the ways back from those that are pages."""
    addresses = html.fromstring(browser.get(ballot).text).xpath("//main//@href | //main//@src")
    ways_back = []
    for address in addresses:
        if address.startswith("/papers/") and "/on/" not in address:
            answer = browser.get(address)
            assert answer.status_code == 200, address
            if answer.mimetype == "text/html":
                ways_back.append(html.fromstring(answer.text).get_element_by_id("way-back").get("href"))
    return ways_back


def _words(element):
    return " ".join(element.text_content().split())


def shown_document(client, address):
    """The address at which the document of a page is read, the file that is offered, and the listed amendments."""
    [shown] = html.fromstring(client.get(address).text).xpath("//*[@data-document]")
    read, file = shown.xpath("./p[@class='row']//a/@href")
    amendments = [_words(item) for item in shown.xpath(".//*[@data-amendments]//li/p[1]")]
    return urlsplit(read).path, client.get(file).data, amendments


def file_changes(page):
    """Of each comparison of two files: what was compared, the added words, and the addresses of both."""
    found = []
    for comparison in html.fromstring(page.text).xpath("//*[@data-file-changes]"):
        [compared] = comparison.xpath(".//@data-compared")
        added = [words.strip() for words in comparison.xpath(".//ins/span[1]/following-sibling::text()[1]")]
        found.append((compared, added, [urlsplit(link).path for link in comparison.xpath(".//a/@href")]))
    return found
