"""A program that builds Govern with features of its own choice keeps working, in either released form."""

from types import SimpleNamespace

import lxml.html
import pytest
from flask import Blueprint, current_app, render_template_string
from flask_babel import format_datetime

from govern.app import create_app
from govern.extensions import db
from govern.features import FEATURES, Feature
from govern.kernel.links import link_to
from govern.pending import PendingItem, PendingKind, pending_items
from govern.services.audit.signals import checks
from govern.web.access import allow
from govern.web.shell import NavEntry, build_shell
from tests.support import factories
from tests.support.client import CheckedClient
from tests.support.meetings import found
from tests.support.pages import to_do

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
def test_features_of_both_forms_run_beside_some_of_govern(lite_app):
    def check():
        raise NotImplementedError

    def waiting(_actor, _today):
        kind = PendingKind(name="ours", menu_entry="ours", icon="vote", action="Open")
        return [PendingItem(kind, "Sign our list", link_to("ours.index"))]

    petra = found().people["petra"]
    db.session.commit()
    features = [
        *(feature for feature in FEATURES if feature.pages.name != "insights"),
        Feature(blueprint("polls"), join=lambda: None, under="votes"),
        Feature(
            blueprint("ours"),
            join=lambda: pending_items.connect(current_app, waiting),
            checks=(check,),
            entry=NavEntry(lambda: "Ours", "vote", "ours.index", anybody, count_key="ours"),
        ),
        SimpleNamespace(register=lambda app: app.register_blueprint(blueprint("plain"))),
    ]
    app = create_app(lite_app.config["GOVERN"], features=features)
    app.test_client_class = CheckedClient
    with app.app_context():
        client = app.test_client().as_user(petra)
        assert client.get("/how-we-stand/").status_code == 404
        assert client.get("/plain/").status_code == 200
        assert current_entry(client.get("/polls/")) == ["/votes/"]
        assert current_entry(client.get("/ours/")) == ["/ours/"]
        assert to_do(client.get("/"))["/ours/"] == "Sign our list"
        assert check in checks.receivers()
        db.session.remove()
        db.engine.dispose()


@pytest.mark.parametrize(("part", "way_out"), [("needs", "pending_items.connect"), ("exports", "exporting.connect")])
def test_a_part_that_cannot_work_any_more_is_refused_with_the_way_out(part, way_out):
    with pytest.raises(TypeError, match=way_out):
        Feature(blueprint("ours"), join=lambda: None, **{part: lambda _anything: None})


def test_flask_babel_gives_a_feature_the_time_of_the_cluster(lite_app, at_d):
    factories.cluster(zone="Asia/Tokyo")
    assert format_datetime(at_d, "HH:mm") == "18:00"
