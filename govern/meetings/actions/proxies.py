"""Proxies for an assembly: given before it, or entered on its attendance list."""

from govern.extensions import db
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.decided_attendance import recheck_decisions
from govern.meetings.actions.replies import excuse
from govern.meetings.actions.roll_calls import renew_proxies, update_opening
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.bylaws import most_proxies
from govern.meetings.queries.participants import list_without_delegate
from govern.meetings.queries.presence import list_current_proxies
from govern.meetings.queries.roll_calls import is_afterwards, list_roll_calls
from govern.meetings.rules.access import may_give_proxy
from govern.meetings.rules.presence import MeetingProxy
from govern.people.accounts.models import User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.members.queries.register import get_member, list_roll
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.notifications.actions.formats import moment_with_zone
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Words
from govern.voting.votes.models import Proxy
from govern.voting.votes.signals import meeting_proxies


def give_proxy(actor: Actor, meeting: Meeting, *, member_id: int, holder: User, paper: str = "") -> None:
    """Let ``holder`` vote for a member that cannot come, and excuse that member's people.

    The member's own delegate gives the proxy, or the secretariat enters it from the document named in ``paper``.
    """
    db.session.refresh(meeting, with_for_update=True)
    speaks_for_member = actor.is_staff or actor.member_id == member_id
    if not may_give_proxy(actor, meeting) or not speaks_for_member:
        raise NotAllowedError
    if actor.is_staff:
        document = paper
    else:
        document = in_cluster_language(_("Granted in Govern by %(name)s", name=actor.name))
    most = most_proxies(meeting)
    meeting_proxies.get().grant(actor, meeting, member_id=member_id, holder=holder, document=document, most=most)
    excuse(meeting, member_id)
    update_opening(meeting)


def enter_proxy(actor: Actor, meeting: Meeting, *, member_id: int, holder: Attendance, paper: str) -> None:
    """Enter a proxy that somebody on the list has handed in, and tell the member. The list must be locked."""
    feature = meeting_proxies.find()
    most = most_proxies(meeting) if feature else 0
    if feature is None or not most:
        raise RuleBrokenError(_("This body's rules do not allow proxies. A deputy can vote instead."))
    carried = [proxy.member for proxy in list_current_proxies(meeting) if proxy.is_held_by(holder)]
    proxy = feature.enter(
        actor,
        holder,
        member_id=member_id,
        document=paper,
        carried=carried,
        most=most,
        afterwards=is_afterwards(meeting),
    )
    _follow_proxies(meeting)
    _tell_giver(meeting, proxy)


def withdraw_proxy(actor: Actor, meeting: Meeting, proxy: MeetingProxy) -> None:
    """Take a proxy off the list, which must be locked."""
    meeting_proxies.get().withdraw(actor, proxy.proxy_id, afterwards=is_afterwards(meeting))
    _follow_proxies(meeting)


def _follow_proxies(meeting: Meeting) -> None:
    if not is_afterwards(meeting):
        update_opening(meeting)
        return
    for roll_call in list_roll_calls(meeting.id):
        renew_proxies(meeting, roll_call)
    recheck_decisions(meeting)


def _tell_giver(meeting: Meeting, proxy: Proxy) -> None:
    """Write to the member's delegate or, if it has none who signs in, wherever its notices go."""
    today = today_here()
    appointments = list_voting_appointments({proxy.member_id}, (), today)
    delegates = [user for appointment, user in appointments if appointment.role is Role.DELEGATE]
    # The id of a proxy can be used again once its meeting is deleted.
    key = f"proxy-{proxy.id}-entered:{meeting.id}"
    for user in delegates:
        with translated_for(user):
            queue_mail(key=f"{key}:{user.id}", to=user.email, user_id=user.id, **_word(meeting, proxy))
    if delegates:
        return
    others = {member.id for member in list_roll(today)} - {proxy.member_id}
    for member in list_without_delegate(meeting.body, today, others):
        for place, address in enumerate(member.addresses):
            with translated_for():
                queue_mail(key=f"{key}:{member.member_id}:{place}", to=address, **_word(meeting, proxy))


def _word(meeting: Meeting, proxy: Proxy) -> Words:
    said = _(
        "The secretariat has recorded %(holder)s as the proxy holder for %(member)s at this meeting. "
        "If that is wrong, tell the secretariat.",
        holder=proxy.holder_name,
        member=get_member(proxy.member_id).name,
    )
    facts = [
        Fact(_("Meeting"), meeting.shown_title, wraps=True),
        Fact(_("Date and time"), moment_with_zone(meeting.starts_at)),
        Fact(_("Document"), proxy.document, wraps=True),
    ]
    subject = _("Your proxy has been recorded: %(title)s", title=meeting.shown_title)
    return Words(subject=subject, text=[said, Facts(facts)])
