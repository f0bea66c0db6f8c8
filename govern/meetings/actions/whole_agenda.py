"""Writing a whole agenda at once: typed, pasted, or carried over from the last meeting."""

import re
from collections.abc import Sequence
from difflib import get_close_matches

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.canonical import digest
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless
from govern.meetings.actions.agenda import delete_item
from govern.meetings.actions.competition import reset_competition_release
from govern.meetings.actions.conflicts import carry_conflicts
from govern.meetings.actions.item_votes import align_confidentiality, carry_votes, matter_of
from govern.meetings.actions.locks import lock_prepared
from govern.meetings.actions.missed_goals import update_missed_goals_item
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.conflicts import conflicts_of_meeting
from govern.meetings.queries.meetings import list_items
from govern.meetings.queries.next_agenda import list_left_over
from govern.meetings.queries.votes import is_confidential, list_votes
from govern.meetings.rules.agenda_text import ItemText
from govern.meetings.rules.lifecycle import ItemKind
from govern.meetings.rules.voting import check_decidable
from govern.services.attachments.actions import carry_papers
from govern.services.attachments.queries import papers_of
from govern.services.audit.actions import record
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.access import guarded_votes

ASIDE = 10_000
"""Two items never hold one place, not even for a moment: they step aside first."""
ALIKE = 0.8
"""So much of two titles is the same where one was only worded anew; "treasurer" and "auditor" are two elections."""
LONGEST = 200
MOST = 100
USUAL = 10


def agenda_mark(items: Sequence[AgendaItem]) -> str:
    """Return a hash of the agenda. A form sends it back, so that we notice when somebody else changed it meanwhile."""
    told = [
        [item.position, item.title, item.purpose, item.kind, item.minutes_planned, item.confidential] for item in items
    ]
    return digest({"items": told})


def write_agenda(actor: Actor, meeting: Meeting, items: Sequence[ItemText], *, seen: str | None = None) -> list[str]:
    """Replace the agenda by these items, until the meeting is called. A reworded item keeps its votes and papers.

    Return sentences on what became of votes and papers, where the text left that in doubt. ``seen`` is the
    ``agenda_mark`` of the agenda that the writer had before them.
    """
    lock_prepared(meeting)
    old_items = list(list_items(meeting.id))
    _check_unchanged(old_items, seen)
    _check_size(items)
    old_titles = [item.title for item in old_items]
    earlier_votes = {item.purpose: matter_of(item) for item in old_items if item.purpose}

    recognised, remarks = _recognise(items, old_items)
    new_items = [item or AgendaItem(meeting_id=meeting.id) for item in recognised]
    dropped = [item for item in old_items if item not in new_items]
    if None in recognised:
        # A new item might be a dropped one in quite other words, and would then be open to everybody.
        purposes = {text.purpose for text in items if text.purpose}
        _check_recognised([item for item in dropped if item.purpose not in purposes])
    remarks += _drop_items(dropped)

    for item in new_items:
        # Two items never hold one position, so those that stay first move far out of the way.
        if item in old_items:
            item.position += ASIDE
    db.session.flush()
    for position, (item, text) in enumerate(zip(new_items, items, strict=True), 1):
        was_closed = item.confidential
        _fill_item(item, text, position)
        if item not in old_items:
            # The same purpose under a second title is the same matter, with the same conflicts of interest.
            item.earlier_vote_id = earlier_votes.get(text.purpose)
        db.session.add(item)
        db.session.flush()
        align_confidentiality(actor, item, made_public=was_closed and not item.confidential)

    if agenda_mark(new_items) != agenda_mark(old_items):
        after = {"items": [{"title": item.title, "purpose": item.purpose} for item in new_items]}
        record(actor, "agenda.written", "meeting", meeting.id, before={"items": old_titles}, after=after)
    # Govern keeps an item on missed goals on the next assembly's agenda, also if the text left it out.
    update_missed_goals_item(actor)
    return remarks


def _check_unchanged(items: Sequence[AgendaItem], seen: str | None) -> None:
    """Refuse to write over an agenda that somebody else has changed since the form was opened."""
    if seen is not None and seen != agenda_mark(items):
        now = "; ".join(f"{item.position}. {item.title}" for item in items)
        raise InputError(
            _(
                "Somebody changed the agenda while you were editing it. It now reads: %(now)s. "
                "Add their changes to your text, then save again.",
                now=now,
            )
        )


def _check_size(items: Sequence[ItemText]) -> None:
    """Refuse too many items, and name every line whose title is too long."""
    if len(items) > MOST:
        raise InputError(
            _(
                "An agenda can have at most %(most)s items. This one has %(items)s. Write one item per line.",
                most=MOST,
                items=len(items),
            )
        )
    faults = [
        _(
            "Line %(line)s: the title must be %(most)s characters or fewer. "
            "Put any further text after a dash or below the title.",
            line=item.line,
            most=LONGEST,
        )
        for item in items
        if len(item.title) > LONGEST
    ]
    if faults:
        raise InputError(faults)


def _recognise(texts: Sequence[ItemText], old_items: Sequence[AgendaItem]) -> tuple[list[AgendaItem | None], list[str]]:
    """Return the existing item that each text stands for (None for a new one), and a remark on each uncertain match.

    The passes go from the surest sign to the weakest, so that a guess never takes an item from a better match.
    """
    unmatched = {caseless(item.title): item for item in reversed(old_items)}
    matches = [unmatched.pop(caseless(text.title), None) for text in texts]
    for index, text in enumerate(texts):
        if matches[index] is None:
            matches[index] = _take_reworded(text.title, unmatched)
    matched_by_title = list(matches)

    for index, text in enumerate(texts):
        if matches[index] is None and text.purpose:
            matches[index] = _take_first(
                unmatched, [item for item in unmatched.values() if item.purpose == text.purpose]
            )

    # The place on the agenda is only a guess. It is made to save votes or papers, and never for a closed item.
    for index in range(len(matches)):
        if matches[index] is None:
            above = matches[index - 1] if index else None
            position = above.position + 1 if above else index + 1
            in_place = [item for item in unmatched.values() if item.position == position and not item.confidential]
            matches[index] = _take_first(unmatched, [item for item in in_place if _has_votes_or_papers(item)])

    remarks: list[str] = []
    for text, item, is_sure in zip(texts, matches, matched_by_title, strict=True):
        if item and not is_sure and _has_votes_or_papers(item):
            remarks.append(
                _(
                    "“%(was)s” has been renamed “%(title)s”. Its votes and documents have been kept.",
                    was=item.title,
                    title=text.title,
                )
            )
    return matches, remarks


def _has_votes_or_papers(item: AgendaItem) -> bool:
    return bool(list_votes(item) or papers_of("agenda_item", item.id))


def _take_first(unmatched: dict[str, AgendaItem], candidates: Sequence[AgendaItem]) -> AgendaItem | None:
    """Remove the first of the candidates from ``unmatched``, which is by title, and return it."""
    if not candidates:
        return None
    return unmatched.pop(caseless(candidates[0].title))


def _drop_items(dropped: Sequence[AgendaItem]) -> list[str]:
    """Delete the items, and return a remark for each whose votes leave the agenda with it."""
    titles = [item.title for item in dropped if list_votes(item)]
    for item in dropped:
        delete_item(item)
    return [
        _("The votes on “%(title)s” have been taken off the agenda. You can find them under Votes.", title=title)
        for title in titles
    ]


def carry_over(actor: Actor, meeting: Meeting, last: Meeting) -> list[AgendaItem]:
    """Bring from the last meeting what a typed agenda cannot carry: votes, papers and readers.

    Return the items left over by the last meeting whose papers stay behind, because no new item is like them.
    """
    left_over = list_left_over(last)
    unmatched = {caseless(item.title): item for item in left_over}
    items = list_items(meeting.id)
    # A new item continues an old one with the same title, else a like title, else the same purpose.
    same_title = {item.id: unmatched.pop(caseless(item.title), None) for item in items}
    recognised = set()
    continued = {}
    for item in items:
        same_purpose = [old for old in left_over if old.purpose and old.purpose == item.purpose]
        old_item = same_title[item.id] or _take_reworded(item.title, unmatched)
        if old_item is None:
            old_item = _take_first(unmatched, [old for old in same_purpose if caseless(old.title) in unmatched])

        if old_item is not None:
            carry_papers(actor, "agenda_item", old_item.id, item.id)
            continued[item] = old_item
        elif same_purpose:
            # An item was split. Its papers and votes go to the first part, but both parts keep its readers.
            old_item = same_purpose[0]
        if old_item is not None:
            if is_confidential(old_item):
                item.confidential = True
            # Through that vote the item inherits the conflicts of interest of the matter.
            item.earlier_vote_id = matter_of(old_item)
            carry_conflicts(old_item, item)
            recognised.add(old_item)

    # Refuse if a confidential item has no successor: reworded, it would be open to everybody.
    _check_recognised([old for old in left_over if old not in recognised])
    for item, old_item in continued.items():
        carry_votes(actor, old_item, item)
    db.session.flush()
    return [item for item in unmatched.values() if papers_of("agenda_item", item.id)]


def _check_recognised(lost: Sequence[AgendaItem]) -> None:
    """Refuse to lose track of an item that somebody may not read: in other words it would be open to everybody.

    ``lost`` are old items that match nothing in the newly typed agenda.
    """
    if not lost:
        return
    guarded = set(db.session.scalars(guarded_votes().where(Vote.opens_at.is_not(None))))
    with_conflict = conflicts_of_meeting(lost[0].meeting_id)
    faults = []
    for item in lost:
        vote_ids = [vote.id for vote in list_votes(item)]
        if item.confidential or item.id in with_conflict or not guarded.isdisjoint([item.earlier_vote_id, *vote_ids]):
            faults.append(
                _(
                    "The item “%(title)s” is missing from your text. It is confidential or involves a conflict of "
                    "interest, so you must keep its title here. You can reword or remove the item afterwards on the "
                    "meeting's page.",
                    title=item.title,
                )
            )
    if faults:
        raise InputError(faults)


def _take_reworded(title: str, unmatched: dict[str, AgendaItem]) -> AgendaItem | None:
    """Remove the item whose title is nearly this one from ``unmatched``, and return it."""
    # Another number is another subject: "Budget 2027" is not "Budget 2028".
    numbers = re.findall(r"\d+", title)
    candidates = [known for known in unmatched if re.findall(r"\d+", known) == numbers]
    closest = get_close_matches(caseless(title), candidates, n=1, cutoff=ALIKE)
    if not closest:
        return None
    return unmatched.pop(closest[0])


def _fill_item(item: AgendaItem, text: ItemText, position: int) -> None:
    """Copy a typed item into a stored one. Where the text gives no kind or duration, the item keeps its own."""
    if item.id and list_votes(item):
        # An item with a vote must keep a title that names its subject, so not "Any other business".
        check_decidable(text.title)
    same_words = (item.title, item.purpose) == (text.title, text.purpose)
    item.position = position
    item.title = text.title
    item.purpose = text.purpose
    item.kind = text.kind or item.kind or ItemKind.DISCUSSION
    item.minutes_planned = text.minutes_planned or item.minutes_planned or USUAL
    item.confidential = text.confidential
    if not same_words:
        # Words about competitors' prices or customers need a release, and an earlier one covered only the old words.
        reset_competition_release(item)
