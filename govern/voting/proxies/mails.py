"""The emails about a proxy: to its holder, and to the member that gave it."""

from collections.abc import Callable
from functools import partial

from flask_babel import gettext as _

from govern.kernel.actor import Role
from govern.people.accounts.models import User
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.people import get_user
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, parts_of
from govern.voting.proxies import rules
from govern.voting.proxies.queries.proxies import find_meeting
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Proxy
from govern.voting.votes.queries.votes import get_vote


def mail_holder(proxy: Proxy, key: str, write: Callable[[], mails.Letter]) -> None:
    """Email the holder of a proxy. ``write`` is called in the holder's language."""
    if proxy.holder_id is None:
        return
    if proxy.vote_id is not None:
        mails.tell(get_vote(proxy.vote_id), [mails.reader(proxy.holder_id)], key, write)
    elif meeting := find_meeting(proxy):
        _mail_about_meeting(meeting, get_user(proxy.holder_id), key, write)


def mail_answer_to_member(proxy: Proxy) -> None:
    """Tell the member that gave a proxy whether it was accepted or declined."""
    key = f"proxy-{proxy.id}-answer"
    write = partial(_write_answer, proxy)
    if proxy.vote_id is not None:
        mails.tell_elector(get_vote(proxy.vote_id), proxy.member_id, None, key, write)
    elif meeting := find_meeting(proxy):
        for appointment, user in list_voting_appointments({proxy.member_id}, (), today_here()):
            if appointment.role is Role.DELEGATE:
                _mail_about_meeting(meeting, user, key, write)


def write_request(proxy: Proxy, member: str) -> mails.Letter:
    """Write the email that asks the holder to accept or decline."""
    text = _(
        "%(member)s has asked you to vote as its proxy. You need to accept the request first. "
        "You can still cast your own vote.",
        member=member,
    )
    if proxy.meeting_id:
        text += " " + _("The proxy is valid for all votes at the same meeting.")
    subject = _("%(member)s has asked you to vote on its behalf", member=member)
    return mails.Letter(subject, text, _("Accept or decline"), "/votes/proxies")


def _mail_about_meeting(meeting: rules.MeetingHead, user: User, key: str, write: Callable[[], mails.Letter]) -> None:
    with translated_for(user):
        letter = write()
        queue_mail(
            key=f"{key}:{user.id}",
            to=user.email,
            subject=f"{letter.subject}: {meeting.title}",
            text=[*parts_of(letter.said), Facts([Fact(_("Meeting"), meeting.title, wraps=True)])],
            button=(_("Your proxies"), link("/votes/proxies", "")),
            user_id=user.id,
        )


def _write_answer(proxy: Proxy) -> mails.Letter:
    names = {"holder": proxy.holder_name, "member": get_member(proxy.member_id).name}
    if proxy.accepted_at:
        text = _(
            "%(holder)s will vote on behalf of %(member)s. You can still vote yourself, in which case"
            " only your vote will count.",
            **names,
        )
        return mails.Letter(_("Your proxy has been accepted"), text)
    text = _(
        "%(holder)s will not vote on behalf of %(member)s. Vote yourself, or ask somebody else.",
        **names,
    )
    return mails.Letter(_("Your proxy has been declined"), text)


def write_revocation(member: str) -> mails.Letter:
    text = _(
        "You can no longer vote on behalf of this member. If you have already done so, that vote "
        "counts until the member casts its own."
    )
    subject = _("%(member)s has revoked its proxy", member=member)
    return mails.Letter(subject, [f"{subject}.", text])
