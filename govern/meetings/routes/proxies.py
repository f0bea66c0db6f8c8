"""Giving a proxy for an assembly."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.meetings.actions.proxies import give_proxy
from govern.meetings.forms.attendance import ProxyForm
from govern.meetings.models import Meeting
from govern.meetings.queries.bylaws import most_proxies
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.presence import list_proxies
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_give_proxy
from govern.meetings.rules.lifecycle import MeetingState
from govern.meetings.rules.register import is_arrival_time
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.voting.votes.signals import meeting_proxies
from govern.web.access import actor, allow
from govern.web.forms import prefilled, submitted, text_value
from govern.web.pages import page


def takes_proxies(meeting: Meeting) -> bool:
    """Return whether a member can still give a proxy for this meeting."""
    return not meeting.is_over and allows_proxies(meeting)


def allows_proxies(meeting: Meeting, most: int | None = None) -> bool:
    """Return whether members can be represented in this meeting. Pass ``most_proxies`` as ``most`` if it is known."""
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        return False
    # An installation can leave proxies out.
    if meeting_proxies.find() is None:
        return False
    if most is None:
        most = most_proxies(meeting)
    return most > 0


@bp.route("/<int:meeting_id>/proxies", methods=["GET", "POST"])
@allow(may_give_proxy, meeting=get_meeting)
def proxies(meeting: Meeting) -> Response:
    """Give a proxy, and see those given: the secretariat all of them, a delegate those it gave or holds."""
    me = actor()
    feature = meeting_proxies.find()
    if feature is None:  # an installation without proxies
        return page("meetings/proxies.html", meeting=meeting, given=[], held=[], most=0, staff=me.is_staff)
    # A delegate's own member is preselected. The secretariat has none, and 0 is the choice "Choose a member".
    form = prefilled(ProxyForm, member=me.member_id or 0)
    members = [(entry.id, entry.name) for entry in list_roll(today_here()) if me.is_staff or entry.id == me.member_id]
    form.offer(members, [(key, f"{person}, {member}") for key, person, member in feature.holders(me.member_id)])

    def act() -> None:
        holder = get_user(form.holder.data)
        give_proxy(me, meeting, member_id=form.member.data, holder=holder, paper=text_value(form.paper))

    done = _("Saved.") if me.is_staff else _("The proxy has been given. It will take effect once it is accepted.")
    if submitted(form, act, done):
        return redirect(url_for(".proxies", meeting_id=meeting.id), code=303)
    all_proxies = list_proxies(meeting, today_here())
    return page(
        "meetings/proxies.html",
        form=form,
        meeting=meeting,
        given=[entry for entry in all_proxies if me.is_staff or entry.member_id == me.member_id],
        held=[entry for entry in all_proxies if entry.holder_id == me.user_id and not me.is_staff],
        most=most_proxies(meeting),
        staff=me.is_staff,
        list_is_open=meeting.state is MeetingState.HELD or is_arrival_time(meeting, clock.now()),
    )
