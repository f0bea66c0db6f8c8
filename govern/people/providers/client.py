"""Authlib's client, checking certificates as Govern does everywhere else. It needs the extra ``oidc``."""

from typing import Any

from authlib.integrations.flask_client import FlaskOAuth2App
from authlib.integrations.requests_client import OAuth2Session
from requests.adapters import HTTPAdapter

from govern.kernel.tls import client_context


class Adapter(HTTPAdapter):
    """Left alone, requests trusts only its own list of authorities. A hospital's is in that of the system."""

    def init_poolmanager(self, *args: Any, **options: Any) -> None:
        super().init_poolmanager(*args, ssl_context=client_context(), **options)

    def proxy_manager_for(self, proxy: str, **options: Any) -> Any:
        return super().proxy_manager_for(proxy, ssl_context=client_context(), **options)


class Session(OAuth2Session):
    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self.mount("https://", Adapter())


class Client(FlaskOAuth2App):
    client_cls = Session
