"""The lines of a PDF that are not its text: headers, footers and the table of contents. Pure."""

import re
from collections import Counter
from collections.abc import Sequence

from govern.kernel.texts import plain_words
from govern.texts.asides import Aside, Why
from govern.texts.markers import read_marker
from govern.texts.pdf_lines import Line
from govern.words import words_of

MARGIN = 4
"""Lines at either end of a page that may be its header or footer."""
MOST_MISSES = 2
"""Lines in a row that a table of contents may have beside its entries, such as the second half of a long one."""
FEWEST_ENTRIES = 3
OPENING = 3
"""The first words of an entry, by which its heading is found."""
_DOTTED_ENTRY = re.compile(r"(?:\. ?){6}\s*\d{1,3}$")
_PAGE_NUMBER = re.compile(r"\b\d{1,3}\b")
Place = tuple[int, int]
"""The index of a page, and that of a line on it."""


def without_margins(pages: Sequence[Sequence[Line]]) -> tuple[list[list[Line]], list[Aside]]:
    """Return the pages without their headers, footers and table of contents, and those lines."""
    reasons = dict.fromkeys(_find_margins(pages), Why.MARGIN)
    lines = {(page, index): line for page, on_page in enumerate(pages) for index, line in enumerate(on_page)}
    places = [place for place in lines if place not in reasons]
    for index in _find_contents([lines[place] for place in places]):
        reasons[places[index]] = Why.CONTENTS
    bodies: list[list[Line]] = [[] for _page in pages]
    asides = []
    for (page, index), line in lines.items():
        if why := reasons.get((page, index)):
            asides.append(Aside(why, line.words))
        else:
            bodies[page].append(line)
    return bodies, asides


def _find_margins(pages: Sequence[Sequence[Line]]) -> list[Place]:
    """Return the lines at the edge that most pages have, or that recur at a height where most pages have such a line.

    The second kind are headers that differ between left and right pages, or from chapter to chapter.
    """
    edges = [_list_edge_lines(lines, number) for number, lines in enumerate(pages, 1)]
    pages_with: Counter[str] = Counter()
    for edge in edges:
        pages_with.update(set().union(*edge.values()))
    recurring = {}
    pages_at_height: Counter[int] = Counter()
    for page, edge in enumerate(edges):
        heights = set()
        for index, forms in edge.items():
            count = max(pages_with[form] for form in forms)
            if count > 1:
                recurring[page, index] = count
                heights.add(round(pages[page][index].top))
        pages_at_height.update(heights)
    margins = []
    for (page, index), count in recurring.items():
        height = round(pages[page][index].top)
        if 2 * max(count, pages_at_height[height]) > len(pages):
            margins.append((page, index))
    return margins


def _list_edge_lines(lines: Sequence[Line], number: int) -> dict[int, set[str]]:
    """Return, by index, the lines of page ``number`` that could be its header or footer, as they would recur."""
    candidates = {}
    for index, line in enumerate(lines):
        words = line.words
        is_at_edge = index < MARGIN or index >= len(lines) - MARGIN
        if words.isdecimal() and index in {0, len(lines) - 1}:
            candidates[index] = {"#"}
        # A point or a sentence belongs to the text, even if every page has it. So does the mark of a footnote.
        elif is_at_edge and read_marker(words) is None and not words.endswith((".", ";", ":")):
            if words == str(number):
                candidates[index] = {"#"}
            elif not words.isdecimal():
                candidates[index] = _list_forms(words[:200], number)
    return candidates


def _list_forms(words: str, page: int) -> set[str]:
    """Return a line as it is, and with each of its numbers counted from the page's, as the cover may not count."""
    forms = {words}
    for found in _PAGE_NUMBER.finditer(words):
        forms.add(f"{words[: found.start()]}#{int(found[0]) - page}{words[found.end() :]}")
    return forms


def _find_contents(lines: Sequence[Line]) -> set[int]:
    """Return the indexes of the table of contents, with its title."""
    entries = {at for at, line in enumerate(lines) if line.role == "TOCI" or _DOTTED_ENTRY.search(line.words[-40:])}
    words = [plain_words(line.words) for line in lines]
    titles = (at for at in range(len(lines)) if " ".join(words[at]) in words_of("texts")["contents"])
    title = next(titles, None)
    if title is None:
        return entries
    listed = _list_entries(lines, words, title + 1, entries)
    if len(listed) < FEWEST_ENTRIES:
        return entries
    return entries | set(range(title, listed[-1] + 1))


def _list_entries(lines: Sequence[Line], words: Sequence[list[str]], start: int, marked: set[int]) -> list[int]:
    """Return the lines from ``start`` on that are ``marked`` as entries, or begin as a later line does."""
    last_begun = {}
    for at, own_words in enumerate(words):
        # In the text, the title of an article may stand below its number.
        following = words[at + 1] if at + 1 < len(words) else []
        for length in range(1, OPENING + 1):
            last_begun[tuple((own_words + following)[:length])] = at
    entries: list[int] = []
    openings = set()
    misses = 0
    for at in range(start, len(lines)):
        opening = _opening_of(words[at])
        if not opening:
            continue
        recurs = last_begun[opening] > at
        # The text begins with a sentence, or with the last occurrence of a heading that was listed.
        if at not in marked and (lines[at].words.endswith((".", ":")) or (opening in openings and not recurs)):
            break
        if at in marked or (recurs and not marked):
            entries.append(at)
            openings.add(opening)
            misses = 0
        else:
            misses += 1
        if misses > MOST_MISSES:
            break
    return entries


def _opening_of(words: list[str]) -> tuple[str, ...]:
    """Return the first words of an entry, without the number of its page."""
    if words and words[-1].isdecimal():
        words = words[:-1]
    return tuple(words[:OPENING])
