"""Plan a meeting and write its agenda, with the items that people of its body propose."""

import re
from collections.abc import Sequence
from datetime import datetime
from difflib import get_close_matches

from sqlalchemy import select, update

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.competition import hold_again, lock_minutable
from govern.meetings.actions.item_votes import attach_vote, carry_votes, matter_of, share_readers, take_votes_off
from govern.meetings.models import AgendaItem, Demand, Meeting, Proposal
from govern.meetings.queries.agenda import is_about_tasks, is_confidential, list_demands, list_left, task_lines
from govern.meetings.queries.lists import find_prepared_meeting, select_next_prepared
from govern.meetings.queries.meetings import guarded_tasks, list_items
from govern.meetings.queries.votes import list_votes
from govern.meetings.rules.access import may_demand, proposes_to
from govern.meetings.rules.competition import check_subject, held_words
from govern.meetings.rules.lifecycle import ItemKind, Mode, Outcome, check_decidable
from govern.meetings.rules.minutes import without_access
from govern.meetings.rules.planning import ItemText, check_late_item, check_period, check_prepared
from govern.people.accounts.queries.people import get_user, list_holders
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.actions import carry_papers, forget_place
from govern.services.attachments.queries import papers_of
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import day_text, link, queue_mail
from govern.services.notifications.rules.shape import Item, Listing
from govern.tasks.models import Task
from govern.tasks.queries import list_missed
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import guarded_votes

# --- Planning a meeting and its agenda, until it is called.


def plan_meeting(  # noqa: PLR0913 - the fields of a meeting
    actor: Actor,
    body: Body,
    *,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    place: str = "",
    dial_in: str = "",
    mode: Mode = Mode.HYBRID,
) -> Meeting:
    """A meeting with an empty agenda that nobody has been invited to yet; instants in UTC."""
    check_period(starts_at, ends_at)
    meeting = Meeting(
        body_id=body.id,
        title=title.strip(),
        place=place.strip(),
        dial_in=dial_in.strip(),
        mode=mode,
        starts_at=starts_at,
        ends_at=ends_at,
        created_at=clock.now(),
    )
    db.session.add(meeting)
    db.session.flush()
    record(actor, "meeting.planned", "meeting", meeting.id, after=_values(meeting) | {"body": body.code})
    return meeting


def change_meeting(  # noqa: PLR0913 - the fields of a meeting
    actor: Actor,
    meeting: Meeting,
    *,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    place: str,
    mode: Mode,
    dial_in: str = "",
) -> None:
    """Another title, time or place, until the meeting is called."""
    lock_prepared(meeting)
    check_period(starts_at, ends_at)
    before = _values(meeting)
    meeting.title, meeting.place, meeting.mode = title.strip(), place.strip(), mode
    meeting.starts_at, meeting.ends_at, meeting.dial_in = starts_at, ends_at, dial_in.strip()
    db.session.flush()
    record(actor, "meeting.changed", "meeting", meeting.id, before=before, after=_values(meeting))


def add_item(  # noqa: PLR0913 - the fields of an item
    actor: Actor,
    meeting: Meeting,
    *,
    title: str,
    kind: ItemKind,
    purpose: str = "",
    minutes_planned: int = 10,
    vote_id: int | None = None,
    agreed_by: str | None = None,
    confidential: bool = False,
) -> AgendaItem:
    """An item at the end of the agenda. ``vote_id``: its first vote.

    ``agreed_by``: who agreed to take a late item, once the meeting has begun.
    """
    if agreed_by is None:
        lock_prepared(meeting)
    else:
        db.session.refresh(meeting, with_for_update=True)
        check_late_item(meeting.state, meeting.minutes_state, agreed_by)
    item = AgendaItem(
        meeting_id=meeting.id,
        position=len(list_items(meeting.id)) + 1,
        title=title.strip(),
        purpose=purpose.strip(),
        kind=kind,
        minutes_planned=minutes_planned,
        agreed_by=(agreed_by or "").strip(),
        confidential=confidential,
    )
    item.held = bool(held_words(item))
    db.session.add(item)
    db.session.flush()
    after = _item_values(item) | {"meeting": meeting.id} | ({"agreed_by": item.agreed_by} if agreed_by else {})
    record(actor, "agenda_item.added", "agenda_item", item.id, after=after)
    if vote_id is not None:
        attach_vote(actor, item, vote_id)
    return item


def change_item(  # noqa: PLR0913 - the fields of an item
    actor: Actor,
    item: AgendaItem,
    *,
    title: str,
    kind: ItemKind,
    purpose: str,
    minutes_planned: int,
    confidential: bool | None = None,
) -> None:
    """Other words, time or readers (None: the same), until the meeting is called."""
    lock_prepared(item.meeting)
    if list_votes(item):
        check_decidable(title)
    before = _item_values(item)
    item.title, item.purpose, item.kind = title.strip(), purpose.strip(), kind
    if (item.title, item.purpose) != (before["title"], before["purpose"]):
        hold_again(item)
    reopened = confidential is False and is_confidential(item)
    item.minutes_planned = minutes_planned
    item.confidential = item.confidential if confidential is None else confidential
    share_readers(actor, item, reopened=reopened)
    record(actor, "agenda_item.changed", "agenda_item", item.id, before=before, after=_item_values(item))


def move_item(actor: Actor, item: AgendaItem, *, up: bool) -> None:
    """Change places with the item before or after; nothing happens at the ends."""
    lock_prepared(item.meeting)
    items = list(list_items(item.meeting_id))
    index = items.index(item)
    target = index - 1 if up else index + 1
    if not 0 <= target < len(items):
        return
    other = items[target]
    own_place, other_place = item.position, other.position
    # Two items never hold one place, not even for a moment: the moved one steps aside first.
    for moved, place in ((item, 0), (other, own_place), (item, other_place)):
        moved.position = place
        db.session.flush()
    before, after = {"position": own_place}, {"position": other_place}
    record(actor, "agenda_item.moved", "agenda_item", item.id, before=before, after=after)


def remove_item(actor: Actor, item: AgendaItem) -> None:
    """Take an item off the agenda; those behind it move up."""
    lock_prepared(item.meeting)
    before = _item_values(item) | {"meeting": item.meeting_id}
    behind = [other for other in list_items(item.meeting_id) if other.position > item.position]
    item_id = item.id
    _delete(item)
    for other in behind:
        other.position -= 1
        db.session.flush()
    record(actor, "agenda_item.removed", "agenda_item", item_id, before=before)


def _delete(item: AgendaItem) -> None:
    """RuleBrokenError while papers hang on the item: nobody would find them any more. Its votes stay under Voting."""
    if papers_of("agenda_item", item.id):
        raise RuleBrokenError(_("“%(title)s” has papers. Remove them before you remove the item.", title=item.title))
    forget_place("agenda_item", item.id)
    take_votes_off(item)
    waits = {"item_id": None, "answered_at": None}  # what somebody proposed waits again
    db.session.execute(update(Proposal).where(Proposal.item_id == item.id).values(**waits))
    db.session.delete(item)
    db.session.flush()


def lock_prepared(meeting: Meeting) -> None:
    """The meeting as it is now, kept from others until we are done; RuleBrokenError once it is called."""
    db.session.refresh(meeting, with_for_update=True)
    check_prepared(meeting.state)


def _values(meeting: Meeting) -> dict[str, object]:
    return {
        "title": meeting.title,
        "place": without_access(meeting.place),
        "mode": meeting.mode,
        "starts_at": meeting.starts_at,
        "ends_at": meeting.ends_at,
    }


def _item_values(item: AgendaItem) -> dict[str, object]:
    return {
        "position": item.position,
        "title": item.title,
        "purpose": item.purpose,
        "kind": item.kind,
        "minutes_planned": item.minutes_planned,
        "closed": item.confidential,
    }


# --- A whole agenda at once: typed, pasted, or carried over from the last meeting.

ASIDE = 10_000
"""Two items never hold one place, not even for a moment: they step aside first."""
ALIKE = 0.8
"""So much of two titles is the same where one was only worded anew; "treasurer" and "auditor" are two elections."""
LONGEST = 200
MOST = 100
USUAL = 10


def agenda_mark(items: Sequence[AgendaItem]) -> str:
    """Tells whether the agenda still reads as it did."""
    told = [
        [item.position, item.title, item.purpose, item.kind, item.minutes_planned, item.confidential] for item in items
    ]
    return digest({"items": told})


def write_agenda(actor: Actor, meeting: Meeting, items: Sequence[ItemText], *, seen: str = "") -> list[str]:
    """Make the agenda read like this, until the meeting is called; a line that is worded anew stays the same item.

    Return sentences on what became of votes and papers, where the text left that in doubt.
    ``seen``: ``agenda_mark`` of the agenda it was written over. InputError where somebody has changed that meanwhile,
    and for titles that are too long, with their lines.
    """
    lock_prepared(meeting)
    before = list(list_items(meeting.id))
    if seen and seen != agenda_mark(before):
        now = "; ".join(f"{item.position}. {item.title}" for item in before)
        raise InputError(
            _(
                "Somebody changed the agenda while you were writing. It now reads: %(now)s. Add that to your "
                "text, then save again.",
                now=now,
            )
        )
    if len(items) > MOST:
        raise InputError(
            _(
                "An agenda can have at most %(most)s items. This one has %(items)s. Write one item per line.",
                most=MOST,
                items=len(items),
            )
        )
    if faults := [fault for item in items if (fault := _fault(item))]:
        raise InputError(faults)
    told = [item.title for item in before]
    matters = {item.purpose: matter_of(item) for item in before if item.purpose}
    found, said = _recognise(items, before)
    written = [item or AgendaItem(meeting_id=meeting.id) for item in found]
    said += _drop([one for one in before if one not in written], items if None in found else ())
    for item in (one for one in written if one in before):
        item.position += ASIDE
    db.session.flush()
    for position, (item, text) in enumerate(zip(written, items, strict=True), 1):
        was_closed = item.confidential
        _fill(item, text, position)
        if item not in before:
            item.earlier_vote_id = matters.get(text.purpose)  # the same words under a second title
        db.session.add(item)
        db.session.flush()
        share_readers(actor, item, reopened=was_closed and not item.confidential)
    after = {"items": [{"title": item.title, "purpose": item.purpose} for item in written]}
    if agenda_mark(written) != agenda_mark(before):
        record(actor, "agenda.written", "meeting", meeting.id, before={"items": told}, after=after)
    follow_missed(actor)
    return said


def _recognise(texts: Sequence[ItemText], before: Sequence[AgendaItem]) -> tuple[list[AgendaItem | None], list[str]]:
    """The item that each line stands for: by its title or one like it; else by purpose or place, which is said."""
    left = {item.title.casefold(): item for item in reversed(before)}
    same = [left.pop(text.title.casefold(), None) for text in texts]
    named = [item or _renamed(text.title, left) for text, item in zip(texts, same, strict=True)]
    found = [
        item or _take(left, [one for one in left.values() if one.purpose and one.purpose == text.purpose])
        for text, item in zip(texts, named, strict=True)
    ]
    for at in range(len(found)):
        above = found[at - 1] if at else None
        there = (one for one in left.values() if one.position == (above.position if above else at) + 1)
        found[at] = found[at] or _take(left, [one for one in there if not one.confidential and _has_more(one)])
    said: list[str] = [
        _("“%(was)s” is now “%(title)s” and keeps its votes and papers.", was=item.title, title=text.title)
        for text, item, known in zip(texts, found, named, strict=True)
        if item and not known and _has_more(item)
    ]
    return found, said


def _has_more(item: AgendaItem) -> bool:
    return bool(list_votes(item) or papers_of("agenda_item", item.id))


def _take(left: dict[str, AgendaItem], alike: Sequence[AgendaItem]) -> AgendaItem | None:
    return left.pop(alike[0].title.casefold()) if alike else None


def _drop(dropped: Sequence[AgendaItem], texts: Sequence[ItemText]) -> list[str]:
    """Delete items, and say whose votes go with them. ``texts``: the new agenda, where it has new items."""
    purposes = {text.purpose for text in texts} - {""}
    _check_recognised([one for one in dropped if texts and one.purpose not in purposes])
    with_votes = [item.title for item in dropped if list_votes(item)]
    for item in dropped:
        _delete(item)
    return [
        _("The votes of “%(title)s” are off the agenda. You find them under Voting.", title=each) for each in with_votes
    ]


def carry_over(actor: Actor, meeting: Meeting, last: Meeting) -> list[AgendaItem]:
    """Bring along what text cannot carry: votes, papers and readers of what was left, and a line for each task.

    Return the items of the last meeting whose papers stay behind, because nothing on the agenda is like them.
    """
    earlier = list_left(last)
    left = {item.title.casefold(): item for item in earlier}
    items = list_items(meeting.id)
    same = {item.id: left.pop(item.title.casefold(), None) for item in items}
    unknown, carried = set(earlier), {}
    for item in items:
        alike = [one for one in earlier if one.purpose and one.purpose == item.purpose]
        reworded = (left.pop(one.title.casefold()) for one in alike if one.title.casefold() in left)
        if was := same[item.id] or _renamed(item.title, left) or next(reworded, None):
            carry_papers(actor, "agenda_item", was.id, item.id)
            carried[item] = was
        if was := was or next(iter(alike), None):  # an item that was split: both parts keep its readers
            item.confidential |= is_confidential(was)
            item.earlier_vote_id = matter_of(was)
            unknown.discard(was)
        if is_about_tasks(item):
            item.minute = "\n\n".join(f"{line}:" for line in task_lines(meeting.body_id))
    _check_recognised([one for one in earlier if one in unknown])
    for item, was in carried.items():
        carry_votes(actor, was, item)
    db.session.flush()
    return [item for item in left.values() if papers_of("agenda_item", item.id)]


def _check_recognised(lost: Sequence[AgendaItem]) -> None:
    """Raise InputError for an item that somebody may not read: in quite other words it would be open to everybody."""
    conflicts = set(db.session.scalars(guarded_votes().where(Vote.opens_at.is_not(None)))) if lost else set()
    faults = [
        _(
            'The item "%(title)s" is closed or has a conflict of interest, and is not in your text. Keep its title '
            "here. You can reword or remove it afterwards on the page of the meeting.",
            title=item.title,
        )
        for item in lost
        if item.confidential or conflicts & {item.earlier_vote_id, *(vote.id for vote in list_votes(item))}
    ]
    if faults:
        raise InputError(faults)


def _renamed(title: str, left: dict[str, AgendaItem]) -> AgendaItem | None:
    """The item whose title was only worded anew: papers and vote stay with it. Another number is another subject."""
    same = [known for known in left if re.findall(r"\d+", known) == re.findall(r"\d+", title)]
    like = get_close_matches(title.casefold(), same, n=1, cutoff=ALIKE)
    return left.pop(like[0]) if like else None


def _fault(item: ItemText) -> str:
    if len(item.title) > LONGEST:
        return _(
            "Line %(line)s: a title can have at most %(most)s characters. Write the rest after a dash or "
            "below the title.",
            line=item.line,
            most=LONGEST,
        )
    return ""


def _fill(item: AgendaItem, text: ItemText, position: int) -> None:
    if item.id and list_votes(item):
        check_decidable(text.title)
    same = (item.title, item.purpose) == (text.title, text.purpose)
    item.position, item.title, item.purpose = position, text.title, text.purpose
    item.kind = text.kind or item.kind or ItemKind.DISCUSSION
    item.minutes_planned = text.minutes_planned or item.minutes_planned or USUAL
    item.confidential = text.confidential
    if not same:
        hold_again(item)


# --- Goals that were missed stand on the agenda of the next assembly until they are closed.


def follow_missed(actor: Actor) -> None:
    """Write them on the next assembly that is planned and not called yet; later ones get them when they are planned."""
    if meeting := db.session.scalar(select_next_prepared().join(Meeting.body).where(Body.kind == BodyKind.ASSEMBLY)):
        put_missed(actor, meeting)


def put_missed(actor: Actor, meeting: Meeting) -> None:
    """One item that says them all, as they are now; none where nothing is left to follow up."""
    guarded = set(db.session.scalars(select(Task.id).where(guarded_tasks())))
    with translated_for():
        title = str(_("Goals that were missed"))
        lines = [
            _("Task %(number)s", number=str(task.id))
            if task.id in guarded
            else _(
                "%(goal)s (%(owner)s, %(day)s): %(finding)s",
                goal=task.title,
                owner=owner,
                day=day,
                finding=goal.finding,
            )
            for task, owner, goal in list_missed()
            for day in [day_text(task.due_on)]
        ]
        told = "\n".join(map(str, lines))
    item = next((each for each in list_items(meeting.id) if each.title == title), None)
    if item is None and lines:
        add_item(actor, meeting, title=title, kind=ItemKind.DISCUSSION, purpose=told)
    elif item is not None and not lines and not papers_of("agenda_item", item.id):
        remove_item(actor, item)
    elif item is not None and lines and item.purpose != told:
        change_item(actor, item, title=title, purpose=told, kind=item.kind, minutes_planned=item.minutes_planned)


# --- Items of the agenda that were not dealt with.


def note_outcome(actor: Actor, item: AgendaItem, outcome: Outcome | None) -> None:
    """The meeting did not reach the item, or (None) it did after all; the next agenda takes up what was not reached."""
    lock_minutable(item.meeting)
    db.session.refresh(item)
    if item.outcome is outcome:
        return
    if outcome is Outcome.NOT_REACHED and (item.minute or any(vote.opens_at for vote in list_votes(item))):
        raise RuleBrokenError(
            _("Item %(position)s was discussed: it has minutes or a vote. Reload the page.", position=item.position)
        )
    before, item.outcome = item.outcome, outcome
    db.session.flush()
    record(actor, "agenda_item.outcome", "agenda_item", item.id, before={"outcome": before}, after={"outcome": outcome})


def propose_item(actor: Actor, body: Body, *, title: str, purpose: str, demands: bool = False) -> None:
    """Propose an item for the next meeting; NotAllowedError for whoever does not belong to the body.

    ``demands``: the actor's member demands an assembly for it, and others can join.
    """
    if not proposes_to(actor, body.id, body.kind):
        raise NotAllowedError(_("Only people who belong to this body can propose items."))
    check_subject(title)
    if not purpose.strip():
        raise InputError(_("Say what the body should do."))
    if demands and (body.kind is not BodyKind.ASSEMBLY or not body.demand_percent):
        raise InputError(_("Members cannot demand a meeting of this body. Propose the item without the demand."))
    given = {"title": title.strip(), "purpose": purpose.strip(), "by": actor.signature, "user_id": actor.user_id}
    proposal = Proposal(body_id=body.id, at=clock.now(), demands=demands, **given)
    db.session.add(proposal)
    db.session.flush()
    record(actor, "item.proposed", "body", body.id, after={"title": proposal.title, "purpose": proposal.purpose})
    if demands:
        join_demand(actor, proposal)


def join_demand(actor: Actor, proposal: Proposal) -> None:
    """Demand an assembly for the item too; once enough members do, the secretariat and the chairs are told."""
    _lock(proposal)
    if not proposal.demands or not may_demand(actor):
        raise NotAllowedError(_("Only the delegate of a member can demand an assembly."))
    if db.session.get(Demand, (proposal.id, actor.member_id)) is not None:
        return
    db.session.add(Demand(proposal_id=proposal.id, member_id=actor.member_id, by=actor.signature, at=clock.now()))
    db.session.flush()
    record(actor, "assembly.demanded", "body", proposal.body_id, after={"title": proposal.title})
    demanded = list_demands([proposal])[proposal.id]
    for user in list_holders({Role.SECRETARIAT, Role.CHAIR}, today_here()) if demanded.binds else ():
        with translated_for(user):
            subject = _("Members demand an assembly: %(title)s", title=proposal.title)
            members = Listing([Item(name) for name in demanded.members.values()])
            queue_mail(
                key=f"assembly-demanded:{proposal.id}:{user.id}",
                to=user.email,
                subject=subject,
                text=[subject, _("Enough members demand it, so it must be called:"), members],
                button=(_("Proposed items"), link("/meetings/proposals", "")),
                user_id=user.id,
            )


def take_over(actor: Actor, proposal: Proposal) -> int:
    """Put it at the end of the agenda that is being prepared; returns the key of that meeting."""
    _lock(proposal)
    meeting = find_prepared_meeting(proposal.body_id)
    if meeting is None:
        raise RuleBrokenError(_("No meeting of this body is planned. Plan the next one first."))
    item = add_item(actor, meeting, title=proposal.title, purpose=proposal.purpose, kind=ItemKind.DISCUSSION)
    proposal.item_id, proposal.answered_at = item.id, clock.now()
    db.session.flush()
    _tell(proposal, _("It is on the agenda of: %(title)s.", title=meeting.title))
    return meeting.id


def turn_down(actor: Actor, proposal: Proposal, *, reason: str) -> None:
    """It goes on no agenda; whoever proposed it reads why."""
    _lock(proposal)
    if proposal.demands and list_demands([proposal])[proposal.id].binds:
        raise RuleBrokenError(_("Enough members demand this assembly, so it cannot be declined. Plan it."))
    if not reason.strip():
        raise InputError(_("Say why it is not put on an agenda. The person who proposed it reads the reason."))
    proposal.answer, proposal.answered_at = reason.strip(), clock.now()
    db.session.flush()
    record(
        actor, "item.turned_down", "body", proposal.body_id, after={"title": proposal.title, "reason": reason.strip()}
    )
    _tell(proposal, proposal.answer)


def _lock(proposal: Proposal) -> None:
    db.session.refresh(proposal, with_for_update=True)
    if proposal.answered_at is not None:
        raise RuleBrokenError(_("This proposal has already been answered."))


def _tell(proposal: Proposal, answer: str) -> None:
    user = get_user(proposal.user_id)
    with translated_for(user):
        subject = _("Your proposal: %(title)s", title=proposal.title)
        queue_mail(
            key=f"proposal:{proposal.id}:{proposal.answered_at:%Y%m%d%H%M%S}",
            to=user.email,
            subject=subject,
            text=[subject, answer],
            button=(_("See my proposals"), link("/meetings/proposals", "")),
            user_id=user.id,
        )
