"""Say how a tie between options was broken. Pure."""

from collections.abc import Mapping
from typing import Any

from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _

# Only a count's steps record how a tie was broken, because a recount must give its figures unchanged. Steps are stored
# in English and never reworded, so these words find the ties in the results of every release.
_WAYS = {
    _("A tie during the count was decided by the totals of an earlier stage."): ["totals of an earlier stage decide."],
    # Such a tie may be between two losers, so this does not say that the lot chose the winner.
    _("A tie during the count was decided by lot."): [": by the tie order ", "locked by the tie order."],
    _("There was a tie. It was decided by lot."): [". By the tie order ", "settled by the tie order."],
}


def describe_ties(result: Mapping[str, Any]) -> list[Message]:
    """Return a sentence for each way in which a stored result broke a tie; none for a motion, or without a quorum."""
    count = result.get("count")
    # In the result of a motion, this key holds the version of the counting rules.
    if not isinstance(count, Mapping) or result["outcome"] == "no_quorum":
        return []
    steps = " ".join(count["steps"])
    sentences = [sentence for sentence, signs in _WAYS.items() if any(sign in steps for sign in signs)]
    if count["ties"] and "further" in count:
        sentences.append(_("There was a tie. It will be decided by a further round of voting."))
    return sentences
