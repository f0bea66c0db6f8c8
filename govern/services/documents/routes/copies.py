"""Hand out issued documents. The package they belong to has decided that the reader may have them."""

from flask import make_response
from werkzeug.wrappers import Response

from govern.services.documents.handlers.rendering import print_html, render_copy
from govern.services.documents.queries.signatures import find_current_file
from govern.services.documents.rules.wording import Copy
from govern.services.files.queries import get_file
from govern.services.files.routes import send_file, send_made_pdf, why_no_pdf
from govern.web.headers import POLICY

PRINT_POLICY = POLICY.replace("img-src 'self'", "img-src data:")
"""An issued document carries its logo and payment codes in itself."""


def send_print(copy: Copy) -> Response:
    """Answer with a copy as a page to print."""
    response = make_response(print_html(copy, why_no_pdf()))
    response.headers["Content-Security-Policy"] = PRINT_POLICY
    return response


def send_copy(copy: Copy, instead: str) -> Response:
    """Answer with the PDF of a copy or, where the server cannot make any, lead to the page to print at ``instead``."""
    signed = find_current_file(copy)
    if signed is not None:
        return send_file(get_file(signed.file_id), inline=True)
    return send_made_pdf(lambda: render_copy(copy), copy.issued.wording.file_name, instead)
