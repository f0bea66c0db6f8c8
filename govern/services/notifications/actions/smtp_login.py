"""Sign in to a mail server: with a password, or with a token of Microsoft 365 (OAuth 2.0, client credentials)."""

import json
import smtplib
from base64 import b64encode
from datetime import datetime, timedelta
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import urlopen

from govern.kernel import clock
from govern.kernel.tls import client_context
from govern.services.notifications.rules.server import Server, TokenError, TokenRefusedError

MICROSOFT_SERVER = "smtp.office365.com:587"
TOKEN_URL = "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token"  # noqa: S105 - where tokens are asked for
SCOPE = "https://outlook.office365.com/.default"
TOKEN_SECONDS = 20
SPARE = timedelta(minutes=5)
"""A token is renewed so long before its end."""
GO_ON = 334

SIGNED_IN = 235
REFUSED = frozenset({400, 401, 403})
_tokens: dict[Server, tuple[str, datetime]] = {}


def sign_in(connection: smtplib.SMTP, server: Server) -> None:
    """Sign in as the account of ``server``; OSError says why that did not work."""
    connection.ehlo_or_helo_if_needed()
    if server.tenant:
        _with_token(connection, server)
    elif (server.user + server.password).isascii():
        connection.login(server.user, server.password)
    else:
        _with_any_letters(connection, server)


def _with_any_letters(connection: smtplib.SMTP, server: Server) -> None:
    """Sign in with a name or password beyond ASCII. RFC 4616 allows UTF-8, but smtplib cannot write it."""
    offered = connection.esmtp_features.get("auth", "").upper().split()
    if "PLAIN" in offered:
        mechanism = "PLAIN"
        answers = [f"\0{server.user}\0{server.password}"]
    else:
        mechanism = "LOGIN"
        answers = [server.user, server.password]
    code, reply = connection.docmd("AUTH", mechanism)
    for answer in answers:
        if code == GO_ON:
            code, reply = connection.docmd(b64encode(answer.encode()).decode())
    if code != SIGNED_IN:
        raise smtplib.SMTPAuthenticationError(code, reply)


def _with_token(connection: smtplib.SMTP, server: Server) -> None:
    """Sign in to Microsoft 365 with the remembered token, or with a new one if that is about to expire."""
    # The token is put back only if it works. After a refusal the next one is new, and has rights granted meanwhile.
    token, ends_at = _tokens.pop(server, ("", clock.now()))
    if ends_at - SPARE <= clock.now():
        token, ends_at = _fetch_token(server)

    def respond(challenge: bytes | None = None) -> str:
        # A challenge is the server's error, whose code it gives only after an empty line.
        if challenge is not None:
            return ""
        return f"user={server.user}\x01auth=Bearer {token}\x01\x01"

    connection.auth("XOAUTH2", respond)
    _tokens[server] = (token, ends_at)


def _fetch_token(server: Server) -> tuple[str, datetime]:
    """Ask Microsoft for a new token, and return it with the instant at which it expires."""
    url = TOKEN_URL.format(tenant=quote(server.tenant, safe=""))
    form = {
        "grant_type": "client_credentials",
        "client_id": server.client,
        "client_secret": server.password,
        "scope": SCOPE,
    }
    body = urlencode(form).encode()
    try:
        with urlopen(url, body, timeout=TOKEN_SECONDS, context=client_context()) as response:  # noqa: S310 - our constant
            answer = json.load(response)
        return answer["access_token"], clock.now() + timedelta(seconds=int(answer["expires_in"]))
    except HTTPError as error:
        with error:
            if error.code in REFUSED:
                raise TokenRefusedError(_reason(error)) from None
            raise TokenError(_reason(error)) from None
    except (OSError, HTTPException, ValueError, KeyError, TypeError) as error:
        raise TokenError(repr(error)) from None


def _reason(error: HTTPError) -> str:
    """Return Microsoft's own explanation of a refusal, without the numbers for its support."""
    try:
        return str(json.load(error)["error_description"]).partition("Trace ID")[0]
    except ValueError, KeyError, TypeError:
        return str(error)
