"""By-laws as data: adopted on paper, or drafted and brought into force by the decision on a motion."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.counting.errors import CountingError
from govern.counting.rule import parse_rule
from govern.extensions import db
from govern.finance.dues.actions.tariffs import fix_draft, put_in_force
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.tariffs import text_of_draft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text, digest
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.services.attachments.queries import tell_papers
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.notifications.actions.queue import link, queue_mail
from govern.services.notifications.rules.shape import Outcome, Quote
from govern.voting.bylaws.models import PaperVote, RuleDraft, RuleProfile
from govern.voting.bylaws.queries import (
    check_shares,
    find_draft,
    find_newest_profile,
    find_profile_in_force,
    find_voted_rule,
    list_adopted_by,
    lock_paper_vote,
    rule_data,
    terms_of,
    text_of_version,
)
from govern.voting.bylaws.rules.patterns import ORDINARY
from govern.voting.bylaws.rules.roll import BY_HEADS, BY_WEIGHT
from govern.voting.bylaws.rules.terms import ProfileStatus, Terms, check_body, check_method, check_terms


@dataclass(frozen=True, slots=True)
class ProfileDraft:
    """A version of a rule as it is entered. ``rule``: the ``rule`` object of a motion file. Days are calendar days."""

    code: str
    name: str
    body: Body
    rule: dict[str, Any]
    counting: str
    opening_days: int
    review_days: int
    source: str
    in_force_from: date
    mandate_days: int = 0
    terms: Terms = Terms()  # noqa: RUF009 - frozen


def store_version(actor: Actor, draft: ProfileDraft, status: ProfileStatus = ProfileStatus.ADOPTED) -> RuleProfile:
    """The next version of a rule; InputError with every fault when it cannot be counted by."""
    try:
        parsed = parse_rule(draft.rule)
    except CountingError as refused:
        raise InputError([str(fault) for fault in refused.faults]) from refused
    if draft.counting not in {BY_HEADS, BY_WEIGHT}:
        raise InputError(_("A vote is counted by heads or by weight, not by %(given)s.", given=draft.counting))
    check_terms(draft.terms)
    check_method(draft.terms)
    check_body(parsed, draft.terms, by_seats=draft.body.kind is not BodyKind.ASSEMBLY)
    newest = find_newest_profile(draft.code)
    version = newest.version + 1 if newest else 1
    profile = RuleProfile(
        code=draft.code,
        version=version,
        name=draft.name.strip(),
        source=draft.source.strip(),
        rule=canonical_text(parsed.to_dict()),
        counting=draft.counting,
        body_id=draft.body.id,
        opening_days=draft.opening_days,
        review_days=draft.review_days,
        mandate_days=draft.mandate_days,
        in_force_from=draft.in_force_from,
        terms="{}" if draft.terms == Terms() else canonical_text(draft.terms.to_dict()),
        status=status,
    )
    db.session.add(profile)
    db.session.flush()
    after = {"code": draft.code, "version": version, "rule": profile.rule, "terms": profile.terms}
    told = after | {"from": draft.in_force_from, "source": profile.source}
    action = "rule.adopted" if status is ProfileStatus.ADOPTED else "rule.drafted"
    record(actor, action, "rule_profile", profile.id, after=told)
    return profile


def adopt_on_paper(actor: Actor, draft: ProfileDraft) -> RuleProfile:
    """Record a version that was adopted elsewhere; the source says where. Votes already open keep what they froze.

    InputError without a source; RuleBrokenError while a category of the present roll is above its limit, and where
    it would replace what a vote adopted (actions.paper_votes).
    """
    if voted := find_voted_rule(draft.code, draft.body.id, draft.terms.purpose):
        raise RuleBrokenError(_("A vote adopted the rule %(name)s. Only another vote can replace it.", name=voted.name))
    if not draft.source.strip():
        raise InputError(_("Enter where this rule was adopted: the document and its article."))
    check_shares(draft.body, draft.rule, draft.counting, draft.terms)
    return store_version(actor, draft)


def adopt_ordinary(actor: Actor, body: Body) -> RuleProfile:
    """The rule for ordinary decisions that a new body begins with; the by-laws say otherwise by a next version."""
    code = f"ordinary-{body.code.lower()}"
    draft = ProfileDraft(
        code=code,
        name=in_cluster_language(_("Ordinary decisions: %(body)s", body=body.name)),
        body=body,
        rule=dict(ORDINARY),
        counting=BY_HEADS,
        opening_days=14,
        review_days=15,
        source=in_cluster_language(_("Default rule")),
        in_force_from=today_here(),
    )
    return store_version(actor, draft)


def draft_version(actor: Actor, draft: ProfileDraft) -> RuleProfile:
    """Store a version that is not in force yet; RuleBrokenError as ``adopt_on_paper``."""
    check_shares(draft.body, draft.rule, draft.counting, draft.terms)
    return store_version(actor, draft, ProfileStatus.DRAFT)


def carry_version(profile: RuleProfile, motion_id: int) -> None:
    """Let a drafted version come into force when the motion is adopted."""
    db.session.add(RuleDraft(profile_id=profile.id, motion_id=motion_id, drafted_at=clock.now()))
    db.session.flush()


def settle_draft(motion_id: int, number: str, *, adopted_on: date | None) -> None:
    """Bring the version that the motion carries into force by the decision ``number``, or drop it.

    It comes into force on its planned day, or on ``adopted_on`` if that is later: never backwards. None: the motion
    was not adopted.
    """
    draft = find_draft(motion_id)
    if draft is None:
        return
    profile = draft.profile
    if adopted_on is None:
        profile.status = ProfileStatus.DROPPED
        record(SYSTEM, "rule.dropped", "rule_profile", profile.id, after={"number": number})
    else:
        profile.in_force_from = max(profile.in_force_from, adopted_on)
        profile.status, draft.number = ProfileStatus.ADOPTED, number
        after = {"number": number, "from": profile.in_force_from}
        record(SYSTEM, "rule.in_force", "rule_profile", profile.id, after=after)
    db.session.flush()


def hand_on_draft(motion_id: int, further_id: int) -> None:
    """Let the version that the motion carries wait for the motion that takes up its words again."""
    if draft := find_draft(motion_id):
        draft.motion_id = further_id
        db.session.flush()


def renew_draft(actor: Actor, motion_id: int, further_id: int) -> None:
    """Let a motion with the words of one that changed nothing carry the same version of a rule, as the next one."""
    draft = find_draft(motion_id)
    if draft is None or draft.profile.status is ProfileStatus.ADOPTED:
        return
    profile = draft.profile
    profile.status = ProfileStatus.DROPPED
    kept = ("code", "name", "counting", "opening_days", "review_days", "mandate_days", "source", "in_force_from")
    same = {name: getattr(profile, name) for name in kept}
    again = ProfileDraft(**same, body=profile.body, rule=rule_data(profile), terms=terms_of(profile))
    carry_version(draft_version(actor, again), further_id)


def drop_adopted_by(number: str) -> list[str]:
    """Take out of force what the annulled decision ``number`` brought into force; says so, a line for each."""
    said: list[str] = []
    for profile in list_adopted_by(number):
        profile.status = ProfileStatus.DROPPED
        said.append(
            _(
                "Version %(number)s of the rule %(name)s is no longer in force. Votes that are already open are not "
                "affected.",
                number=profile.version,
                name=profile.name,
            )
        )
    return said


# --- Enter a vote that was held on paper: one person with its minutes, a second one who compares them, then a mail.

MINUTES = "paper_vote"
"""The kind of place on which the minutes hang."""


def enter_rule(actor: Actor, draft: ProfileDraft) -> PaperVote:
    """Draft a version of a rule that waits for the second person."""
    profile = draft_version(actor, draft)
    _check_latest(profile)
    title = in_cluster_language(_("By-laws: %(name)s", name=profile.name))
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
    title = in_cluster_language(_("Adoption of %(name)s", name=draft.name))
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
            subject = _("Decided on paper: %(title)s", title=vote.title)
            queue_mail(
                key=f"paper-vote-{vote.id}-{user.id}",
                to=user.email,
                subject=subject,
                text=[Outcome(subject), said, then],
                button=(str(_("Read it, with the minutes")), link(f"/votes/on-paper/{vote.id}", "")),
                more=[Quote(vote.text, _("What was decided"))],
                user_id=user.id,
            )
