"""A vote that is held again: what has changed between the two, for the mail that says so."""

from typing import NamedTuple

from flask_babel import _

from govern.kernel import messages
from govern.services.cluster.queries import translated_for
from govern.services.notifications.actions.changes import list_of_changes, quote_difference
from govern.services.notifications.rules.shape import Item, Part, Quote
from govern.texts import plain
from govern.texts.differences import Difference, list_differences
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.votes import signals
from govern.voting.votes.actions.mails import is_guarded
from govern.voting.votes.actions.notice import describe_file_changes
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.attempts import find_earlier_attempt
from govern.voting.votes.queries.calls import find_call
from govern.voting.votes.queries.decisions import find_decision_of
from govern.voting.votes.queries.documents import identify_documents
from govern.voting.votes.queries.main_document import FileComparison, compare_files, find_main_paper
from govern.voting.votes.queries.notes import find_withdrawal
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.queries.wording import readable_motion
from govern.voting.votes.rules.main_document import without_document


class Replaced(NamedTuple):
    """Why the earlier vote failed, and how the new one differs. ``new_rule`` is "" under the same rule."""

    reason: str
    lacked_quorum: bool
    differences: list[Difference]
    new_rule: str
    has_other_documents: bool
    has_other_options: bool
    was_more_guarded: bool
    """The earlier words were kept from some who may read the new ones, so they must not be quoted."""
    file: FileComparison | None


def find_replaced(vote: Vote) -> Replaced | None:
    """Compare the vote with the earlier attempt; None if there was none."""
    earlier = find_earlier_attempt(vote)
    if earlier is None:
        return None
    decision = find_decision_of(earlier.id)
    differences = []
    # A further call has the same words, and its title differs only by its number.
    if vote.opens_at is None or find_call(vote.id) is None:
        differences = _compare(get_motion(earlier.motion_id), get_motion(vote.motion_id))
    profile = get_profile(vote.profile_id)
    old_profile = get_profile(earlier.profile_id)
    has_new_rule = any(getattr(profile, part) != getattr(old_profile, part) for part in ("rule", "terms", "counting"))
    kind = signals.vote_kinds.find(vote.kind)
    return Replaced(
        reason=find_withdrawal(earlier.id),
        lacked_quorum=decision is not None and decision.outcome == NO_QUORUM,
        differences=differences,
        new_rule=profile.shown_name if has_new_rule else "",
        has_other_documents=identify_documents(vote.motion_id) != identify_documents(earlier.motion_id),
        has_other_options=kind is not None and not kind.repeats(kind.get(vote), earlier.id),
        was_more_guarded=is_guarded(earlier) and not is_guarded(vote),
        file=_compare_files(get_motion(earlier.motion_id), get_motion(vote.motion_id)),
    )


def _compare_files(earlier: Motion, later: Motion) -> FileComparison | None:
    old = find_main_paper(earlier.id, earlier.text)
    new = find_main_paper(later.id, later.text)
    return compare_files(
        messages.gettext("The document has changed since the previous draft"), earlier.text, old, later.text, new
    )


def _compare(earlier: Motion, later: Motion) -> list[Difference]:
    # The text is in the cluster's language, so the totals and levels that are written into it must be too.
    with translated_for():
        old_words = plain(readable_motion(earlier.text, earlier.id))
        new_words = plain(readable_motion(later.text, later.id))
    # A change that the words do not show, such as the address behind a link, is quoted as it was typed.
    as_typed = (without_document(earlier.text), without_document(later.text))
    in_text = list_differences(old_words, new_words) or list_differences(*as_typed)
    return list_differences(earlier.shown_title, later.shown_title) + in_text


def describe_correction(replaced: Replaced) -> list[Part]:
    """Return the parts of a mail with the reason and the changes, in the language now in force."""
    if replaced.was_more_guarded:
        return []
    changes = []
    if replaced.new_rule:
        changes.append(Item(_("The rule is now: %(name)s", name=replaced.new_rule)))
    if replaced.has_other_documents:
        changes.append(Item(_("The documents have changed.")))
    if replaced.has_other_options:
        changes.append(Item(_("The options have changed.")))
    changes += [quote_difference(difference) for difference in replaced.differences]
    parts: list[Part] = [Quote(replaced.reason, _("Reason")), list_of_changes(changes)]
    if replaced.lacked_quorum:
        parts.insert(0, _("Too few people voted last time to reach the quorum."))
    if not replaced.differences and replaced.file is None:
        parts.append(_("The text has not changed."))
    return parts + describe_file_changes(replaced.file)
