"""Proxies for a meeting: given by a delegate who cannot come, or entered from a paper at the door."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response as Redirect

from govern.meetings import signals
from govern.meetings.actions.proxies import give_proxy
from govern.meetings.forms import ProxyForm
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.presence import list_given
from govern.meetings.queries.votes import most_proxies
from govern.meetings.routes import bp
from govern.meetings.rules.access import may_give_proxy
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import prefilled, submitted, text_value
from govern.web.pages import page


def takes_proxies(meeting: Meeting, most: int | None = None) -> bool:
    """Whether one can be given for this meeting now; ``most``: what its rules allow, where that is known."""
    ahead = meeting.body_kind is BodyKind.ASSEMBLY and not meeting.is_over
    return ahead and signals.proxies.find() is not None and (most_proxies(meeting) if most is None else most) > 0


@bp.route("/<int:meeting_id>/proxies", methods=["GET", "POST"])
@allow(may_give_proxy, meeting=get_meeting)
def proxies(meeting: Meeting) -> Response | Redirect:
    """Give a proxy, and see those given: the secretariat all of them, a delegate those it gave or holds."""
    me, offered = actor(), signals.proxies.find()
    if offered is None:  # an installation without proxies
        return page("meetings/proxies.html", meeting=meeting, given=[], held=[], most=0, staff=me.is_staff)
    form = prefilled(ProxyForm, member=me.member_id or 0)
    members = [(each.id, each.name) for each in list_roll(today_here()) if me.is_staff or each.id == me.member_id]
    form.offer(members, [(key, f"{person}, {member}") for key, person, member in offered.holders(me.member_id)])

    def act() -> None:
        holder = get_user(form.holder.data)
        give_proxy(me, meeting, member_id=form.member.data, holder=holder, paper=text_value(form.paper))

    done = _("The proxy is entered.") if me.is_staff else _("The proxy is given. It counts once it is accepted.")
    if submitted(form, act, done):
        return redirect(url_for(".proxies", meeting_id=meeting.id), code=303)
    every = list_given(meeting, today_here())
    return page(
        "meetings/proxies.html",
        form=form,
        meeting=meeting,
        given=[each for each in every if me.is_staff or each.member_id == me.member_id],
        held=[each for each in every if each.holder_id == me.user_id and not me.is_staff],
        most=most_proxies(meeting),
        staff=me.is_staff,
    )
