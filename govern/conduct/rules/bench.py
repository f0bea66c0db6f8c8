"""Who sits on a panel, and when it has decided."""

from collections.abc import Sequence

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

BENCH = 3


def check_bench(independent: Sequence[bool]) -> None:
    """Refuse a panel of more than three, or one that members' people could outvote.

    ``independent`` says of each person who would sit whether they act for no member.
    """
    if len(independent) > BENCH:
        raise RuleBrokenError(_("You have chosen too many people. A panel has three members."))
    if independent.count(False) > BENCH // 2:
        raise RuleBrokenError(
            _("Only one of the three panel members may act for a member organisation. Choose an independent person.")
        )


def propose_bench(sitting: Sequence[bool], free: Sequence[tuple[int, bool]]) -> list[int]:
    """Return the keys of the people proposed for the empty places of a panel, independent ones first.

    ``sitting`` says of each present sitter whether they are independent; ``free`` has (key, independent) of the rest.
    """
    chosen = [key for key, independent in free if independent]
    # Only one of the three may act for a member.
    if all(sitting):
        of_members = [key for key, independent in free if not independent]
        chosen += of_members[:1]
    empty_places = max(BENCH - len(sitting), 0)
    return chosen[:empty_places]


def is_carried(answers: Sequence[bool | None]) -> bool:
    """Return whether a draft has become the ruling: all three have answered (None is no answer), and two agree."""
    return len(answers) == BENCH and None not in answers and answers.count(True) > BENCH // 2


def has_fallen(answers: Sequence[bool | None]) -> bool:
    """Return whether two disagree with a draft, so that it cannot be carried whatever the third says."""
    return answers.count(False) > BENCH // 2
