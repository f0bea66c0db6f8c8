"""Read and write the address of the mail server, as GOVERN_MAIL_URL holds it."""

from dataclasses import replace
from datetime import date
from urllib.parse import parse_qsl, quote, unquote, urlencode, urlsplit

from govern.config import SettingsError
from govern.services.notifications.rules.server import Server

STARTTLS = "smtp+starttls"
TLS = "smtps"
PLAIN = "smtp"
PORTS = {STARTTLS: 587, TLS: 465, PLAIN: 25}
DOCKER_HOST = "host.docker.internal"
"""What a container calls the machine that it runs on."""
LOCAL = frozenset({"localhost", "127.0.0.1", "::1", DOCKER_HOST})


def read_server(url: str) -> Server:
    """Read ``smtp+starttls://host:587`` or ``smtps://host``, with any account before the host; else SettingsError.

    Unencrypted ``smtp://`` is for a relay on this machine only. Microsoft 365 has ``?tenant=...&client=...`` behind it.
    """
    try:
        parts = urlsplit(url)
        (parts.hostname or "").encode("idna")  # fails here for a name that no connection could use
    except ValueError:  # its own message may repeat the password
        raise SettingsError("GOVERN_MAIL_URL: check the host. In the password write [ as %5B and ] as %5D.") from None
    if parts.scheme not in PORTS or not parts.hostname:
        raise SettingsError("GOVERN_MAIL_URL must be smtp+starttls://HOST:PORT or smtps://HOST:PORT.")
    if parts.scheme == PLAIN and parts.hostname not in LOCAL:
        raise SettingsError(
            "GOVERN_MAIL_URL: smtp:// sends unencrypted; use smtp+starttls:// or smtps://. "
            f"A relay on this machine is smtp://localhost, or with Docker smtp://{DOCKER_HOST}."
        )
    try:
        port = parts.port or PORTS[parts.scheme]
    except ValueError:  # its own message would repeat the beginning of a password with a "/" in it
        raise SettingsError(
            "GOVERN_MAIL_URL: the port is a number up to 65535. In the password write / as %2F, # as %23, ? as %3F."
        ) from None
    query = dict(parse_qsl(parts.query))
    server = Server(
        scheme=parts.scheme,
        host=parts.hostname,
        port=port,
        user=unquote(parts.username or ""),
        password=unquote(parts.password or ""),
        tenant=query.get("tenant", ""),
        client=query.get("client", ""),
        expires_on=_read_expiry(query.get("expires", "")),
    )
    if server.tenant or server.client:
        is_complete = all((server.tenant, server.client, server.user, server.password))
        if not is_complete or not server.user.isascii():
            raise SettingsError("GOVERN_MAIL_URL: Microsoft 365 needs MAILBOX:SECRET@HOST:PORT?tenant=ID&client=ID.")
    return server


def _read_expiry(text: str) -> date | None:
    try:
        return date.fromisoformat(text) if text else None
    except ValueError:
        raise SettingsError("GOVERN_MAIL_URL: write the secret's expiry date as expires=2028-12-31.") from None


def guess_server(place: str) -> Server:
    """Return the server at HOST or HOST:PORT with the encryption that is usual there; SettingsError for other text."""
    server = read_server(f"{STARTTLS}://{place.strip()}")
    if server.port == PORTS[TLS]:
        return replace(server, scheme=TLS)
    if server.host in LOCAL:  # read again, because plain SMTP has another default port
        return read_server(f"{PLAIN}://{place.strip()}")
    return server


def server_url(server: Server) -> str:
    """Write a server as ``read_server`` reads it."""
    url = f"{server.scheme}://"
    if server.user:
        url += f"{quote(server.user, safe='')}:{quote(server.password, safe='')}@"
    is_ipv6 = ":" in server.host
    host = f"[{server.host}]" if is_ipv6 else server.host
    url += f"{host}:{server.port}"
    if server.tenant:
        url += "?" + urlencode({"tenant": server.tenant, "client": server.client})
        if server.expires_on:
            url += f"&expires={server.expires_on.isoformat()}"
    return url
