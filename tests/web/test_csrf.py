"""No form is taken from elsewhere: every unsafe door asks for the page's own token before it looks at anything."""

import re

import pytest

from govern.extensions import db
from tests.support import factories as make

SAFE = {"GET", "HEAD", "OPTIONS"}


@pytest.fixture
def guarded(lite_app):
    """The application as it runs in earnest, and somebody of its secretariat."""
    lite_app.config["WTF_CSRF_ENABLED"] = True
    make.cluster()
    person = make.staff()
    db.session.commit()
    return lite_app, person.id


WITHOUT_TOKEN = {
    "overview.unsubscribe": "a mail program posts it (RFC 8058); the address itself is the proof",
    "conduct.complain": "it acts for nobody, and works without a cookie",
    "conduct.follow": "the private address itself is the proof",
}


def unsafe_doors(app):
    adapter = app.url_map.bind("localhost")
    for rule in app.url_map.iter_rules():
        if rule.endpoint in WITHOUT_TOKEN:
            continue
        for method in rule.methods - SAFE:
            values = dict.fromkeys(rule.arguments, 1) | ({"year": 2026} if "year" in rule.arguments else {})
            yield method, adapter.build(rule.endpoint, values, method=method)


@pytest.mark.slow
@pytest.mark.parametrize("data", [{}, {"csrf_token": "made up"}])
@pytest.mark.repeats("data")
def test_every_unsafe_door_refuses_a_form_without_the_token(guarded, data):
    app, person = guarded
    client = app.test_client().as_user(person, "staff")
    doors = list(unsafe_doors(app))
    assert len(doors) > 40
    for method, url in doors:
        answer = client.open(url, method=method, data=data)
        assert answer.status_code == 400, (method, url, answer.status_code)
        assert "This page has expired" in answer.text


def test_the_token_of_another_session_is_refused(guarded):
    app, person = guarded
    page = app.test_client().get("/sign-in").text
    token = re.search(r'name="csrf_token"[^>]*value="([^"]+)"', page)[1]
    client = app.test_client().as_user(person, "staff")
    assert client.post("/sign-out", data={"csrf_token": token}).status_code == 400
    assert client.get("/account").status_code == 200


def test_a_form_with_its_own_token_is_taken(guarded):
    app, person = guarded
    client = app.test_client().as_user(person, "staff")
    token = re.search(r'name="csrf_token"[^>]*value="([^"]+)"', client.get("/account").text)[1]
    assert client.post("/sign-out", data={"csrf_token": token}).status_code == 303
    assert client.get("/account").status_code == 303
