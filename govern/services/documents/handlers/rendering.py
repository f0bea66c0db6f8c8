"""Turn a template into a wording, and a copy into a page or a PDF."""

from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import Any

from flask import current_app
from flask_babel import force_locale, get_locale

from govern.kernel.local_country import chosen_country, written_as_in
from govern.services.cluster.queries import get_cluster
from govern.services.documents.rules.wording import MAIN, Copy, EmbeddedFile, Wording, with_parts
from govern.services.files.queries import read_contents
from govern.services.viewer.handlers import render_joined
from govern.services.viewer.rules.renderer import Joined
from govern.web import pdf
from govern.web.pdf import Attachment, Document, render_document, render_print

FRAME = "documents/issued.html"
JOINED_PART = "documents/joined_part.html"


@contextmanager
def as_issued(earlier: Wording | None = None) -> Iterator[None]:
    """Inside, language and country are the cluster's, whoever is signed in, or those of an ``earlier`` document."""
    cluster = get_cluster()
    language = earlier.language if earlier else cluster.locale
    country = earlier.country if earlier else cluster.country
    with force_locale(language), written_as_in(country):
        yield


def draft_wording(
    template: str, *, file_name: str, files: Sequence[EmbeddedFile] = (), xmp: Sequence[str] = (), **context: Any
) -> Wording:
    """Render the blocks of a template that extends ``documents/paper.html``; call it inside ``as_issued``.

    Pictures must be ``data:`` addresses: the page to print and the PDF are made of the same HTML.
    """
    sender = context["sender"]
    return Wording(
        file_name=file_name,
        language=str(get_locale()),
        country=chosen_country(),
        sender_name=sender.seller,
        sender_address=sender.address,
        title=draft_block(template, "title", **context),
        to=draft_block(template, "to", **context),
        facts=draft_block(template, "facts", **context),
        foot=draft_part("documents/foot.html", **context),
        parts={MAIN: draft_block(template, MAIN, **context)},
        files=files,
        xmp=xmp,
    )


def draft_block(template: str, block: str, **context: Any) -> str:
    """Render one block of a template; "" where the template leaves it out."""
    found = current_app.jinja_env.get_template(template)
    if block not in found.blocks:
        return ""
    return "".join(found.blocks[block](found.new_context(context))).strip()


def draft_part(template: str, **context: Any) -> str:
    """Render a template that is a part of a document."""
    return current_app.jinja_env.get_template(template).render(**context).strip()


def render_copy(copy: Copy) -> bytes:
    """Return the PDF of a copy with the uploaded PDF files in it; the same copy always gives the same bytes."""
    wording = copy.issued.wording
    # A file is withheld together with its part.
    uploads = {f"upload-{place}": each for place, each in enumerate(wording.uploads) if each.part in wording.parts}
    if not uploads:
        return pdf.render(pdf_document(copy))
    contents = read_contents([upload.sha256 for upload in uploads.values()])

    def make_frame(joinable: Mapping[str, Joined]) -> Document:
        parts = dict(wording.parts)
        for name, joined in joinable.items():
            upload = uploads[name]
            parts[upload.part] = draft_part(JOINED_PART, name=name, joined=joined, about=upload.about)
        return pdf_document(replace(copy, issued=with_parts(copy.issued, parts)))

    return render_joined({name: contents[upload.sha256] for name, upload in uploads.items()}, make_frame)


def pdf_document(copy: Copy) -> Document:
    """Return what becomes the PDF of a copy, in which an uploaded PDF is only pictures; always the same bytes."""
    wording = copy.issued.wording
    with as_issued(wording):
        html = render_document(FRAME, **_frame_context(copy))
    attachments = [Attachment(*file) for file in (*wording.files, *copy.files)]
    return Document(html, attachments, wording.xmp, signable=True)


def print_html(copy: Copy, notice: str = "") -> str:
    """Return a copy as a page to print; ``notice`` stands above it on the screen only."""
    with as_issued(copy.issued.wording):
        return render_print(FRAME, notice=notice, **_frame_context(copy))


def _frame_context(copy: Copy) -> dict[str, Any]:
    wording = copy.issued.wording
    logo = ""
    if copy.issued.logo:
        logo = f"data:image/png;base64,{b64encode(copy.issued.logo).decode()}"
    additions = sorted(copy.additions, key=lambda addition: addition.day)
    return {
        "language": wording.language,
        "wording": wording,
        "sender": {"seller": wording.sender_name, "address": wording.sender_address},
        "issued_logo": logo,
        "incomplete": copy.incomplete,
        "corrections": [addition for addition in additions if addition.corrects],
        "remarks": [addition for addition in additions if not addition.corrects],
    }
