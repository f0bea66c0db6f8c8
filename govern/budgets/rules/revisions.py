"""A revised budget: which known line each of its lines continues, and which shares it loses. Pure."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from govern.budgets.rules.groups import split_title
from govern.budgets.rules.limits import Costed
from govern.budgets.rules.sheets import SheetLine
from govern.tables.headings import key_of


class LostShare(NamedTuple):
    """A payer's share of a line that is lower than it was, in minor units."""

    title: str
    payer_id: int
    was: int
    now: int


def list_lost_shares(lines: Sequence[Costed], earlier: Sequence[Costed]) -> list[LostShare]:
    """Return the shares of the earlier lines that are lower in ``lines``, or gone with their line."""
    continued = match_lines(lines, earlier)
    shares_now = {continued[line.code].code: line.shares for line in lines if line.code in continued}
    lost = []
    for line in earlier:
        for payer_id, was in line.shares.items():
            now = shares_now.get(line.code, {}).get(payer_id, 0)
            if now < was:
                lost.append(LostShare(line.title, payer_id, was, now))
    return lost


def list_ended_shares(lines: Sequence[Costed], earlier: Sequence[Costed]) -> list[LostShare]:
    """Return the shares of the earlier lines that go on under their title, but without that payer."""
    continued = match_titles(lines, earlier)
    return [share for share in list_lost_shares(lines, list(continued.values())) if not share.now]


def match_titles[Line: Costed](lines: Sequence[Costed], known: Sequence[Line]) -> dict[str, Line]:
    """Return by its code the known line that each line continues by more than that code."""
    names = {line.code: key_of(split_title(line.title).name) for line in lines}
    continued = match_lines(lines, known)
    return {code: old for code, old in continued.items() if key_of(split_title(old.title).name) == names[code]}


def match_lines[Line: Costed](lines: Sequence[Costed], known: Sequence[Line]) -> dict[str, Line]:
    """Return by its code the known line that each line continues."""
    return _pair({line.code: line for line in lines}, known)


def recognise[Line: Costed](lines: Sequence[SheetLine], known: Sequence[Line]) -> dict[int, Line]:
    """Return by its row the known line that each line of a sheet continues."""
    return _pair({line.row: line for line in lines}, known)


def _pair[Key, Line: Costed](lines: Mapping[Key, SheetLine | Costed], known: Sequence[Line]) -> dict[Key, Line]:
    """Pair lines with known ones. Titles come before codes, which may count rows."""
    found: dict[Key, Line] = {}
    ways: list[Callable[[SheetLine | Costed], object]] = [
        lambda line: (line.code, key_of(line.title)),
        lambda line: key_of(line.title),
        # The line may have had no group yet, or another one.
        lambda line: key_of(split_title(line.title).name),
        lambda line: line.code,
    ]
    for key_for in ways:
        new = {place: key_for(line) for place, line in lines.items() if place not in found}
        taken = {line.code for line in found.values()}
        old = [line for line in known if line.code not in taken]
        new_uses = Counter(new.values())
        old_uses = Counter(map(key_for, old))
        old_by_key = dict(zip(map(key_for, old), old, strict=True))
        for place, key in new.items():
            if key and new_uses[key] == old_uses[key] == 1:
                found[place] = old_by_key[key]
    return found


def list_inherited(lines: Sequence[Costed], earlier: Sequence[Costed]) -> list[tuple[str, str]]:
    """Return the new and the old title of each shared line that continues one by nothing but its code."""
    continued = match_lines(lines, earlier)
    inherited = []
    for line in lines:
        old = continued.get(line.code)
        if old is None or not line.shares.keys() & old.shares.keys():
            continue
        if key_of(split_title(line.title).name) != key_of(split_title(old.title).name):
            inherited.append((line.title, old.title))
    return inherited
