"""OpenID Connect with the presets. Nothing leaves this process: the answers of Microsoft and Google are made here."""

import json
import ssl
import time
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from types import SimpleNamespace
from urllib.parse import parse_qsl, urlsplit

import pytest
import requests
from joserfc import jwt
from joserfc.jwk import RSAKey
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.people.accounts import keys
from govern.people.accounts.actions.erasure import confirm_erasure, request_erasure
from govern.people.accounts.models import Appointment, SignInSession, User
from govern.people.providers import queries
from govern.people.providers.client import Adapter
from govern.people.providers.models import Provider, ProviderAccount
from govern.people.providers.rules import GOOGLE, MICROSOFT
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.accounts import found_house, hash_cheaply, is_in, sign_in
from tests.support.edits import post_seen
from tests.support.tls import make_certificate

KEY = RSAKey.generate_key(2048, auto_kid=True)
TENANT, OTHER = "11111111-2222-3333-4444-555555555555", "99999999-2222-3333-4444-555555555555"
PATTERN = "https://login.microsoftonline.com/{tenantid}/v2.0"
EDIT = "/settings/sign-in/provider"


def at(tenant):
    return {"iss": PATTERN.format(tenantid=tenant), "tid": tenant}


@pytest.fixture
def house(lite_app, monkeypatch):
    """Both presets are entered; ``claims`` go into the next ID token."""
    hash_cheaply(monkeypatch)
    _member, person, other = found_house()
    made = SimpleNamespace(app=lite_app, person=person, other=other, claims={})

    def send(_adapter, request, **_options):
        base, _, name = request.url.rpartition("/")
        endpoints = {f"{each}_endpoint": f"{base}/{each}" for each in ("authorization", "token")}
        issuer = PATTERN if request.url.startswith(MICROSOFT) else GOOGLE
        bodies = {
            "openid-configuration": endpoints | {"issuer": issuer, "jwks_uri": f"{base}/keys"},
            "keys": {"keys": [KEY.as_dict(private=False)]},
            "token": {"access_token": "a", "id_token": jwt.encode({"alg": "RS256", "kid": KEY.kid}, made.claims, KEY)},
        }
        answer = requests.Response()
        answer.status_code, answer._content, answer.request = 200, json.dumps(bodies[name]).encode(), request
        return answer

    monkeypatch.setattr(requests.adapters.HTTPAdapter, "send", send)
    made.admin = lite_app.test_client().as_user(factories.staff("Ada Keller", Role.ADMIN), "staff")
    for issuer in (MICROSOFT, GOOGLE):
        given = {"name": "Work", "issuer": issuer, "client_id": "govern", "secret": "hush-hush"}
        assert post_seen(made.admin, f"{EDIT}?issuer={issuer}", given).status_code == 303
    made.client = lite_app.test_client()
    sign_in(made.client, person.email)
    return made


def come_back(house, client, start, **claims):
    """Follow the link, and press the button on the page that the provider leads back to."""
    asked = dict(parse_qsl(urlsplit(client.get(start).location).query))
    assert asked["code_challenge_method"] == "S256"
    now = int(time.time())
    house.claims = {"sub": "m", "aud": "govern", "iat": now, "exp": now + 60, "nonce": asked["nonce"]} | claims
    back, answer = urlsplit(asked["redirect_uri"]).path, {"code": "c", "state": asked["state"]}
    assert client.get(back, query_string=answer).status_code == 200
    return client.post(back, data=answer).location


def signs_in(house, provider=1, **claims):
    client = house.app.test_client()
    come_back(house, client, f"/sign-in/with/{provider}", **claims)
    return is_in(client)


def accounts():
    return [(each.user_id, each.issuer) for each in db.session.scalars(select(ProviderAccount))]


def test_only_the_connected_account_of_its_own_issuer_signs_in(house):
    assert not signs_in(house, **at(TENANT), email=house.person.email, email_verified=True)
    come_back(house, house.client, "/account/providers/1/connect", **at(TENANT))
    assert accounts() == [(house.person.id, at(TENANT)["iss"])]
    assert db.session.scalars(select(Mail.user_id)).all() == [house.person.id]
    assert signs_in(house, **at(TENANT))
    for wrong in (at(OTHER), {"tid": OTHER}, {"iss": PATTERN}, {"aud": "x"}, {"nonce": "x"}, {"exp": 1}, {"sub": "n"}):
        assert not signs_in(house, **at(TENANT) | wrong), wrong
    assert not signs_in(house, 2, **at(TENANT))
    come_back(house, house.client, "/account/providers/2/connect", iss=GOOGLE)
    assert signs_in(house, 2, iss="accounts.google.com")

    second = house.app.test_client()
    sign_in(second, house.other.email)
    come_back(house, second, "/account/providers/2/connect", iss=GOOGLE)
    assert {user_id for user_id, _issuer in accounts()} == {house.person.id}

    db.session.get(User, house.person.id).totp_secret = keys.new_totp_secret()
    visitor = house.app.test_client()
    assert come_back(house, visitor, "/sign-in/with/2", iss=GOOGLE) == "/sign-in/second-step"
    assert not is_in(visitor)


def test_connecting_needs_a_fresh_and_full_sign_in(house):
    link = "/account/providers/1/connect"
    assert link in house.client.get("/account").text
    with clock.frozen_at(clock.now() + timedelta(minutes=31)):
        assert link not in house.client.get("/account").text
        assert house.client.get(link).location == "/account"
    db.session.execute(db.update(SignInSession).filter_by(user_id=house.person.id).values(method="ballot+code"))
    assert house.client.get(link).location == "/account"


def test_disconnecting_removing_and_erasing_leave_no_way_in(house):
    for provider, claims in ((1, at(TENANT)), (2, {"iss": GOOGLE})):
        come_back(house, house.client, f"/account/providers/{provider}/connect", **claims)
    assert house.client.post("/account/providers/1/disconnect").status_code == 303
    assert accounts() == [(house.person.id, GOOGLE)]
    assert house.admin.post("/settings/sign-in/2/remove").status_code == 303
    assert (accounts(), len(db.session.scalars(select(Mail)).all())) == ([], 4)
    come_back(house, house.client, "/account/providers/1/connect", **at(TENANT))
    assert len(accounts()) == 1
    db.session.execute(db.update(Appointment).filter_by(user_id=house.person.id).values(ended_at=clock.now()))
    one, two = (factories.actor_of(factories.staff(name), Capacity.STAFF, Role.SECRETARIAT) for name in ("A", "B"))
    confirm_erasure(two, request_erasure(one, db.session.get(User, house.person.id), reason="Letter"))
    assert accounts() == []


def test_the_secret_is_kept_and_never_shown_and_without_the_extra_nothing_is_offered(house, monkeypatch):
    given = {"name": "Hospital", "issuer": GOOGLE, "client_id": "new"}
    assert post_seen(house.admin, f"{EDIT}?issuer={GOOGLE}", given).status_code == 303
    stored = db.session.get(Provider, 2)
    assert (stored.name, stored.client_id, stored.client_secret) == ("Hospital", "new", "hush-hush")
    assert "hush-hush" not in house.admin.get(EDIT, query_string={"issuer": GOOGLE}).text
    for issuer in (GOOGLE, "https://another.example", "http://plain.example"):
        assert post_seen(house.admin, EDIT, given | {"issuer": issuer, "secret": "s"}).status_code == 422
    visitor = house.app.test_client()
    assert "/sign-in/with/1" in visitor.get("/sign-in").text
    monkeypatch.setattr(queries, "find_spec", lambda _name: None)
    assert "/sign-in/with/1" not in visitor.get("/sign-in").text
    assert visitor.get("/sign-in/with/1").location == "/sign-in"
    assert "run.py oidc" in house.admin.get("/settings/sign-in").text


def test_a_provider_is_trusted_when_the_system_trusts_its_authority(lite_app, tmp_path, monkeypatch):
    class Description(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            addresses = dict.fromkeys(("issuer", "authorization_endpoint", "token_endpoint", "jwks_uri"), issuer)
            self.wfile.write(json.dumps(addresses).encode())

    certificate = make_certificate(tmp_path)
    context = certificate.server_context()
    for name in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "SSL_CERT_FILE"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("no_proxy", "*")
    found_house()
    admin = lite_app.test_client().as_user(factories.staff("Ada Keller", Role.ADMIN), "staff")
    with HTTPServer(("127.0.0.1", 0), Description) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        issuer = f"https://127.0.0.1:{server.server_port}"
        given = {"name": "Hospital", "issuer": issuer, "client_id": "govern", "secret": "hush-hush"}
        unknown = post_seen(admin, EDIT, given)
        monkeypatch.setenv("SSL_CERT_FILE", str(certificate.authority))
        known = post_seen(admin, EDIT, given)
        server.shutdown()
    assert (unknown.status_code, known.status_code) == (422, 303)


def test_the_systems_authorities_are_trusted_through_a_proxy_too(tmp_path, monkeypatch):
    certificate = make_certificate(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate.authority))
    manager = Adapter().proxy_manager_for("http://proxy.invalid")  # opens no connection
    trusted = manager.connection_pool_kw["ssl_context"].get_ca_certs(binary_form=True)
    assert ssl.PEM_cert_to_DER_cert(certificate.authority.read_text()) in trusted
