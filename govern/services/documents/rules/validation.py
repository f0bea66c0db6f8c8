"""Judge what was added to a PDF of ours. Needs the extra: import it only behind ``check_installed``.

Nothing here asks whether a certificate is trusted or revoked, and nothing uses the network.
"""

import logging
from collections.abc import Iterator
from datetime import datetime
from io import BytesIO
from typing import Any, NamedTuple

from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.diff_analysis import (
    DEFAULT_DIFF_POLICY,
    DiffResult,
    FormUpdatingRule,
    ModificationLevel,
    SigFieldCreationRule,
    SigFieldModificationRule,
    StandardDiffPolicy,
)
from pyhanko.sign.validation import (
    EmbeddedPdfSignature,
    SignatureCoverageLevel,
    validate_pdf_signature,
    validate_pdf_timestamp,
)
from pyhanko_certvalidator import ValidationContext
from pypdf import PdfReader

from govern.kernel.errors import GovernError, InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.services.documents.rules.signatures import Signature

# pyHanko logs a traceback for every certificate that leads to no trusted root, and we give it none.
logging.getLogger("pyhanko").setLevel(logging.CRITICAL)

MOST_ADDED = 3 * MEGABYTE
MOST_REVISIONS = 20
"""Of one upload. Each signature is compared with every later revision, so the cost grows with their square."""
AREA_CORNERS = ("signatures-from", "signatures-to")
"""Ids in the template ``documents/signing.html``, which become named destinations of the PDF."""
LEEWAY = 3
"""Points (about 1 mm) by which a box drawn by hand may overlap the border of the area."""
NO_ZOOM_NO_ROTATE = 0b11000
"""Flags with which a reader draws an annotation somewhere else than its rectangle says."""
ONLY_SIGNATURES = StandardDiffPolicy(
    global_rules=DEFAULT_DIFF_POLICY.global_rules,
    form_rule=FormUpdatingRule(
        field_rules=[SigFieldCreationRule(), SigFieldModificationRule()],
        # What pyHanko allows after a signature, and the flag with which the first one says that there are any.
        ignored_acroform_keys={"/Fields", "/DR", "/DA", "/Q", "/NeedAppearances", "/SigFlags"},
    ),
)

CHANGED = _("This file contains changes other than signatures. Download the PDF again, and add only your signature.")
BROKEN = _(
    "One of the signatures is invalid, because the file was changed after signing. Download the PDF and sign it again."
)
OUTSIDE = _(
    "A signature is outside the signature area and could cover text. Download the PDF again, "
    "and sign inside the dashed box at the end."
)
UNSIGNED = _("This file has no new signature. Sign it with your own software first, then upload the signed file.")


class Box(NamedTuple):
    """A rectangle on a page (from 0), in points from the lower left corner."""

    page: int
    left: float
    bottom: float
    right: float
    top: float

    def holds(self, other: Box) -> bool:
        across = self.left - LEEWAY <= other.left and other.right <= self.right + LEEWAY
        upward = self.bottom - LEEWAY <= other.bottom and other.top <= self.top + LEEWAY
        return self.page == other.page and across and upward


def read_new_signatures(original: bytes, signed: bytes, now: datetime) -> list[Signature]:
    """Return the signatures that ``signed`` adds to ``original``, with whose bytes it begins.

    InputError says why, unless they are all that was added, match the file, and are drawn in the area for them.
    """
    if len(signed) - len(original) > MOST_ADDED:
        raise InputError(
            _(
                "The signatures add more than %(size)s MB. Sign again with a smaller image.",
                size=MOST_ADDED // MEGABYTE,
            )
        )
    try:
        return _read_new_signatures(original, signed, now)
    except GovernError:
        raise
    except Exception as error:  # a damaged PDF makes its readers raise errors of every kind
        raise InputError(_("This file is damaged. Download the PDF and sign it again.")) from error


def _read_new_signatures(original: bytes, signed: bytes, now: datetime) -> list[Signature]:
    before = _open(original)
    reader = _open(signed)
    base = before.xrefs.total_revisions - 1
    _check_continues(before, reader, base)

    new = [signature for signature in reader.embedded_regular_signatures if signature.signed_revision > base]
    if any(signature.docmdp_level is not None for signature in new):
        raise InputError(
            _(
                "This signature locks the document so that others cannot sign. Sign again without locking"
                " or certifying it."
            )
        )
    if not _only_signs(ONLY_SIGNATURES.review_file(reader, base)):
        raise InputError(CHANGED)
    if not new:
        raise InputError(UNSIGNED)

    _check_end(reader, signed)
    _check_places(original, signed)
    for stamp in reader.embedded_timestamp_signatures:
        status = validate_pdf_timestamp(stamp, _no_trust())
        if not (status.intact and status.valid):
            raise InputError(BROKEN)
    for signature in new:
        check_period(signature.signer_cert, now)
    return [_validate(signature) for signature in new]


def _open(content: bytes) -> PdfFileReader:
    # Okular and pdfsig give new objects a generation that no object before them had, which a strict reader refuses.
    return PdfFileReader(BytesIO(content), strict=False)


def _check_continues(before: PdfFileReader, reader: PdfFileReader, base: int) -> None:
    """Refuse a file that is not our PDF with a few revisions added.

    Beginning with our bytes is not enough: another document could follow them that makes no use of them.
    """
    added = reader.xrefs.total_revisions - 1 - base
    if not 0 <= added <= MOST_REVISIONS:
        raise InputError(CHANGED)
    if reader.xrefs.get_startxref_for_revision(base) != before.xrefs.get_startxref_for_revision(base):
        raise InputError(CHANGED)
    # Under another generation an object of ours would be new to pyHanko, while a viewer shows it in the place of ours.
    generations: dict[int, int] = {}
    for revision in range(reader.xrefs.total_revisions):
        for reference in reader.xrefs.explicit_refs_in_revision(revision):
            if generations.setdefault(reference.idnum, reference.generation) != reference.generation:
                raise InputError(CHANGED)


def _only_signs(difference: object) -> bool:
    # Signing counts as filling in a form, and the policy knows no other fields.
    return isinstance(difference, DiffResult) and difference.modification_level <= ModificationLevel.FORM_FILLING


def _check_end(reader: PdfFileReader, signed: bytes) -> None:
    """Refuse anything behind the last signature, except proofs for the signatures in revisions of their own."""
    last = reader.embedded_signatures[-1]
    *_others, start, length = last.sig_object["/ByteRange"]
    rest = signed[start + length :].strip()
    if not rest:
        return
    is_last_revision = last.signed_revision == reader.xrefs.total_revisions - 1
    if is_last_revision or not rest.endswith(b"%%EOF"):
        raise InputError(CHANGED)


def _check_places(original: bytes, signed: bytes) -> None:
    """Refuse new annotations other than signatures, and signatures drawn outside the area left empty for them."""
    before = PdfReader(BytesIO(original))
    area = _find_area(before)
    known = {key for _page, key, _annotation in _annotations(before)}
    for page, key, annotation in _annotations(PdfReader(BytesIO(signed))):
        if key in known:
            continue
        if annotation.get("/Subtype") != "/Widget" or "/A" in annotation or "/AA" in annotation:
            raise InputError(CHANGED)
        box = _box_of(page, annotation)
        if box.left == box.right and box.bottom == box.top:
            continue  # an invisible signature
        moves = "/F" in annotation and int(annotation["/F"]) & NO_ZOOM_NO_ROTATE
        if moves or not area.holds(box):
            raise InputError(OUTSIDE)


def _find_area(document: PdfReader) -> Box:
    upper_left, lower_right = (document.named_destinations[name] for name in AREA_CORNERS)
    page = document.get_destination_page_number(upper_left)
    corners = (upper_left.left, lower_right.top, lower_right.left, upper_left.top)
    return Box(page or 0, *(float(value or 0) for value in corners))


def _annotations(document: PdfReader) -> Iterator[tuple[int, tuple[int, int], Any]]:
    """Yield the page, a key and the content of each annotation. One that is put on a second page is a new one."""
    for number, page in enumerate(document.pages):
        for reference in page.annotations or ():
            yield number, (number, reference.idnum), reference.get_object()


def _box_of(page: int, annotation: Any) -> Box:
    x1, y1, x2, y2 = (float(value) for value in annotation["/Rect"])
    return Box(page, min(x1, x2), min(y1, y2), max(x1, x2), max(y1, y2))


def read_last_signature(content: bytes) -> Signature:
    return _validate(_open(content).embedded_regular_signatures[-1])


def _validate(signature: EmbeddedPdfSignature) -> Signature:
    status = validate_pdf_signature(signature, _no_trust(), _no_trust(), diff_policy=ONLY_SIGNATURES)
    covers_all = status.coverage in {SignatureCoverageLevel.ENTIRE_REVISION, SignatureCoverageLevel.ENTIRE_FILE}
    if not (status.intact and status.valid and covers_all):
        raise InputError(BROKEN)
    if status.diff_result is not None and not _only_signs(status.diff_result):
        raise InputError(CHANGED)

    stamp = status.timestamp_validity
    stamped_at = None
    if stamp is not None and stamp.intact and stamp.valid:
        stamped_at = stamp.timestamp
    certificate = signature.signer_cert
    return Signature(name_of(certificate.subject), name_of(certificate.issuer), stamped_at)


def _no_trust() -> ValidationContext:
    return ValidationContext(trust_roots=[], allow_fetching=False)


def check_period(certificate: Any, now: datetime) -> None:
    """Refuse a certificate that is not valid now: every reader would show its signature as invalid."""
    name = name_of(certificate.subject)
    if now > certificate.not_valid_after:
        last_day = certificate.not_valid_after.date()
        raise InputError(
            _("The certificate for %(name)s expired on %(day)s. Use a current one.", name=name, day=last_day)
        )
    if now < certificate.not_valid_before:
        first_day = certificate.not_valid_before.date()
        raise InputError(_("The certificate for %(name)s is not valid before %(day)s.", name=name, day=first_day))


def name_of(name: Any) -> str:
    """Return the common name and the organisation out of an X.509 name, or all of it where it has neither."""
    words = []
    for attribute in ("common_name", "organization_name"):
        value = name.native.get(attribute, [])
        words += value if isinstance(value, list) else [value]
    text = ", ".join(dict.fromkeys(words)) or str(name.human_friendly)
    return "".join(letter for letter in text if letter.isprintable())
