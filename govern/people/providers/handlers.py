"""Speak to a provider through Authlib: the code flow with state, nonce and PKCE. No transaction stays open."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

import structlog
from flask import current_app, request
from werkzeug.wrappers import Response
lazy from authlib.common.errors import AuthlibBaseError
lazy from authlib.integrations.flask_client import OAuth
lazy from joserfc.errors import JoseError

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.installation.rules.addresses import check_address
from govern.people.providers import rules
from govern.people.providers.models import Provider
from govern.people.providers.queries import is_installed, return_address
from govern.web.transaction import release
lazy from govern.people.providers.client import Client

log = structlog.get_logger()
SECONDS = 10
NOT_INSTALLED = _(
    "This feature needs an optional component. Run the following command on the server, then restart Govern: "
    "python3 run.py oidc"
)


@contextmanager
def _client(provider: Provider, refusal: str) -> Iterator[Any]:
    """Yield Authlib's client; whatever goes wrong with the provider becomes the ``refusal``, and a line in the log."""
    if not is_installed():
        raise RuleBrokenError(NOT_INSTALLED)
    issuer = provider.issuer
    scope = "openid profile" if issuer in rules.PRESETS else "openid"  # both demand it; nothing of it is kept
    client = OAuth(current_app).register(
        f"provider{provider.id}",
        client_cls=Client,
        client_id=provider.client_id,
        client_secret=provider.client_secret,
        issuer=rules.declared_issuer(issuer),
        server_metadata_url=f"{issuer.rstrip('/')}/.well-known/openid-configuration",
        client_kwargs={"scope": scope, "code_challenge_method": "S256", "default_timeout": SECONDS},
    )
    release()
    try:
        yield client
    except (AuthlibBaseError, JoseError, OSError, ValueError, LookupError, TypeError, AttributeError) as error:
        log.warning(
            "OpenID Connect failed", issuer=issuer, error=type(error).__name__, code=getattr(error, "error", "")
        )
        raise RuleBrokenError(refusal) from None


def check_provider(provider: Provider) -> None:
    """Refuse an issuer that does not describe itself as one, or names an address without HTTPS."""
    check_address(provider.issuer)
    with _client(
        provider,
        _(
            "No provider responded at this issuer address. Copy the address exactly, including any slash (/) at "
            "the end."
        ),
    ) as client:
        metadata = client.load_server_metadata()
        for name in ("authorization_endpoint", "token_endpoint", "jwks_uri"):
            check_address(metadata[name])


def send_to(provider: Provider, *, connecting: bool) -> Response:
    """Redirect the browser to the provider, to sign in or to connect an account there."""
    # The browser may be signed in there as somebody else, so whoever connects an account must say which.
    if provider.issuer in rules.PRESETS:
        prompt = "select_account"
    elif connecting:
        prompt = "login"
    else:
        prompt = None
    back = return_address(provider.issuer)
    with _client(provider, _("%(name)s is not responding. Try again later.", name=provider.name)) as client:
        response: Response = client.authorize_redirect(back, prompt=prompt)
    return response


def read_answer(provider: Provider) -> tuple[str, str]:
    """Exchange the code in the posted form for an ID token, check that, and return its issuer and subject."""
    issuer = provider.issuer
    refusal = _("%(name)s did not confirm who you are. Try again, or tell the secretariat.", name=provider.name)
    # An answer that names its issuer must name ours (RFC 9207). Microsoft has one for each tenant, checked below.
    named_issuer = request.form.get("iss")
    if named_issuer and issuer not in {named_issuer, rules.MICROSOFT}:
        raise RuleBrokenError(refusal)

    def is_from_provider(claims: Mapping[str, Any], _value: str) -> bool:
        return rules.issuer_of(issuer, claims) is not None

    with _client(provider, refusal) as client:
        options = {"iss": {"validate": is_from_provider}, "sub": {"essential": True}}
        claims = client.authorize_access_token(claims_options=options)["userinfo"]
        return str(rules.issuer_of(issuer, claims)), str(claims["sub"])
