"""The minutes of a board, as its secretary would write them."""

from io import BytesIO
from zipfile import ZipFile

TITLES = ("Last minutes", "Finances", "Insurance", "New accountant", "Website", "Any other business")
MINUTES = """Held on the catamaran.

Present: Irene (chair), Hana. Excused: Owen.

## 1. Last minutes

Approved.

## 2. Finances

The balance is EUR 39,356. Action: Hana to chase two late payers.

## 3. Insurance

Decided, unanimously: we take the liability policy. Action: Petra to sign it.

## 4. New accountant

Decided, 2 to 0: Vine keeps our books from April.

## 5. Website

Action: Irene to update the list of members.

## 6. Any other business

None."""


def odt(body, styles=""):
    content = (
        '<o:document-content xmlns:o="urn:oasis:names:tc:opendocument:xmlns:office:1.0"'
        ' xmlns="urn:oasis:names:tc:opendocument:xmlns:text:1.0">'
        f"<o:automatic-styles>{styles}</o:automatic-styles><o:body><o:text>{body}</o:text></o:body></o:document-content>"
    )
    file = BytesIO()
    with ZipFile(file, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.text")
        archive.writestr("content.xml", content)
    return file.getvalue()


def minutes_as_odt():
    blocks = MINUTES.split("\n\n")
    return odt("".join(f"<h>{block[3:]}</h>" if block.startswith("#") else f"<p>{block}</p>" for block in blocks))
