"""What has become of a paragraph or a figure in the next version of minutes."""

import re
from collections.abc import Collection, Iterable, Sequence
from difflib import SequenceMatcher

from govern.meetings.rules.figures import FIGURE, plain_figure, read_figures

_TOKEN = re.compile(rf"(?<!\s)\s*(?:{FIGURE.pattern}|\w+|\S)")
"""A figure, a word or a sign, with the space before it."""
SAME_PARAGRAPH = 0.5
"""The share of its words that a paragraph keeps at least, to be known again in the next version."""
MOST_INSERTED = 2
"""So many paragraphs may have come between two of a passage."""


def split_passages(paragraphs: str) -> list[list[str]]:
    """Return the stored paragraphs of a decision or task as runs of neighbours. An empty line stands between runs."""
    return [passage.splitlines() for passage in paragraphs.split("\n\n") if passage]


def join_passages(passages: Iterable[Sequence[str]]) -> str:
    return "\n\n".join("\n".join(passage) for passage in passages if passage)


def follow_paragraph(paragraph: str, new_paragraphs: Collection[str]) -> str:
    """Return the one among the new paragraphs that this one has become, or "" if it has gone."""
    return "".join(follow_passage([paragraph], [sorted(new_paragraphs)]))


def follow_passage(passage: Sequence[str], texts: Iterable[Sequence[str]], taken: Collection[str] = ()) -> list[str]:
    """Return the paragraphs in a row that this passage has become in one of the texts, or none if it has gone.

    Its longest paragraph is looked for everywhere, and the others only beside that: "Motion carries" elsewhere is about
    another motion. ``taken`` are paragraphs that state something else.
    """
    longest = max(passage, key=len, default="")
    place = passage.index(longest) if passage else 0
    best_likeness = 0.0
    best: list[str] = []
    for text in texts:
        for index, paragraph in enumerate(text):
            if paragraph in taken and paragraph != longest:
                continue
            likeness = _likeness(longest, paragraph)
            if likeness >= SAME_PARAGRAPH and likeness > best_likeness:
                above = _reach(passage[:place][::-1], text[:index][::-1])
                below = _reach(passage[place + 1 :], text[index + 1 :])
                best_likeness = likeness
                best = list(text[index - above : index + below + 1])
    return best


def _likeness(paragraph: str, other: str) -> float:
    return SequenceMatcher(None, paragraph.split(), other.split(), autojunk=False).ratio()


def _reach(wanted: Sequence[str], following: Sequence[str]) -> int:
    """Return how many of the following paragraphs it takes to include what the wanted ones have become."""
    reached = 0
    for paragraph in wanted:
        for step, other in enumerate(following[reached : reached + 1 + MOST_INSERTED], 1):
            if _likeness(paragraph, other) >= SAME_PARAGRAPH:
                reached += step
                break
    return reached


def carry_over(old: str, new: str, words: str) -> str:
    """Make in ``words`` the changes that turn ``old`` into ``new``, as far as ``words`` have the changed passages."""
    before = _TOKEN.findall(old)
    after = _TOKEN.findall(new)
    tokens = _TOKEN.findall(words)
    places: dict[int, int] = {}
    for start, own_start, length in _compare(before, tokens).get_matching_blocks():
        places |= {start + step: own_start + step for step in range(length)}

    changed = list(tokens)
    # From the end, so that the places of earlier changes hold.
    for change, start, end, new_start, new_end in reversed(_compare(before, after).get_opcodes()):
        span = None if change == "equal" else _find_span(places, start, end, len(tokens))
        if span is None:
            continue
        if span.stop == 0:
            # Words come before the first one, which loses its capital.
            changed[0] = f" {before[end].strip()}"
        changed[span] = after[new_start:new_end]
    if changed == tokens:
        return words
    carried = "".join(changed).strip()
    return carried[:1].upper() + carried[1:] if words[:1].isupper() else carried


def _compare(tokens: Sequence[str], others: Sequence[str]) -> SequenceMatcher[str]:
    return SequenceMatcher(None, list(map(_plain_token, tokens)), list(map(_plain_token, others)), autojunk=False)


def _plain_token(token: str) -> str:
    token = token.strip()
    return plain_figure(token) if FIGURE.fullmatch(token) else token.lower()


def _find_span(places: dict[int, int], start: int, end: int, length: int) -> slice | None:
    """Return where the tokens from ``start`` to ``end`` stand in the other text, or None unless they all do."""
    if start < end:
        found = [places.get(index) for index in range(start, end)]
        first = found[0]
        if first is None or found != list(range(first, first + len(found))):
            return None
        return slice(first, first + len(found))
    left = places.get(start - 1)
    right = places.get(end)
    if right == 0:
        return slice(0, 0)
    if left is not None and (right == left + 1 or left == length - 1):
        return slice(left + 1, left + 1)
    return None


def follow_figures(old: str, new: str, title: str) -> str:
    """Return the title with the changes from ``old`` to ``new`` if it has a figure that goes, or else as it is."""
    if read_figures(title).isdisjoint(read_figures(old) - read_figures(new)):
        return title
    return " ".join(carry_over(old, new, title).split())


def keeps_old_figure(text: str, old: str, new: str) -> bool:
    """Return whether ``text`` has a figure that was changed from ``old`` to ``new``, and none that took its place."""
    figures = read_figures(text)
    old_figures = read_figures(old)
    new_figures = read_figures(new)
    gained = new_figures - old_figures
    return bool(gained) and figures.isdisjoint(gained) and not figures.isdisjoint(old_figures - new_figures)
