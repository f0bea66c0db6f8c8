"""The messages that were sent, and a new one."""

from typing import Any

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.circulars import queries, rules
from govern.circulars.actions import send_circular
from govern.circulars.forms import CircularForm
from govern.circulars.models import Circular
from govern.circulars.queries import name_audience, name_body
from govern.database import in_year, start_writing
from govern.extensions import db
from govern.kernel.actor import Actor
from govern.meetings.rules.competition import sensitive_words
from govern.overview.routes.search import group_of
from govern.overview.rules.hits import HITS_OF_ONE_KIND, Hit, HitGroup, Search
from govern.people.bodies.queries import list_bodies
from govern.people.members.queries.categories import list_categories
from govern.services.attachments.forms import uploads
from govern.services.attachments.queries import papers_of
from govern.services.attachments.routes import describe_limits
from govern.services.attachments.rules.places import Holder
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.services.cluster.queries import get_cluster
from govern.web import formats, paging
from govern.web.access import actor, allow, reader
from govern.web.choices import SelectChoice
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment
from govern.web.transaction import reads_first, take_files

bp = Blueprint("circulars", __name__, url_prefix="/messages")

FILES = Holder(
    find=queries.get_circular,
    lock=queries.get_circular,
    may_read=rules.may_read_circular,
    may_add=lambda person, _circular: rules.may_send_circular(person),
    why_fixed=lambda _circular: _("This message has been sent and cannot be changed."),
    name=lambda circular: str(circular.subject),
    href=lambda circular: url_for("circulars.show", circular_id=circular.id),
    always_removable=True,
    warning=lambda _circular: _("Copies that were downloaded or attached to an email cannot be taken back."),
)


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Raise the limit on the size of a request with files, before anything reads its body."""
    if endpoint == "circulars.new":
        take_files(MOST_AT_ONCE)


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
        to_whom=name_audience(circular),
        place=rules.PLACE,
        has_files=bool(papers_of(rules.PLACE, circular.id)),
        may_write=rules.may_send_circular(actor()),
    )


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_send_circular)
@reads_first
def new() -> Response:
    form = CircularForm()
    corrected_id = request.args.get("corrects", type=int)
    if corrected_id and not form.is_submitted():
        _address_like(form, queries.get_circular(corrected_id))
    bodies = {body.id: body for body in list_bodies()}
    categories = {str(category.id): category for category in list_categories()}
    form.body.choices = [SelectChoice(key, name_body(body)) for key, body in bodies.items()]
    form.categories.offer({key: category.name for key, category in categories.items()})

    def act() -> Circular:
        files = uploads(form.files.data or [])  # checking them takes time, so it comes before the write lock
        start_writing()
        return send_circular(
            actor(),
            bodies[form.body.data],
            subject=text_value(form.subject),
            text=text_value(form.text),
            release_reason=text_value(form.reason),
            categories=[category for key, category in categories.items() if key in (form.categories.data or ())],
            files=files,
        )

    if form.validate_on_submit() and (sent := attempt(form, act)):
        _tell_who_is_reached(sent)
        address = url_for(".show", circular_id=sent.id)
        if wants_fragment():
            return Response(status=204, headers={"HX-Redirect": address})
        return redirect(address, code=303)
    held = sensitive_words(text_value(form.subject), text_value(form.text))
    return page("circulars/new.html", fragment="compose", form=form, held=held, **describe_limits())


def _address_like(form: CircularForm, earlier: Circular) -> None:
    """A correction is for the readers of what it corrects."""
    form.body.data = earlier.body_id
    form.categories.data = [str(category_id) for category_id in queries.list_category_ids(earlier)]
    form.subject.data = _("Correction: %(title)s", title=earlier.subject)


def _tell_who_is_reached(sent: Circular) -> None:
    flash_message(_("The message is being sent."))
    recipients = queries.list_recipients(sent)
    if uninvited := [person.name for person in recipients.people.uninvited]:
        names = formats.current().value(uninvited)
        flash_message(
            _("%(names)s will not get an email, because they have not been invited yet.", names=names),
            kind="warn",
        )
    if unreached := recipients.unreached:
        flash_message(_("There is no email address for: %(names)s.", names=", ".join(unreached)), kind="warn")
    without_account = ", ".join(member.name for member in recipients.others if member.addresses)
    if without_account and not rules.fit_an_email(paper.size for paper in papers_of(rules.PLACE, sent.id)):
        warning = _(
            "The files are too large for an email, and these members cannot sign in to get them: %(names)s.",
            names=without_account,
        )
        flash_message(warning, kind="warn")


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
