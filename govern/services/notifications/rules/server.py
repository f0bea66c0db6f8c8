"""The mail server, and its address as GOVERN_MAIL_URL writes it."""

from dataclasses import dataclass, field
from datetime import date


@dataclass(frozen=True, slots=True)
class Server:
    """Where mail goes, read from GOVERN_MAIL_URL.

    With ``tenant`` and ``client`` it is Microsoft 365: ``user`` is the mailbox, ``password`` the client's secret.
    """

    scheme: str
    host: str
    port: int
    user: str = ""
    password: str = field(default="", repr=False)
    tenant: str = ""
    client: str = ""
    expires_on: date | None = field(default=None, compare=False)
    """When the secret expires, as somebody has entered it. It serves only to warn."""


class TokenError(OSError):
    """Microsoft did not answer with a token."""


class TokenRefusedError(TokenError):
    """Microsoft refuses the tenant, the application or its secret; the message has its words."""
