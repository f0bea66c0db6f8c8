"""What an email about the vote on a standard says of its changes."""

from collections.abc import Callable, Sequence

from flask_babel import gettext as _
from flask_babel import ngettext

from govern import texts
from govern.services.notifications.actions.changes import MOST_CHANGES, quote_difference
from govern.services.notifications.rules.shape import Item, Listing, Part
from govern.standards.queries.revisions import Comparison
from govern.standards.rules.changes import Change
from govern.standards.rules.definitions import ChangedTerms
from govern.standards.rules.revision_notes import Mark
from govern.texts.differences import Difference, shorten_part

MOST_QUOTED = 3
Sides = Callable[[Change], Sequence[texts.Part]]


def describe_changes(comparison: Comparison, sides: Sides, *, is_held_again: bool) -> list[Part]:
    """Count the changes and quote the first. A vote that is held again says itself how it differs from the last."""
    parts: list[Part] = []
    for undone in comparison.undone:
        parts.append(_("This text undoes amendment %(number)s, which had been adopted.", number=undone.name.number))
    if comparison.since_draft and not is_held_again:
        # Whoever read the notice must learn of each of these without opening the ballot.
        parts.append(Listing(_quote(comparison.since_draft, sides, MOST_CHANGES), comparison.draft_heading))
    if comparison.changes:
        parts.append(Listing(_quote(comparison.changes, sides, MOST_QUOTED), comparison.edition_heading))
    return [*parts, *comparison.notes]


def _quote(changes: Sequence[Change], sides: Sides, most: int) -> list[Item]:
    items = []
    # A clause that is asked again in the same words is explained only by its changed definition.
    unexplained = " ".join(change.block.words for change in changes if change.is_asked_again and not change.is_reworded)
    for change in sorted(changes, key=lambda change: _rank(change, unexplained))[:most]:
        difference = Difference([shorten_part(part) for part in sides(change)])
        if change.is_reworded or change.numbers:
            items.append(quote_difference(difference))
        else:
            what = _("Answer again") if change.is_asked_again else _("Moved")
            items.append(Item(difference.after, note=what))
    if others := len(changes) - len(items):
        items.append(Item(ngettext("and %(num)s more", "and %(num)s more", others)))
    return items


def _rank(change: Change, unexplained: str) -> tuple[bool, ...]:
    """Put first what changes a duty, since a text often begins with its own number and date."""
    is_wording = change.origin is not None and change.origin.mark is Mark.WORDING
    explains = change.old and change.new and ChangedTerms([change.old], [change.new]).find_in(unexplained)
    return not explains, not change.is_reworded, is_wording, change.block.clause is None
