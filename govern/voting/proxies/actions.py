"""Giving, accepting, revoking and using proxies."""

from collections.abc import Callable
from functools import partial

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import NotAllowedError, NotFoundError, RuleBrokenError
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.interests.queries import check_confirmed
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import link, queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, parts_of
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.bylaws.rules.roll import check_resolution, told_later
from govern.voting.elections.actions import put_content
from govern.voting.proxies import rules
from govern.voting.proxies.queries import (
    find_elector,
    find_given,
    find_meeting,
    find_meeting_of,
    is_recused,
    list_ballots_carried,
    list_carried,
    list_for_meeting,
    list_possible_holders,
)
from govern.voting.secret_ballots.actions import put_sealed
from govern.voting.secret_ballots.queries import get_box
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.casting import BallotSlot, put_ballot, until_stored
from govern.voting.votes.models import Elector, Proxy, Vote
from govern.voting.votes.queries.votes import get_vote, get_vote_detail, lock_vote
from govern.voting.votes.rules.ballots import ON_PAPER, PROXY, Content, check_rank
from govern.voting.votes.rules.lifecycle import Choice, Room, VoteKind, check_open, state_of


def grant_proxy(  # noqa: PLR0913 - the parts of a proxy
    actor: Actor, vote: Vote, *, member_id: int, holder: User, document: str, whole_meeting: bool = False
) -> Proxy:
    """Put a member's vote into ``holder``'s hands, for this vote or for all votes of the meeting it stands on.

    ``document``: the paper it stands on. RuleBrokenError for what the rule of the vote does not allow, NotAllowedError
    for whom the actor may not speak for.
    """
    vote = lock_vote(vote.id)
    own = actor.member_id == member_id or actor.is_staff
    if not (own and rules.may_grant(actor, get_vote_detail(vote.id))):
        raise NotAllowedError(_("Only the delegate of the member can give a proxy, until the vote closes."))
    meeting_id = find_meeting_of(vote.id) if whole_meeting else None
    if whole_meeting and meeting_id is None:
        raise RuleBrokenError(_("This vote is not on the agenda of a meeting. Give the proxy for this vote only."))
    proxy = _draft(actor, member_id, holder, document, None if meeting_id else vote.id, meeting_id)
    _check(vote, member_id, holder.id, holder.name)
    _store(actor, proxy, "vote", vote.id)
    return proxy


def grant_for_meeting(  # noqa: PLR0913 - the parts of a proxy
    actor: Actor, meeting: rules.Gathering, *, member_id: int, holder: User, document: str, most: int
) -> Proxy:
    """Put a member's vote into ``holder``'s hands for a meeting, where one person carries at ``most`` so many.

    What the secretariat enters from a paper counts at once: the holder has handed it in.
    """
    rules.check_ahead(meeting)
    proxy = _draft(actor, member_id, holder, document, None, meeting.id)
    given = list_for_meeting(meeting.id, today_here())
    rules.check_cap(most, holder.name, [name for each, name in given if each.holder_id == holder.id])
    proxy.accepted_at = clock.now() if actor.is_staff else None
    _store(actor, proxy, "meeting", meeting.id)
    return proxy


def _draft(  # noqa: PLR0913, PLR0917 - the parts of a proxy
    actor: Actor, member_id: int, holder: User, document: str, vote_id: int | None, meeting_id: int | None
) -> Proxy:
    kept = rules.check_document(document)
    if find_given(member_id, vote_id, meeting_id):
        name = get_member(member_id).name
        raise RuleBrokenError(_("%(name)s has already given a proxy. Revoke it first.", name=name))
    if all(row[0] != holder.id for row in list_possible_holders(member_id)):
        raise RuleBrokenError(
            _("%(name)s cannot take a proxy. Choose a delegate or deputy of another member.", name=holder.name)
        )
    return Proxy(
        member_id=member_id,
        holder_id=holder.id,
        holder_name=holder.name,
        vote_id=vote_id,
        meeting_id=meeting_id,
        document=kept,
        granted_at=clock.now(),
        granted_by=actor.signature,
    )


def _store(actor: Actor, proxy: Proxy, kind: str, key: int) -> None:
    """Keep it and tell its holder; the member too, where it counts without an answer."""
    db.session.add(proxy)
    db.session.flush()
    member = get_member(proxy.member_id)
    after = {"proxy": proxy.id, "member": member.code, "holder": proxy.holder_name, "paper": proxy.document}
    record(actor, "proxy.granted", kind, key, after=after | {"vote": proxy.vote_id, "meeting": proxy.meeting_id})
    if proxy.accepted_at is not None:
        record(actor, "proxy.accepted", "proxy", proxy.id)
        _tell_member(proxy)
        return

    def write() -> mails.Letter:
        said = _(
            "%(member)s asks you to vote for it by proxy. Accept first; you keep your own vote.", member=member.name
        )
        if proxy.meeting_id:
            said += " " + _("The proxy is valid for all votes of the same meeting.")
        subject = _("%(member)s asks you to vote for it", member=member.name)
        return mails.Letter(subject, said, _("Accept or decline"), "/votes/proxies")

    _tell_holder(proxy, f"proxy-{proxy.id}", write)


def _tell_holder(proxy: Proxy, key: str, write: Callable[[], mails.Letter]) -> None:
    if proxy.vote_id is not None:
        mails.tell(get_vote(proxy.vote_id), [mails.reader(proxy.holder_id)], key, write)
    elif meeting := find_meeting(proxy):
        _tell_of_meeting(meeting, get_user(proxy.holder_id), key, write)


def _tell_member(proxy: Proxy) -> None:
    key, write = f"proxy-{proxy.id}-answer", partial(_answered, proxy)
    if proxy.vote_id is not None:
        mails.tell_elector(get_vote(proxy.vote_id), proxy.member_id, None, key, write)
    elif meeting := find_meeting(proxy):
        for post, user in list_voting_posts({proxy.member_id}, (), today_here()):
            if post.role is Role.DELEGATE:
                _tell_of_meeting(meeting, user, key, write)


def _tell_of_meeting(meeting: rules.Gathering, user: User, key: str, write: Callable[[], mails.Letter]) -> None:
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


def _check(vote: Vote, member_id: int, holder_id: int, holder: str) -> None:
    """Whether the holder may carry this member's vote beside what it carries already."""
    terms = terms_of(vote if vote.opens_at else get_profile(vote.profile_id))
    elector = find_elector(member_id, vote.id)
    if elector is not None:
        _check_principal(elector, vote)
    elif vote.opens_at is not None:
        raise RuleBrokenError(_("This member cannot vote here."))
    carried = rules.carried_beside(member_id, list_carried(holder_id, vote.id))
    rules.check_cap(terms.proxies, holder, carried)
    rules.check_not_recused(holder, recused=is_recused(holder_id, vote.id))


def _check_principal(elector: Elector, vote: Vote) -> None:
    reason = told_later(elector.reason, vote.record_date)
    rules.check_principal(entitled=elector.entitled, recused=elector.recused, reason=reason, label=elector.label)


def answer_proxy(actor: Actor, proxy: Proxy, *, accept: bool) -> None:
    """The holder accepts it, and it counts from now on; or declines it."""
    if not rules.is_holder(actor, proxy):
        raise NotAllowedError(_("Only the person named in the proxy can answer it."))
    if not rules.waits(proxy):
        raise RuleBrokenError(_("This proxy has already been answered or revoked."))
    rules.check_ahead(find_meeting(proxy))
    if accept:
        if proxy.vote_id is not None:
            vote = lock_vote(proxy.vote_id)
            if state_of(vote, clock.now()) not in rules.RUNNING:
                raise RuleBrokenError(_("This vote has closed."))
            _check(vote, proxy.member_id, actor.user_id, actor.name)
        proxy.accepted_at = clock.now()
    else:
        proxy.declined_at = clock.now()
    db.session.flush()
    record(actor, "proxy.accepted" if accept else "proxy.declined", "proxy", proxy.id)
    _tell_member(proxy)


def _answered(proxy: Proxy) -> mails.Letter:
    names = {"holder": proxy.holder_name, "member": get_member(proxy.member_id).name}
    if proxy.accepted_at:
        said = _("%(holder)s votes for %(member)s. You can still vote yourself; then only your vote counts.", **names)
        return mails.Letter(_("Your proxy is accepted"), said)
    said = _(
        "%(holder)s will not vote for %(member)s. Vote yourself, or ask somebody else.",
        **names,
    )
    return mails.Letter(_("Your proxy is declined"), said)


def revoke_proxy(actor: Actor, proxy: Proxy) -> None:
    """Take it back, until casting closes; a ballot cast under it stands until the member casts its own."""
    if not rules.may_revoke(actor, proxy):
        raise NotAllowedError(_("Only the member's delegate can revoke its proxy."))
    if proxy.revoked_at or proxy.declined_at:
        raise RuleBrokenError(_("This proxy is no longer valid."))
    rules.check_ahead(find_meeting(proxy))
    if proxy.vote_id is not None:
        vote = lock_vote(proxy.vote_id)
        if state_of(vote, clock.now()) not in rules.RUNNING:
            raise RuleBrokenError(_("This vote has closed, so the proxy can no longer be revoked."))
    proxy.revoked_at = clock.now()
    db.session.flush()
    record(actor, "proxy.revoked", "proxy", proxy.id)
    _tell_holder(proxy, f"proxy-{proxy.id}-revoked", partial(_revoked, get_member(proxy.member_id).name))


def _revoked(member: str) -> mails.Letter:
    said = _(
        "You no longer vote for this member. If you have already voted for it, that vote counts until the "
        "member votes itself."
    )
    subject = _("%(member)s has revoked its proxy", member=member)
    return mails.Letter(subject, [f"{subject}.", said])


def cast_by_proxy(actor: Actor, vote_id: int, proxy: Proxy, choice: Choice, *, mandate: str = "") -> str:
    """Cast or replace a member's answer to a motion under its proxy; returns the receipt code.

    A secret ballot is sealed as the member's own would be.
    """

    def cast() -> str | None:
        vote, slot = _check_casting(actor, vote_id, proxy, VoteKind.MOTION, mandate)
        if vote.secret:
            return put_sealed(actor, vote, {"choice": choice.value}, slot, get_box(vote_id).public_key)
        return put_ballot(actor, vote_id, choice, slot)

    return until_stored(cast)


def mark_by_proxy(actor: Actor, vote_id: int, proxy: Proxy, content: Content, *, mandate: str = "") -> str:
    """Cast or replace a member's ballot between options under its proxy; returns the receipt code.

    ``content`` was read by rules.ballots for this vote.
    """

    def cast() -> str | None:
        vote, slot = _check_casting(actor, vote_id, proxy, VoteKind.OPTIONS, mandate)
        if vote.secret:
            return put_sealed(actor, vote, content, slot, get_box(vote_id).public_key)
        return put_content(actor, vote_id, content, slot)

    return until_stored(cast)


def _check_casting(actor: Actor, vote_id: int, proxy: Proxy, kind: VoteKind, mandate: str) -> tuple[Vote, BallotSlot]:
    """The open vote, and where the ballot goes; refused as the rule of proxies says (rules.proxies)."""
    statement = select(Vote).where(Vote.id == vote_id).with_for_update(read=True, key_share=True)
    vote = db.session.scalar(statement.execution_options(populate_existing=True))
    if vote is None or vote.kind is not kind:
        raise NotFoundError
    now = clock.now()
    check_open(state_of(vote, now))
    if vote.room is Room.PAPER:
        raise RuleBrokenError(ON_PAPER)
    _check_holder(actor, proxy)
    elector = find_elector(proxy.member_id, vote_id)
    if elector is None:
        raise NotAllowedError(_("This member cannot vote here."))
    _check_principal(elector, vote)
    rules.check_not_recused(actor.name, recused=is_recused(actor.user_id, vote_id))
    lines = list_ballots_carried(actor, vote)
    own = next((line for line in lines if line.holds and line.proxy.id == proxy.id), None)
    if own is None:
        told = _("In a meeting a proxy counts only while its holder is present and the member is not.")
        raise NotAllowedError(told if vote.room else _("This proxy is not for this vote."))
    rules.check_cap(terms_of(vote).proxies, actor.name, rules.carried_before(own, lines))
    check_confirmed(actor)
    standing = None if own.ballot is None else own.ballot.rank
    if standing is not None:
        _check_standing(vote, standing)
    named = check_resolution(elector.code, mandate, own.mandate.number) if own.mandate else ""
    slot = BallotSlot(elector.id, elector.code, elector.block or 0, PROXY, now, proxy_id=proxy.id)
    return vote, slot._replace(standing_rank=standing, resolution=named)


def _check_standing(vote: Vote, rank: int) -> None:
    """Only what was cast under a proxy gives way to a proxy, and only where ballots may be changed."""
    check_rank(PROXY, rank, same_person=rank == PROXY)
    if not vote.may_change:
        raise RuleBrokenError(_("This vote has been cast. The rule does not allow changes."))


def _check_holder(actor: Actor, proxy: Proxy) -> None:
    """It counts, and for this person. The lock lets a revocation wait for ballots under way, so that none is missed."""
    db.session.refresh(proxy, with_for_update={"read": True})
    if not rules.is_holder(actor, proxy):
        raise NotAllowedError(_("Only the person named in the proxy can use it."))
    rules.check_counts(proxy)
