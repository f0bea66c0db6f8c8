"""Draw the payment of an invoice as a QR code that banking apps read, for a page and for paper."""

import base64
import struct
import zlib
from collections.abc import Sequence

from flask_babel import gettext as _
from markupsafe import Markup
lazy import segno

from govern.finance.invoices.rules.payment_codes import may_have_qr, payment_address, transfer_text
from govern.finance.invoices.rules.sender import Sender

MASK = 6
"""Every reader takes every mask. Looking for the best of the eight costs more than the rest of the code together."""
DOTS = 8
"""Pixels of a module on paper: 250 to the inch at the size of an invoice's code."""


def payment_code(sender: Sender, reference: str, minor: int, currency: str) -> Markup | None:
    """Return the QR code as SVG for a page, or None where the payment cannot have one."""
    code = _code(sender, reference, minor, currency)
    if code is None:
        return None
    return Markup(code.svg_inline(scale=4, border=2, omitsize=True, title=_("Payment code")))  # noqa: S704 - segno's own SVG


def printed_code(sender: Sender, reference: str, minor: int, currency: str) -> Markup | None:
    """Return the QR code as an image for paper; a PDF lays that out much faster than the strokes of an SVG."""
    code = _code(sender, reference, minor, currency)
    if code is None:
        return None
    source = base64.b64encode(png(code.matrix)).decode()
    return Markup('<img class="code" alt="{}" src="data:image/png;base64,{}">').format(_("Payment code"), source)


def _code(sender: Sender, reference: str, minor: int, currency: str) -> segno.QRCode | None:
    """Return the code of a SEPA transfer where there can be one, else that of the payment link."""
    if may_have_qr(currency, minor, sender.iban):
        text = transfer_text(sender, reference, minor)
    elif not (text := payment_address(sender, reference, minor, currency)):
        return None
    return segno.make_qr(text.encode(), error="m", boost_error=False, mask=MASK)


def png(modules: Sequence[Sequence[int]]) -> bytes:
    """Return a PNG of rows of modules, 1 for dark. It is grey, as WeasyPrint makes three colours of black and white."""
    light_dark = (b"\xff" * DOTS, b"\x00" * DOTS)
    side = len(modules) * DOTS
    # PNG's filter 2 with zeros says "as the line above". That packs well, and every invoice keeps its codes.
    repeated = (b"\x02" + bytes(side)) * (DOTS - 1)
    rows = b"".join(b"\x00" + b"".join([light_dark[one] for one in row]) + repeated for row in modules)
    head = struct.pack(">IIBBBBB", side, side, 8, 0, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + _chunk(b"IHDR", head) + _chunk(b"IDAT", zlib.compress(rows)) + _chunk(b"IEND", b"")


def _chunk(kind: bytes, body: bytes) -> bytes:
    return struct.pack(">I", len(body)) + kind + body + struct.pack(">I", zlib.crc32(kind + body))
