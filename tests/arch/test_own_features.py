"""A program that builds Govern with features of its own choice keeps working."""

from types import SimpleNamespace

import lxml.html
import pytest
from flask import Blueprint, render_template_string
from flask_babel import format_datetime

from govern.app import create_app
from govern.extensions import db
from govern.features import FEATURES
from govern.insights import wiring as insights
from govern.kernel.links import link_to
from govern.pending import PendingItem, PendingKind, pending_items
from govern.services.audit.signals import checks
from govern.web.access import allow
from govern.web.navigation import NavEntry
from govern.web.shell import build_shell
from govern.web.signals import nav_entries
from tests.support import factories
from tests.support.client import CheckedClient
from tests.support.meetings import found
from tests.support.pages import to_do

pytestmark = pytest.mark.ci

PAGE = '{% extends "layouts/page.html" %}{% block title %}Ours{% endblock title %}'


def anybody(_actor):
    return True


def blueprint(name):
    pages = Blueprint(name, __name__, url_prefix=f"/{name}")
    pages.get("/", endpoint="index")(allow(anybody)(lambda: render_template_string(PAGE, shell=build_shell())))
    return pages


def current_entry(page):
    return lxml.html.fromstring(page.text).xpath("//*[@id='menu']//a[@aria-current]/@href")


@pytest.mark.slow
def test_a_feature_of_ones_own_runs_beside_some_of_govern(lite_app):
    def check():
        raise NotImplementedError

    def waiting(_actor, _today):
        kind = PendingKind(name="ours", menu_entry="ours", icon="vote", action="Open")
        return [PendingItem(kind, "Sign our list", link_to("ours.index"))]

    def register(app):
        app.register_blueprint(blueprint("ours"))
        pending_items.connect(app, waiting)
        checks.connect(app, check)
        nav_entries.fill(app, {"ours": NavEntry(lambda: "Ours", "vote", "ours.index", anybody, count_key="ours")})

    petra = found().people["petra"]
    db.session.commit()
    features = [*(feature for feature in FEATURES if feature is not insights), SimpleNamespace(register=register)]
    app = create_app(lite_app.config["GOVERN"], features=features)
    app.test_client_class = CheckedClient
    with app.app_context():
        client = app.test_client().as_user(petra)
        assert client.get("/how-we-stand/").status_code == 404
        assert current_entry(client.get("/ours/")) == ["/ours/"]
        assert to_do(client.get("/"))["/ours/"] == "Sign our list"
        assert check in checks.receivers()
        db.session.remove()
        db.engine.dispose()


def test_flask_babel_gives_a_feature_the_time_of_the_cluster(lite_app, at_d):
    factories.cluster(zone="Asia/Tokyo")
    assert format_datetime(at_d, "HH:mm") == "18:00"
