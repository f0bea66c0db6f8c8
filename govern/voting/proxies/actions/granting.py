"""Giving, accepting, declining and revoking proxies."""

from functools import partial

from flask_babel import gettext as _

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.people.accounts.models import User
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.bylaws.rules.roll import explain_no_vote
from govern.voting.proxies import rules
from govern.voting.proxies.mails import mail_answer_to_member, mail_holder, write_request, write_revocation
from govern.voting.proxies.queries.proxies import (
    find_elector,
    find_given_proxy,
    find_meeting,
    find_meeting_id,
    is_recused,
    list_for_meeting,
    list_members_carried,
    list_possible_holders,
)
from govern.voting.votes.models import Elector, Proxy, Vote
from govern.voting.votes.queries.votes import get_vote_detail, lock_vote
from govern.voting.votes.rules.lifecycle import state_of


def grant_proxy(  # noqa: PLR0913 - the parts of a proxy
    actor: Actor, vote: Vote, *, member_id: int, holder: User, document: str, whole_meeting: bool = False
) -> Proxy:
    """Let ``holder`` vote for a member, in this vote or in all votes of the meeting that holds it.

    ``document`` says where the written proxy is filed. The proxy counts once the holder has accepted it.
    """
    vote = lock_vote(vote.id)
    speaks_for_member = actor.member_id == member_id or actor.is_staff
    if not (speaks_for_member and rules.may_grant_proxy(actor, get_vote_detail(vote.id))):
        raise NotAllowedError(
            _("Only the member's voting representative can give a proxy, and only before the vote closes.")
        )
    if whole_meeting:
        meeting_id = find_meeting_id(vote.id)
        if meeting_id is None:
            raise RuleBrokenError(_("This vote is not on the agenda of a meeting. Give the proxy for this vote only."))
        proxy = _draft_proxy(actor, member_id, holder, document, meeting_id=meeting_id)
    else:
        proxy = _draft_proxy(actor, member_id, holder, document, vote_id=vote.id)
    _check_may_carry(vote, member_id, holder.id, holder.name)
    _store_proxy(actor, proxy, "vote", vote.id)
    return proxy


def grant_for_meeting(  # noqa: PLR0913 - the parts of a proxy
    actor: Actor, meeting: rules.MeetingHead, *, member_id: int, holder: User, document: str, most: int
) -> Proxy:
    """Let ``holder`` vote for a member throughout a meeting, in which one person may carry ``most`` proxies."""
    rules.check_meeting_not_over(meeting)
    proxy = _draft_proxy(actor, member_id, holder, document, meeting_id=meeting.id)
    given = list_for_meeting(meeting.id, today_here())
    carried = [member_name for other, member_name in given if other.holder_id == holder.id]
    rules.check_cap(most, holder.name, carried)
    if actor.is_staff:
        # The secretariat enters a paper that the holder has handed in, so no answer is needed.
        proxy.accepted_at = clock.now()
    _store_proxy(actor, proxy, "meeting", meeting.id)
    return proxy


def _draft_proxy(  # noqa: PLR0913 - the parts of a proxy
    actor: Actor,
    member_id: int,
    holder: User,
    document: str,
    *,
    vote_id: int | None = None,
    meeting_id: int | None = None,
) -> Proxy:
    """Return an unsaved proxy for one vote or one meeting. Refuse a second one, and a holder who cannot take it."""
    document = rules.check_document(document)
    check_none_given(member_id, vote_id, meeting_id)
    possible_holders = {user_id for user_id, _person, _member in list_possible_holders(member_id)}
    if holder.id not in possible_holders:
        raise RuleBrokenError(
            _(
                "%(name)s cannot hold a proxy. Choose a voting representative or deputy of another member.",
                name=holder.name,
            )
        )
    return Proxy(
        member_id=member_id,
        holder_id=holder.id,
        holder_name=holder.name,
        vote_id=vote_id,
        meeting_id=meeting_id,
        document=document,
        granted_at=clock.now(),
        granted_by=actor.signature,
    )


def check_none_given(member_id: int, vote_id: int | None, meeting_id: int | None) -> None:
    if find_given_proxy(member_id, vote_id, meeting_id):
        name = get_member(member_id).name
        raise RuleBrokenError(_("%(name)s has already given a proxy. Revoke it first.", name=name))


def _store_proxy(actor: Actor, proxy: Proxy, object_kind: str, object_id: int) -> None:
    """Save a new proxy. Ask its holder to accept it or, if it needs no answer, tell the member."""
    save_proxy(actor, proxy, object_kind, object_id)
    if proxy.accepted_at is None:
        mail_holder(proxy, f"proxy-{proxy.id}", partial(write_request, proxy, get_member(proxy.member_id).name))
    else:
        mail_answer_to_member(proxy)


def save_proxy(actor: Actor, proxy: Proxy, object_kind: str, object_id: int) -> None:
    db.session.add(proxy)
    db.session.flush()
    member = get_member(proxy.member_id)
    after = {
        "proxy": proxy.id,
        "member": member.code,
        "holder": proxy.holder_name,
        "paper": proxy.document,
        "vote": proxy.vote_id,
        "meeting": proxy.meeting_id,
    }
    record(actor, "proxy.granted", object_kind, object_id, after=after)
    if proxy.accepted_at is not None:
        record(actor, "proxy.accepted", "proxy", proxy.id)


def _check_may_carry(vote: Vote, member_id: int, holder_id: int, holder: str) -> None:
    """Refuse if the member has no vote to give, or the holder is at the limit or has a conflict of interest."""
    # A vote gets its own copy of the terms, and its roll, only when it opens.
    if vote.opens_at:
        terms = terms_of(vote)
    else:
        terms = terms_of(get_profile(vote.profile_id))
    elector = find_elector(member_id, vote.id)
    if elector is not None:
        check_elector_has_vote(elector, vote)
    elif vote.opens_at is not None:
        raise RuleBrokenError(_("This member cannot take part in this vote."))
    carried = rules.carried_beside(member_id, list_members_carried(holder_id, vote.id))
    rules.check_cap(terms.proxies, holder, carried)
    rules.check_not_recused(holder, recused=is_recused(holder_id, vote.id))


def check_elector_has_vote(elector: Elector, vote: Vote) -> None:
    """Refuse a member that has no vote to give, with the reason that the roll records."""
    reason = explain_no_vote(elector.reason, vote.record_date)
    rules.check_principal(entitled=elector.entitled, recused=elector.recused, reason=reason, label=elector.label)


def answer_proxy(actor: Actor, proxy: Proxy, *, accept: bool) -> None:
    """Record that the holder accepts the proxy, which then counts, or declines it, and tell the member."""
    if not rules.is_holder(actor, proxy):
        raise NotAllowedError(_("Only the person named in the proxy can respond to it."))
    if not rules.awaits_answer(proxy):
        raise RuleBrokenError(_("This proxy has already been accepted, declined or revoked."))
    rules.check_meeting_not_over(find_meeting(proxy))
    if accept:
        if proxy.vote_id is not None:
            vote = lock_vote(proxy.vote_id)
            if state_of(vote, clock.now()) not in rules.CHANGEABLE_STATES:
                raise RuleBrokenError(_("This vote has closed."))
            # The vote may have opened, or the holder taken other proxies, since this one was given.
            _check_may_carry(vote, proxy.member_id, actor.user_id, actor.name)
        proxy.accepted_at = clock.now()
    else:
        proxy.declined_at = clock.now()
    db.session.flush()
    record(actor, "proxy.accepted" if accept else "proxy.declined", "proxy", proxy.id)
    mail_answer_to_member(proxy)


def revoke_proxy(actor: Actor, proxy: Proxy) -> None:
    """Take a proxy back before the vote closes. A ballot cast under it counts until the member casts its own."""
    if not rules.may_revoke_proxy(actor, proxy):
        raise NotAllowedError(_("Only the member's voting representative can revoke its proxy."))
    if proxy.revoked_at or proxy.declined_at:
        raise RuleBrokenError(_("This proxy is no longer valid."))
    rules.check_meeting_not_over(find_meeting(proxy))
    if proxy.vote_id is not None:
        vote = lock_vote(proxy.vote_id)
        if state_of(vote, clock.now()) not in rules.CHANGEABLE_STATES:
            raise RuleBrokenError(_("This vote has closed, so the proxy can no longer be revoked."))
    proxy.revoked_at = clock.now()
    db.session.flush()
    record(actor, "proxy.revoked", "proxy", proxy.id)
    mail_holder(proxy, f"proxy-{proxy.id}-revoked", partial(write_revocation, get_member(proxy.member_id).name))
