"""Put the cluster's seal on a PDF (PAdES). Needs the extra: import it only behind ``check_installed``."""

from datetime import datetime
from io import BytesIO
from typing import Any

from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization.pkcs12 import load_key_and_certificates
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.sign import PdfSignatureMetadata, SimpleSigner, sign_pdf
from pyhanko.sign.fields import SigSeedSubFilter
from pyhanko.sign.timestamps import HTTPTimeStamper, TimestampRequestError
from pypdf import PdfWriter

from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.documents.rules.signatures import Seal, Signature, check_stamp_address
from govern.services.documents.rules.validation import check_period, name_of, read_last_signature

STAMP_SECONDS = 5
"""The worker's other duties wait this long for a time-stamp service that does not answer."""


def open_seal(pkcs12: bytes, password: str, stamp_address: str, now: datetime) -> Seal:
    """Return the seal once it has sealed a blank page; InputError or RuleBrokenError says why it cannot."""
    check_stamp_address(stamp_address)
    try:
        key, certificate, _chain = load_key_and_certificates(pkcs12, password.encode() or None)
    except ValueError:
        raise InputError(_("The password is wrong, or this is not a PKCS#12 file (.p12 or .pfx).")) from None
    if key is None or certificate is None:
        raise InputError(_("The file must contain both the private key and its certificate. Export it again."))
    if not isinstance(key, rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey):
        raise InputError(_("Most PDF readers cannot check this kind of key. Use a seal with an RSA or ECDSA key."))

    own: Any = _signer(pkcs12, password).signing_cert
    valid_until = certificate.not_valid_after_utc.date()
    seal = Seal(pkcs12, password, stamp_address, name_of(own.subject), name_of(own.issuer), valid_until)
    add_seal(_blank_page(), seal, now)
    return seal


def add_seal(content: bytes, seal: Seal, now: datetime) -> tuple[bytes, Signature]:
    """Return the file with an invisible seal behind its bytes, so that earlier signatures stay valid."""
    signer = _signer(seal.pkcs12, seal.password)
    check_period(signer.signing_cert, now)
    stamper = None
    if seal.stamp_address:
        stamper = HTTPTimeStamper(seal.stamp_address, timeout=STAMP_SECONDS)
    # The length makes the name unique in the file, whatever those who signed before called their fields.
    metadata = PdfSignatureMetadata(field_name=f"Seal{len(content)}", subfilter=SigSeedSubFilter.PADES)
    writer = IncrementalPdfFileWriter(BytesIO(content), strict=False)  # as validation reads what people upload
    no_stamp = _("The time-stamp service %(address)s did not return a valid time stamp.", address=seal.stamp_address)
    try:
        sealed = sign_pdf(writer, metadata, signer, timestamper=stamper).getvalue()
    except (TimestampRequestError, ValueError) as error:  # ValueError: the answer is no time stamp at all
        if stamper is None:
            raise
        raise RuleBrokenError(no_stamp) from error
    signature = read_last_signature(sealed)
    if stamper is not None and signature.stamped_at is None:
        raise RuleBrokenError(no_stamp)
    return sealed, signature


def _signer(pkcs12: bytes, password: str) -> SimpleSigner:
    signer: SimpleSigner = SimpleSigner.load_pkcs12_data(pkcs12, [], passphrase=password.encode() or None)
    return signer


def _blank_page() -> bytes:
    writer = PdfWriter()
    writer.add_blank_page(595, 842)
    out = BytesIO()
    writer.write(out)
    return out.getvalue()
