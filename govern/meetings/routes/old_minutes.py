"""The list of minutes from before Govern, and correcting what is said about them."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel import messages
from govern.meetings.actions.old_minutes import change_old_minutes
from govern.meetings.forms.old_minutes import MEANINGS, READERS, OldMinutesForm
from govern.meetings.models import OldMinutes
from govern.meetings.queries.old_minutes import get_old_minutes, list_old_minutes
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_list_meetings, may_manage_meetings
from govern.meetings.rules.old_minutes import OLD_MINUTES, Readers, is_reader
from govern.people.bodies.queries import list_bodies
from govern.services.attachments.queries import list_papers
from govern.services.attachments.rules.places import Holder
from govern.web.access import actor, allow, reader
from govern.web.forms import date_value, editing, submitted
from govern.web.pages import page

OLD_PAPERS = Holder(
    find=get_old_minutes,
    lock=get_old_minutes,
    may_read=lambda reader, minutes: is_reader(reader, minutes.readers, minutes.body_id, minutes.body.kind),
    may_add=may_manage_meetings,
    why_fixed=lambda _minutes: "",
    name=lambda minutes: str(messages.gettext("%(body)s, %(day)s", body=minutes.body.name, day=minutes.held_on)),
    href=lambda _minutes: url_for("meetings.old_minutes"),
)


@bp.get("/old-minutes")
@allow(may_list_meetings)
def old_minutes() -> Response:
    rows = list_old_minutes(reader())
    papers = list_papers(OLD_MINUTES, [minutes.id for minutes in rows])
    may_manage = may_manage_meetings(actor())
    return page("meetings/old_minutes.html", rows=rows, papers=papers, readers=READERS, may_manage=may_manage)


@bp.route("/old-minutes/<int:minutes_id>", methods=["GET", "POST"])
@allow(may_manage_meetings, minutes=get_old_minutes)
def edit_old_minutes(minutes: OldMinutes) -> Response:
    form = editing(OldMinutesForm, obj=minutes)
    form.body_id.choices = {str(body.id): body.name for body in list_bodies()}

    def act() -> None:
        readers = Readers(form.readers.data)
        change_old_minutes(
            actor(), minutes, body_id=form.body_id.data, held_on=date_value(form.held_on), readers=readers
        )

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".old_minutes"), code=303)
    title = OLD_PAPERS.name(minutes)
    return page("meetings/edit_old_minutes.html", form=form, minutes=minutes, title=title, meanings=MEANINGS)
