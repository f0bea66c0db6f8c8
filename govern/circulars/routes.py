"""The messages that were sent, and a new one."""

from flask import Blueprint, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response
from wtforms.fields.choices import SelectChoice  # type: ignore[attr-defined]  # stubs lag behind WTForms 3.3

from govern.circulars import queries, rules
from govern.circulars.actions import send_circular
from govern.circulars.forms import CircularForm
from govern.circulars.models import Circular
from govern.circulars.queries import name_audience
from govern.database import in_year
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.rules.competition import sensitive_words
from govern.overview.routes.search import group_of
from govern.overview.rules.hits import HITS_OF_ONE_KIND, Hit, HitGroup, Search
from govern.people.bodies.queries import list_bodies
from govern.services.cluster.queries import get_cluster
from govern.web import formats, paging
from govern.web.access import actor, allow, reader
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page

bp = Blueprint("circulars", __name__, url_prefix="/messages")


@bp.get("/")
@allow(rules.may_list_circulars)
def index() -> Response:
    statement, backwards = paging.keyset(queries.select_readable(reader()), Circular.id)
    found = paging.cut(db.session.scalars(statement).all(), backwards=backwards)
    return page("circulars/index.html", found=found, to_whom=name_audience, may_send=rules.may_send_circular(actor()))


@bp.get("/<int:circular_id>")
@allow(rules.may_read_circular, circular=queries.get_circular)
def show(circular: Circular) -> Response:
    return page(
        "circulars/show.html",
        circular=circular,
        to_whom=name_audience(circular.body),
        may_write=rules.may_send_circular(actor()),
    )


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_send_circular)
def new() -> Response:
    form = CircularForm()
    bodies = {body.id: body for body in list_bodies()}
    form.body.choices = [SelectChoice(key, name_audience(body)) for key, body in bodies.items()]
    message = {
        "subject": text_value(form.subject),
        "text": text_value(form.text),
        "release_reason": text_value(form.reason),
    }
    sent = None
    if form.validate_on_submit():
        sent = attempt(form, lambda: send_circular(actor(), bodies[form.body.data], **message))
    if sent:
        flash_message(_("The message is being sent."))
        recipients = queries.list_recipients(actor(), sent.body)
        if uninvited := ", ".join(person.name for person in recipients.people.uninvited):
            flash_message(_("Not invited yet, so they get no email: %(names)s.", names=uninvited), kind="warn")
        if unreached := recipients.unreached:
            flash_message(_("There is no email address for: %(names)s.", names=", ".join(unreached)), kind="warn")
        return redirect(url_for(".show", circular_id=sent.id), code=303)
    return page("circulars/new.html", form=form, held=sensitive_words(message["subject"], message["text"]))


def find_circulars(person: Actor, search: Search) -> HitGroup:
    wanted = queries.select_readable(person, search.words)
    if search.year:
        wanted = wanted.where(in_year(Circular.sent_at, search.year, get_cluster().zone))
    hits = [
        Hit(
            circular.subject,
            url_for("circulars.show", circular_id=circular.id),
            formats.current().day(circular.sent_at),
            "mail",
        )
        for circular in db.session.scalars(wanted.limit(HITS_OF_ONE_KIND))
    ]
    return group_of(search, "message", _("Messages"), hits)
