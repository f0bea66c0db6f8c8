"""Signing in to a mail server: with a password, or with a token of Microsoft 365 (OAuth 2.0, client credentials)."""

import json
import smtplib
from base64 import b64encode
from datetime import datetime, timedelta
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import urlopen

from govern.kernel import clock
from govern.services.notifications.rules import Server, TokenError, TokenRefusedError

MICROSOFT_SERVER = "smtp.office365.com:587"
TOKEN_URL = "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token"  # noqa: S105 - where tokens are asked for
SCOPE = "https://outlook.office365.com/.default"
TOKEN_SECONDS = 20
SPARE = timedelta(minutes=5)
"""A token is renewed so long before its end."""
GO_ON, SIGNED_IN = 334, 235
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
    """RFC 4616 has names and passwords in UTF-8; smtplib writes ASCII alone."""
    if "PLAIN" in connection.esmtp_features.get("auth", "").upper().split():
        mechanism, answers = "PLAIN", [f"\0{server.user}\0{server.password}"]
    else:
        mechanism, answers = "LOGIN", [server.user, server.password]
    code, words = connection.docmd("AUTH", mechanism)
    for answer in answers:
        if code == GO_ON:
            code, words = connection.docmd(b64encode(answer.encode()).decode())
    if code != SIGNED_IN:
        raise smtplib.SMTPAuthenticationError(code, words)


def _with_token(connection: smtplib.SMTP, server: Server) -> None:
    """A token is kept only while it is taken: rights given since then are in the next one."""
    token, ends_at = _tokens.pop(server, ("", clock.now()))
    if ends_at - SPARE <= clock.now():
        token, ends_at = _fetch_token(server)
    proof = f"user={server.user}\x01auth=Bearer {token}\x01\x01"
    # A challenge is the server's error; it names its code after an empty line.
    connection.auth("XOAUTH2", lambda challenge=None: proof if challenge is None else "")
    _tokens[server] = token, ends_at


def _fetch_token(server: Server) -> tuple[str, datetime]:
    """A new token, and when it ends."""
    url = TOKEN_URL.format(tenant=quote(server.tenant, safe=""))
    asked = {
        "grant_type": "client_credentials",
        "client_id": server.client,
        "client_secret": server.password,
        "scope": SCOPE,
    }
    try:
        with urlopen(url, urlencode(asked).encode(), timeout=TOKEN_SECONDS) as answer:  # noqa: S310 - our constant
            given = json.load(answer)
        return given["access_token"], clock.now() + timedelta(seconds=int(given["expires_in"]))
    except HTTPError as error:
        with error:
            raise (TokenRefusedError if error.code in REFUSED else TokenError)(_reason(error)) from None
    except (OSError, HTTPException, ValueError, KeyError, TypeError) as error:
        raise TokenError(repr(error)) from None


def _reason(error: HTTPError) -> str:
    """Microsoft's own words, without the numbers for its support."""
    try:
        return str(json.load(error)["error_description"]).partition("Trace ID")[0]
    except (ValueError, KeyError, TypeError):
        return str(error)
