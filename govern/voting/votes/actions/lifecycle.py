"""Prepare, announce, open, extend and withdraw votes."""

from collections import Counter
from collections.abc import Mapping
from datetime import date, datetime, timedelta

from sqlalchemy import insert

from govern.extensions import db
from govern.finance.dues.actions.tariffs import fix_draft
from govern.finance.dues.handlers import TARIFF
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.tariffs import text_of_draft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text, digest, sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.login import prolong_accepting_links
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.applications import hand_on_application
from govern.services.attachments.actions import carry_papers
from govern.services.attachments.queries import tell_papers
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.jobs.actions import do_each
from govern.voting.bylaws.actions import (
    ProfileDraft,
    carry_version,
    draft_version,
    hand_on_draft,
    renew_draft,
    settle_draft,
)
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, get_profile, terms_of, text_of_version
from govern.voting.bylaws.rules import roll as roll_rules
from govern.voting.bylaws.rules.roll import (
    FROZEN,
    Block,
    RollLine,
    block_of,
    days_between,
    later,
    next_call_at,
    title_of_call,
)
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.actions.motions import draft_motion, store_subjects
from govern.voting.votes.actions.recusals import tell_proposed, tell_recused
from govern.voting.votes.models import (
    BallotMandate,
    Conflict,
    Elector,
    Motion,
    RollBlock,
    Subject,
    Vote,
    VoteCall,
    VoteExtension,
)
from govern.voting.votes.queries.lists import is_sealed, list_complete
from govern.voting.votes.queries.motions import check_wording, judge, rule_for_bylaws
from govern.voting.votes.queries.roll import Opening, holidays_between, list_conflicts, plan_opening
from govern.voting.votes.queries.votes import (
    VoteDetail,
    find_call,
    find_call_after,
    find_earlier_call,
    get_motion,
    get_vote,
    get_vote_detail,
    known_mandates,
    list_waiting_calls,
    lock_motion,
    lock_vote,
    subjects_of,
    votes_of,
)
from govern.voting.votes.rules.figures import split, told_subjects
from govern.voting.votes.rules.lifecycle import (
    SubjectDraft,
    VoteKind,
    VoteState,
    check_confidential,
    check_withdrawing,
    last_day,
    state_of,
)
from govern.voting.votes.rules.room import InMeeting, minutes_to_second_call

# --- Further calls of a vote without quorum, and what opening keeps beside the roll.


def seal_roll(vote: Vote, planned: Opening) -> None:
    """Close the roll for good, after noting who names a resolution and which call this is.

    A planned further call whose words were changed since is a first call again.
    """
    if planned.terms.mandate_number:
        _ask_for_mandates(vote, planned)
    made = find_call(vote.id)
    if made is not None and planned.call == 1:
        db.session.delete(made)
    elif made is None and planned.call > 1:
        earlier = find_earlier_call(planned.motion, planned.profile.code, before=vote.id)
        if earlier is not None:
            _take_the_place(vote, earlier.vote_id)
            _add_call(vote, earlier.vote_id, planned.call, vote.text_hash)
    vote.roll_frozen = True
    db.session.flush()


def _take_the_place(opened: Vote, earlier_id: int) -> None:
    """The call that was planned on the same words gives way to one opened by hand, unless it has opened itself."""
    planned = find_call_after(earlier_id)
    if planned is None:
        return
    vote = lock_vote(planned.vote_id)
    if vote.opens_at is not None:
        raise RuleBrokenError(_("The second vote has already opened: vote %(id)s.", id=str(vote.id)))
    vote.withdrawn_at = clock.now()
    db.session.delete(planned)
    db.session.flush()
    reason = in_cluster_language(_("It was opened by hand as vote %(id)s.", id=str(opened.id)))
    record(SYSTEM, "vote.withdrawn", "vote", vote.id, after={"reason": reason})


def _ask_for_mandates(vote: Vote, planned: Opening) -> None:
    """One row for each elector that names a resolution; the one given for the same words before stays valid."""
    bound = {line.code for line in planned.roll if line.needs_mandate and line.entitled and not line.recused}
    known = known_mandates(planned.motion) if bound else {}
    statement = db.select(Elector.id, Elector.code).where(Elector.vote_id == vote.id, Elector.code.in_(bound))
    for elector_id, code in db.session.execute(statement):
        db.session.add(BallotMandate(elector_id=elector_id, vote_id=vote.id, number=known.get(code, "")))


def _add_call(vote: Vote, earlier_id: int, call: int, text_hash: str) -> VoteCall:
    row = VoteCall(
        vote_id=vote.id, earlier_id=earlier_id, call=call, text_hash=text_hash, opens_at=vote.opens_at or clock.now()
    )
    db.session.add(row)
    return row


def plan_next_call(vote: Vote) -> Vote | None:
    """After a call without quorum, prepare the next one where the frozen rule has one.

    The new vote stands on a motion of its own with the same words; the worker opens it when its time has come, with
    the roll of that day. None where there is no further call, or where it is the second call of a meeting.
    """
    terms = terms_of(vote)
    made = find_call(vote.id)
    call = (made.call if made else 1) + 1
    if terms.second_call is None or call > terms.second_call.times + 1 or (vote.room and minutes_to_second_call(terms)):
        return None
    if vote.closes_at is None:
        raise AssertionError("a declared vote has a closing time")
    motion = get_motion(vote.motion_id)
    again = Motion(
        title=title_of_call(motion.title, call, in_cluster_language),
        text=vote.text,
        mover=motion.mover,
        follows_id=motion.id,
        created_at=clock.now(),
    )
    db.session.add(again)
    db.session.flush()
    subjects = subjects_of(motion.id)
    store_subjects(again, subjects)
    further = Vote(
        motion_id=again.id,
        profile_id=vote.profile_id,
        body_id=vote.body_id,
        counting=vote.counting,
        kind=vote.kind,
        electorate=vote.electorate,
        confidential=vote.confidential,
        follows_id=vote.id,
        created_at=clock.now(),
    )
    db.session.add(further)
    db.session.flush()
    if kind := signals.vote_kinds.find(vote.kind):
        kind.copy(vote.id, further.id)
    row = _add_call(further, vote.id, call, vote.text_hash)
    row.opens_at = next_call_at(terms.second_call, vote.closes_at, get_cluster().zone)
    db.session.flush()
    after = {
        "call": call,
        "earlier": vote.id,
        "motion": again.id,
        "title": again.title,
        "opens_at": row.opens_at,
        "text_hash": vote.text_hash,
        "subjects": told_subjects(subjects),
    }
    record(SYSTEM, "vote.call_planned", "vote", further.id, after=after)
    hand_on_draft(vote.motion_id, further.motion_id)
    hand_on_application(vote.id, further.id)
    tell_proposed(further)
    return further


# --- Preparing and opening votes.


def prepare_vote(
    actor: Actor, motion: Motion, profile: RuleProfile, *, at_once: bool = False, follows: Vote | None = None
) -> Vote:
    """Put ``motion`` to the body of ``profile``; RuleBrokenError while another vote on it is prepared or open.

    ``at_once``: it opens in the same moment, so nobody is told beforehand that it will be recused.
    ``follows``: a vote on the same matter. The new one keeps its conflicts of interest, and is confidential if it is.
    """
    pending = {VoteState.PREPARED, VoteState.OPEN}
    lock_motion(motion.id)
    now = clock.now()
    if any(state_of(vote, now) in pending for vote in votes_of(motion.id)):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    judge(motion, subjects_of(motion.id))
    vote = Vote(
        motion_id=motion.id, profile_id=profile.id, body_id=profile.body_id, counting=profile.counting, created_at=now
    )
    db.session.add(vote)
    db.session.flush()
    after = {"motion": motion.id, "rule": profile.code, "version": profile.version}
    record(actor, "vote.prepared", "vote", vote.id, after=after)
    if follows is not None:
        vote.follows_id = follows.id
        set_confidential(actor, vote, confidential=follows.confidential)
        signals.followed.send(actor, vote, follows)
    if not at_once:
        tell_proposed(vote)
    return vote


def set_confidential(actor: Actor, vote: Vote, *, confidential: bool) -> None:
    """Keep the words and the result of a vote with its body, or no longer; RuleBrokenError where others must read."""
    if confidential:
        check_confidential(subjects_of(vote.motion_id))
    if vote.confidential != confidential:
        vote.confidential = confidential
        record(actor, "vote.readers_changed", "vote", vote.id, after={"closed": confidential})
        if confidential:
            signals.closed_to_others.send(vote)
    db.session.flush()


def follow(vote: Vote, earlier_id: int) -> None:
    """Have an unopened vote keep the conflicts of interest of an earlier one on the same matter."""
    earlier: Vote | None = get_vote(earlier_id)
    while earlier is not None and earlier is not vote:  # never in a circle
        earlier = get_vote(earlier.follows_id) if earlier.follows_id else None
    if earlier is None and vote.opens_at is None and vote.follows_id is None:
        vote.follows_id = earlier_id
        db.session.flush()
        tell_proposed(vote)


def change_profile(actor: Actor, vote: Vote, profile: RuleProfile) -> None:
    """Put a prepared vote under another rule, and so perhaps to another body, which had no notice of it."""
    vote = lock_vote(vote.id)
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its rule can no longer change."))
    if vote.profile_id == profile.id:
        return
    if get_profile(vote.profile_id).code != profile.code:
        vote.announced_at = None
    before = {"rule": vote.profile_id}
    vote.profile_id, vote.body_id, vote.counting = profile.id, profile.body_id, profile.counting
    db.session.flush()
    record(actor, "vote.rule_changed", "vote", vote.id, before=before, after={"rule": profile.id})
    tell_proposed(vote)


def open_vote(
    actor: Actor,
    vote: Vote,
    *,
    closes_at: datetime,
    recusals: Mapping[str, str] | None = None,
    held: InMeeting | None = None,
) -> Opening:
    """Freeze rule, text, roll, standing and weights now (the record date is today in the cluster's zone), and open.

    ``closes_at``: the first instant that is too late; ``recusals``: elector code to ground; ``held``: how it is held
    where people meet (actions.room). RuleBrokenError or InputError when the by-laws or the input do not allow it;
    nothing is written then.
    """
    vote = lock_vote(vote.id)
    lock_motion(vote.motion_id)
    planned = plan_opening(vote, closes_at=closes_at, recusals=recusals or {}, held=held)
    if vote.confidential:
        check_confidential(subjects_of(vote.motion_id))
    conflicts = list_conflicts(vote, planned.roll, planned.day)
    db.session.add_all(Conflict(vote_id=vote.id, member_id=key, ground=ground) for key, ground in conflicts.items())
    vote.room = held.room if held else None
    _freeze(vote, planned)
    db.session.flush()
    electors = [_elector(vote.id, line) for line in planned.roll]
    roll_hash = digest(electors)
    record(actor, "vote.opened", "vote", vote.id, after=_opened(vote, planned, roll_hash))
    _store_roll(vote.id, planned.roll, electors)
    seal_roll(vote, planned)
    tell_recused(vote, planned.roll)
    signals.opened.send(actor, vote, planned, roll_hash)
    return planned


def _freeze(vote: Vote, planned: Opening) -> None:
    profile, text = planned.profile, planned.motion.text
    vote.profile_id, vote.body_id, vote.counting = profile.id, profile.body_id, profile.counting
    vote.rule = canonical_text(planned.rule.to_dict()) if planned.counted_as > 1 else profile.rule
    vote.rule_hash = sha256_hex(vote.rule.encode())
    vote.terms, vote.may_change = profile.terms, planned.terms.may_change
    vote.secret = planned.sealed
    vote.text, vote.text_hash = text, sha256_hex(text.encode())
    vote.record_date, vote.opens_at, vote.closes_at = planned.day, clock.now(), planned.closes_at


def _store_roll(vote_id: int, roll: list[RollLine], electors: list[dict[str, object]]) -> None:
    """The roll line by line, and added up into blocks of like electors."""
    numbers: dict[Block | None, int | None] = {None: None}
    counts = Counter(filter(None, map(block_of, roll)))
    for number, (block, count) in enumerate(counts.items(), 1):
        numbers[block] = number
        db.session.add(RollBlock(vote_id=vote_id, number=number, electors=count, **block._asdict()))
    db.session.flush()
    rows = [elector | {"block": numbers[block_of(line)]} for line, elector in zip(roll, electors, strict=True)]
    db.session.execute(insert(Elector), rows)


def _elector(vote_id: int, line: RollLine) -> dict[str, object]:
    return {name: getattr(line, name) for name in FROZEN} | {"vote_id": vote_id}


def _opened(vote: Vote, planned: Opening, roll_hash: str) -> dict[str, object]:
    return {
        "rule": planned.profile.code,
        "version": planned.profile.version,
        "rule_hash": vote.rule_hash,
        "terms_hash": sha256_hex(vote.terms.encode()),
        "call": planned.counted_as,
        "text_hash": vote.text_hash,
        "roll_hash": roll_hash,
        "record_date": vote.record_date,
        "closes_at": vote.closes_at,
        "entitled": sum(line.entitled and not line.recused for line in planned.roll),
        "recused": {line.code: line.recusal_ground for line in planned.roll if line.recused},
        "papers": tell_papers("motion", vote.motion_id),
    }


# --- Opening further calls when their time has come, as the clock.


def open_due_calls() -> int:
    """Open the further calls that are due, for the worker: each in a transaction of its own; returns how many."""
    now = clock.now()
    due = [each.vote_id for each in list_waiting_calls() if each.opens_at <= now and not each.trouble]
    return do_each("vote to open", due, open_call)


def open_call(vote_id: int) -> None:
    """Open a further call as the clock, for the days of its rule; what stands against it is kept."""
    call, vote = find_call(vote_id), get_vote(vote_id)
    if call is None:
        raise AssertionError("only further calls are opened by the clock")
    if changed := _changed(call, vote):
        call.trouble = in_cluster_language(changed)
        db.session.flush()
        return
    terms = terms_of(get_vote(call.earlier_id))
    days = terms.second_call.opening_days if terms.second_call else get_profile(vote.profile_id).opening_days
    try:
        closes_at = later(clock.now(), days, get_cluster().zone)
        open_vote(SYSTEM, vote, closes_at=closes_at)
    except (RuleBrokenError, InputError) as refused:
        call.trouble = in_cluster_language(refused)
        db.session.flush()


def _changed(call: VoteCall, vote: Vote) -> str:
    """That something is no longer as the earlier call asked it, or nothing."""
    if sha256_hex(get_motion(vote.motion_id).text.encode()) != call.text_hash:
        return _("The text was changed, so this is a new first vote. Open it yourself when it is ready.")
    kind = signals.vote_kinds.find(vote.kind)
    if kind and not kind.repeats(kind.get(vote), call.earlier_id):
        return _("The options were changed, so this is a new first vote. Open it yourself when it is ready.")
    return ""


# --- Put a version of a rule or a tariff to the vote, and repeat a vote that did not bring its proposal into force.

ENDED = {VoteState.WITHDRAWN, VoteState.DECLARED}


def draft_with_motion(actor: Actor, draft: ProfileDraft, day: date) -> RuleProfile:
    """Draft a version, the motion that brings it into force, and the vote on it under ``rule_for_bylaws``."""
    rule = rule_for_bylaws(draft.code, day)
    profile = draft_version(actor, draft)
    title = in_cluster_language(_("By-laws: %(name)s", name=profile.name))
    motion = draft_motion(actor, title=title, text=text_of_version(profile), mover="", subjects=[])
    carry_version(profile, motion.id)
    prepare_vote(actor, motion, rule)
    return profile


def propose_tariff(actor: Actor, draft: TariffDraft) -> Vote:
    """Prepare the assembly's vote on a drafted tariff, which then stays as it is; or return the one under way."""
    fix_draft(actor, draft)
    if running := _find_running(draft):
        return running
    day = today_here()
    assemblies = [body.id for body in list_bodies() if body.kind is BodyKind.ASSEMBLY]
    rules = (find_profile_for(purpose, day, body_id=key) for purpose in ("budget", "ordinary") for key in assemblies)
    rule = next(filter(None, rules), None)
    if rule is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    motion = draft_motion(
        actor,
        title=in_cluster_language(_("Adoption of %(name)s", name=draft.name)),
        text=text_of_draft(draft),
        mover="",
        subjects=[SubjectDraft(TARIFF, str(draft.id), draft.name)],
    )
    return prepare_vote(actor, motion, rule)


def _find_running(draft: TariffDraft) -> Vote | None:
    motions = db.select(Subject.motion_id).where(Subject.kind == TARIFF, Subject.code == str(draft.id))
    votes = db.session.scalars(db.select(Vote).where(Vote.motion_id.in_(motions)))
    return next((vote for vote in votes if get_vote_detail(vote.id).state not in ENDED), None)


def repeat_proposal(
    actor: Actor, earlier: VoteDetail, profile: RuleProfile, *, mover: str, follows: Vote | None
) -> Vote:
    """Prepare a new vote with the words and the proposal of one that has ended; RuleBrokenError while it has not."""
    motion = lock_motion(earlier.motion.id)
    later = db.select(Vote.id).where(Vote.motion_id.in_(db.select(Motion.id).where(Motion.follows_id == motion.id)))
    if any(get_vote_detail(key).state not in ENDED for key in (earlier.vote.id, *db.session.scalars(later))):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    words, subjects = split(motion.text)[0], subjects_of(motion.id)
    again = draft_motion(actor, title=motion.title, text=words, mover=mover, subjects=subjects, follows=motion)
    renew_draft(actor, motion.id, again.id)
    vote = prepare_vote(actor, again, profile, follows=follows)
    hand_on_application(earlier.vote.id, vote.id)
    return vote


def repeat_vote(actor: Actor, earlier: VoteDetail) -> Vote:
    """Prepare the same vote as one that has ended: its words, figures, papers, options and rule, and its notice."""
    vote = repeat_proposal(actor, earlier, earlier.profile, mover=earlier.motion.mover, follows=earlier.vote)
    vote.kind, vote.electorate = earlier.vote.kind, earlier.vote.electorate
    vote.announced_at = earlier.vote.announced_at
    db.session.flush()
    if kind := signals.vote_kinds.find(vote.kind):
        kind.copy(earlier.vote.id, vote.id)
    carry_papers(actor, "motion", earlier.motion.id, vote.motion_id)
    return vote


# --- What may happen to a vote beside opening and declaring: notice, extension, withdrawal.


def announce_vote(
    actor: Actor, vote: Vote, *, expires_at: datetime | None = None, by_mail: bool = True, with_agenda: bool = False
) -> None:
    """Give notice: the words are open to discussion from now on, and everybody who will vote is told.

    ``expires_at``: the vote ends by itself when it has not opened until then. RuleBrokenError unless it is prepared,
    InputError for a text with faults.
    ``by_mail``: False for a notice that went out on paper. ``with_agenda``: the notice of a meeting tells the voters.
    """
    vote = lock_vote(vote.id)
    now = clock.now()
    if state_of(vote, now) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has already opened. Notice is given before."))
    if expires_at is not None and expires_at <= now:
        raise InputError(_("This day has passed. Choose a later one."))
    motion = get_motion(vote.motion_id)
    check_wording(motion)
    vote.announced_at, vote.expires_at = now, expires_at
    db.session.flush()
    after = {"text_hash": sha256_hex(motion.text.encode()), "expires_at": expires_at}
    record(actor, "vote.announced", "vote", vote.id, after=after)
    signals.announced.send(vote, by_mail)
    if with_agenda or not by_mail:
        return

    def write() -> mails.Letter:
        said = _("A vote is announced. You get an e-mail when it opens.")
        go = _("See what can be chosen") if vote.kind is VoteKind.OPTIONS else _("Read and discuss the text")
        return mails.Letter(_("Notice of a vote"), said, go)

    mails.tell_expected(vote, f"announced-{now:%Y%m%d%H%M%S}", write)


def withdraw_vote(actor: Actor, vote: Vote, *, reason: str = "") -> None:
    """Take back a vote whose result nobody can know yet; RuleBrokenError afterwards. Its ballots are never counted.

    Whoever had notice of it, or stands on its roll, is told why; those who meet hear it in the room.
    """
    vote = lock_vote(vote.id)
    check_withdrawing(state_of(vote, clock.now()), sealed=is_sealed(vote))
    why = reason.strip()
    end_undecided(actor, vote, why)

    def write() -> mails.Letter:
        said = _("The vote is withdrawn. Its ballots are not counted.")
        given = _("Reason: %(reason)s", reason=why)
        return mails.Letter(_("Vote withdrawn"), said, inside=given if why else "")

    if vote.opens_at is not None and vote.room is None:
        mails.tell_roll(vote, "withdrawn", write)
    elif vote.opens_at is None and vote.announced_at is not None:
        mails.tell_expected(vote, "withdrawn", write)


def end_undecided(actor: Actor, vote: Vote, reason: str) -> None:
    vote.withdrawn_at = clock.now()
    settle_draft(vote.motion_id, "", adopted_on=None)
    signals.withdrawn.send(vote)
    db.session.flush()
    record(actor, "vote.withdrawn", "vote", vote.id, after={"reason": reason})


def extend_vote(actor: Actor, vote: Vote, *, closes_at: datetime, reason: str) -> None:
    """Close an open vote later, for a reason that everybody is told; RuleBrokenError once it has closed (T14)."""
    vote = lock_vote(vote.id)
    closed_at = check_extension(vote, closes_at=closes_at, reason=reason)
    extension = VoteExtension(
        vote_id=vote.id,
        closed_at=closed_at,
        closes_at=closes_at,
        reason=reason.strip(),
        extended_at=clock.now(),
        extended_by=actor.signature,
    )
    db.session.add(extension)
    vote.closes_at = closes_at
    db.session.flush()
    prolong_accepting_links(f"/votes/{vote.id}", closes_at)
    told = {"closes_at": closes_at, "reason": extension.reason}
    record(actor, "vote.extended", "vote", vote.id, before={"closes_at": extension.closed_at}, after=told)

    def write() -> mails.Letter:
        said = _("This vote closes later than announced.\n\nReason: %(reason)s", reason=extension.reason)
        stays = _("If you have voted, there is nothing to do: your vote still counts.")
        return mails.Letter(_("Vote extended"), f"{said}\n\n{stays}")

    mails.tell_roll(vote, f"extended-{extension.id}", write)


def end_complete_votes() -> int:
    """End each vote in which all have voted, where its rule says so; for the worker. Returns how many."""
    return do_each("vote to end", [vote.id for vote in list_complete() if _was_open_enough(vote)], _end_early)


def _was_open_enough(vote: Vote) -> bool:
    """Only days that are over count."""
    terms, last = terms_of(vote), today_here() - timedelta(days=1)
    first = vote.record_date or last
    return not terms.least_days or days_between(first, last, terms, holidays_between(first, last)) >= terms.least_days


def _end_early(vote_id: int) -> None:
    vote = lock_vote(vote_id)
    if state_of(vote, now := clock.now()) is VoteState.OPEN:
        before, vote.closes_at = vote.closes_at, now
        db.session.flush()
        record(SYSTEM, "vote.ended_early", "vote", vote.id, before={"closes_at": before}, after={"closes_at": now})


def check_extension(vote: Vote, *, closes_at: datetime, reason: str) -> datetime:
    """When the vote closes now; refused where it cannot be extended so. Nothing is written."""
    if state_of(vote, clock.now()) is not VoteState.OPEN or vote.closes_at is None or vote.record_date is None:
        raise RuleBrokenError(_("Only an open vote can be extended."))
    if not reason.strip():
        raise InputError(_("Give the reason. All voters can read it."))
    if closes_at <= vote.closes_at:
        raise InputError(_("Choose a later time than the present closing."))
    last = last_day(closes_at, get_cluster().zone)
    roll_rules.check_days(terms_of(vote), vote.record_date, last, holidays_between(vote.record_date, last))
    return vote.closes_at
