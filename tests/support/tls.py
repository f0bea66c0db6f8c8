"""A certificate for the servers that tests start."""

import ssl
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path
from typing import NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

LOCALHOST = (x509.DNSName("localhost"), x509.IPAddress(ip_address("127.0.0.1")))
PEM = serialization.Encoding.PEM


class Certificate(NamedTuple):
    file: Path
    key: Path
    authority: Path

    def server_context(self):
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(self.file, self.key)
        return context


def make_certificate(folder, names=LOCALHOST):
    """A certificate from a house's own authority, which states no key usage, as with plain `openssl req -x509`."""
    authority_key = ec.generate_private_key(ec.SECP256R1())
    key = ec.generate_private_key(ec.SECP256R1())
    authority = _issue("House", authority_key, x509.BasicConstraints(ca=True, path_length=None), authority_key)
    own = _issue("Server", key, x509.SubjectAlternativeName(names), authority_key)
    made = Certificate(folder / "cert.pem", folder / "key.pem", folder / "authority.pem")
    made.file.write_bytes(own.public_bytes(PEM))
    made.key.write_bytes(key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))
    made.authority.write_bytes(authority.public_bytes(PEM))
    return made


def _issue(name, key, extension, authority_key):
    issuer = x509.Name.from_rfc4514_string("CN=House")
    subject = x509.Name.from_rfc4514_string(f"CN={name}")
    now = datetime.now(UTC)
    return (
        x509.CertificateBuilder(issuer, subject, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - timedelta(hours=1))
        .not_valid_after(now + timedelta(hours=1))
        .add_extension(extension, critical=True)
        .sign(authority_key, hashes.SHA256())
    )
