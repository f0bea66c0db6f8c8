"""A revised sheet: which known line each of its lines continues, and what it keeps of it. Pure."""

from collections import Counter
from collections.abc import Sequence

from govern.budgets.rules.groups import Line, split_title
from govern.budgets.rules.sheets import SheetLine
from govern.tables.headings import key_of


def recognise(lines: Sequence[SheetLine], known: Sequence[Line]) -> dict[int, Line]:
    """Return by its row the known line that each line continues. Titles come before codes, which may count rows."""
    found: dict[int, Line] = {}
    ways = [
        lambda line: (line.code, key_of(line.title)),
        lambda line: key_of(line.title),
        # The line may have had no group yet, or another one.
        lambda line: key_of(split_title(line.title).name),
        lambda line: line.code,
    ]
    for key_for in ways:
        new = [line for line in lines if line.row not in found]
        taken = {line.code for line in found.values()}
        old = [line for line in known if line.code not in taken]
        new_uses = Counter(map(key_for, new))
        old_uses = Counter(map(key_for, old))
        old_by_key = dict(zip(map(key_for, old), old, strict=True))
        for line, key in zip(new, map(key_for, new), strict=True):
            if key and new_uses[key] == old_uses[key] == 1:
                found[line.row] = old_by_key[key]
    return found
