"""Enter a vote that was held on paper: one person with its minutes, a second one who compares them, then a mail."""

from datetime import date

from govern.accounts.queries.posts import list_voting_posts
from govern.audit.actions import record
from govern.bylaws.actions import ProfileDraft, draft_version
from govern.bylaws.models import PaperVote, RuleProfile
from govern.bylaws.queries.paper_votes import lock_paper_vote
from govern.bylaws.queries.profiles import find_profile_in_force, text_of_version
from govern.bylaws.rules import ProfileStatus
from govern.cluster.queries import as_stored, today_here, translated_for
from govern.dues.actions.documents import fix_draft, put_in_force
from govern.dues.models import TariffDraft
from govern.dues.queries.words import text_of_draft
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.members.models import Member
from govern.members.queries.register import on_the_roll
from govern.notifications.actions import queue_mail
from govern.notifications.actions.words import link
from govern.papers.queries import tell_papers

MINUTES = "paper_vote"
"""The kind of place on which the minutes hang."""


def enter_rule(actor: Actor, draft: ProfileDraft) -> PaperVote:
    """Draft a version of a rule that waits for the second person."""
    profile = draft_version(actor, draft)
    _check_latest(profile)
    title = as_stored(_("By-laws: %(name)s", name=profile.name))
    return _enter(actor, PaperVote(profile_id=profile.id, title=title, text=text_of_version(profile)), draft.source)


def _check_latest(profile: RuleProfile) -> None:
    """Raise RuleBrokenError where a version that is adopted already would replace this one."""
    last = find_profile_in_force(profile.code, date.max)
    if last and (last.in_force_from, last.version) > (profile.in_force_from, profile.version):
        raise RuleBrokenError(
            _(
                "Version %(number)s counts from %(day)s, and would take the place of this one. Enter the rule with "
                "that day or a later one.",
                number=last.version,
                day=last.in_force_from,
            )
        )


def enter_tariff(actor: Actor, draft: TariffDraft, *, source: str) -> PaperVote:
    """Let a drafted tariff, which stays as it is from now on, wait for the second person; or return what waits."""
    fix_draft(actor, draft)
    waiting = db.select(PaperVote).where(PaperVote.tariff_draft_id == draft.id, PaperVote.settled_at.is_(None))
    title = as_stored(_("Adoption of %(name)s", name=draft.name))
    entered = PaperVote(tariff_draft_id=draft.id, title=title, text=text_of_draft(draft))
    return db.session.scalar(waiting) or _enter(actor, entered, source)


def _enter(actor: Actor, vote: PaperVote, source: str) -> PaperVote:
    if not source.strip():
        raise InputError(_("Enter where this was decided: the meeting, its day and the item."))
    vote.source, vote.entered_at = source.strip(), clock.now()
    vote.entered_by_id, vote.entered_by = actor.user_id, actor.signature
    db.session.add(vote)
    db.session.flush()
    record(actor, "paper_vote.entered", "paper_vote", vote.id, after={"title": vote.title, "source": vote.source})
    return vote


def minutes_mark(vote: PaperVote) -> str:
    """Return what tells whether the minutes are still those that somebody has seen."""
    return digest(tell_papers(MINUTES, vote.id))


def confirm(actor: Actor, vote: PaperVote, *, seen: str = "") -> None:
    """Bring what was entered into force, as the second person, and tell the members. ``seen``: a ``minutes_mark``."""
    if actor.user_id == vote.entered_by_id:
        raise RuleBrokenError(_("You entered this vote. Another person must confirm it."))
    vote = _settle(actor, vote)
    minutes = tell_papers(MINUTES, vote.id)
    if not minutes:
        raise RuleBrokenError(_("Add the minutes of the vote first."))
    if seen and seen != minutes_mark(vote):
        raise RuleBrokenError(_("The minutes have changed since you opened this page. Compare them again."))
    vote.confirmed = True
    if vote.profile_id is not None:
        profile = db.session.get_one(RuleProfile, vote.profile_id)
        _check_latest(profile)
        profile.status = ProfileStatus.ADOPTED
    else:
        put_in_force(SYSTEM, db.session.get_one(TariffDraft, vote.tariff_draft_id), adopted_by=vote.source)
    record(actor, "paper_vote.confirmed", "paper_vote", vote.id, after={"title": vote.title, "papers": minutes})
    _tell_members(vote)


def refuse(actor: Actor, vote: PaperVote) -> None:
    """Drop what was entered; whoever entered it may do so too."""
    vote = _settle(actor, vote)
    if vote.profile_id is not None:
        db.session.get_one(RuleProfile, vote.profile_id).status = ProfileStatus.DROPPED
    record(actor, "paper_vote.refused", "paper_vote", vote.id, after={"title": vote.title})


def _settle(actor: Actor, vote: PaperVote) -> PaperVote:
    vote = lock_paper_vote(vote.id)
    if vote.settled_at is not None:
        raise RuleBrokenError(_("This request is decided already."))
    vote.settled_at, vote.settled_by = clock.now(), actor.signature
    return vote


def _tell_members(vote: PaperVote) -> None:
    today = today_here()
    members = db.session.scalars(db.select(Member.id).where(on_the_roll(today))).all()
    for user in {user for _post, user in list_voting_posts(members, [], today)}:
        with translated_for(user):
            said = _(
                "%(first)s has entered a vote that was held on paper, and %(second)s has confirmed it: %(source)s.",
                first=vote.entered_by,
                second=vote.settled_by,
                source=vote.source,
            )
            then = _("If this is not what was decided, tell the chair.")
            queue_mail(
                key=f"paper-vote-{vote.id}-{user.id}",
                to=user.email,
                subject=str(_("Decided on paper: %(title)s", title=vote.title)),
                text=f"{said}\n\n{then}",
                button=(str(_("Read it, with the minutes")), link(f"/votes/on-paper/{vote.id}", "")),
                more=vote.text,
                user_id=user.id,
            )
