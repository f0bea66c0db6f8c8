"""The sections of a text, and the codes that paragraphs get from their place. Pure.

Point b of section 3.2 is 3.2.b. The only paragraph of section 5 is 5. Several without a number are 5.1, 5.2 and so on,
unless the author has such numbers.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from govern import texts
from govern.standards.rules.blocks import Block, Kind, leads_at, open_block
from govern.standards.rules.codes import is_code
from govern.texts.markers import ARTICLE, CHAPTER, DOTTED, Marker, read_marker


def list_headings_above(blocks: Sequence[Block]) -> list[tuple[int, ...]]:
    """Return for each paragraph and heading the indexes of the headings that it stands under, the outermost first."""
    found = []
    above: tuple[int, ...] = ()
    for at, block in enumerate(blocks):
        if block.rank:
            above = tuple(place for place in above if blocks[place].rank < block.rank)
        found.append(above)
        if block.rank:
            above = (*above, at)
    return found


def with_codes(blocks: Sequence[Block]) -> list[Block]:
    """Return the paragraphs with the code of its place given to each open one that has none."""
    result = list(blocks)
    taken = {block.point.code for block in blocks if block.point}
    for at, code in codes_by_place(blocks).items():
        pending = blocks[at].pending
        if pending and not pending.code and code not in taken:
            result[at] = open_block(replace(pending, code=code), blocks[at].suggested)
    return result


def codes_by_place(blocks: Sequence[Block]) -> dict[int, str]:
    """Return a code by index for each paragraph whose number or section gives it one that no earlier one has."""
    sections = list(_list_sections(blocks))
    divided = {number.rpartition(".")[0] for number, _places in sections}
    first_places: dict[str, int] = {}
    for number, places in sections:
        codes = _numbered_codes(blocks, number, places)
        prose = [at for at in places if at not in codes and not leads_at(blocks, at)]
        has_numbers = number in divided or any(code[-1].isdigit() for code in codes.values())
        if len(prose) == 1:
            codes[prose[0]] = number
        elif not has_numbers:
            codes |= {at: f"{number}.{count}" for count, at in enumerate(prose, 1)}
        for at, code in codes.items():
            if is_code(code):
                first_places.setdefault(code, at)
    return {at: code for code, at in first_places.items()}


def _numbered_codes(blocks: Sequence[Block], number: str, places: range) -> dict[int, str]:
    """Return the codes of those paragraphs of section ``number`` that have a number or letter of their own."""
    codes = {}
    ones_in_a_row = 0
    for at in places:
        marker = _marker(blocks[at])
        if marker is None:
            continue
        label = marker.label
        # Markdown lets every point of a list say "1.", and counts them itself.
        ones_in_a_row = ones_in_a_row + 1 if label == "1" else 0
        if marker.style in {ARTICLE, DOTTED}:
            codes[at] = label
            # What is counted from here on is counted within it.
            number = label
            ones_in_a_row = 0
        else:
            codes[at] = f"{number}.{ones_in_a_row or label}".lstrip(".")
    return codes


def _list_sections(blocks: Sequence[Block]) -> Iterator[tuple[str, range]]:
    """Yield the number of each section, or "", and the indexes of its paragraphs up to the next heading."""
    number = ""
    start = 0
    for at, block in enumerate(blocks):
        if block.kind is not Kind.HEADING:
            continue
        yield number, range(start, at)
        marker = _marker(block)
        is_subtitle = start == at and marker is None
        if marker and marker.label[0].isdigit():
            number = marker.label
        elif not is_subtitle:
            number = ""
        start = at + 1
    yield number, range(start, len(blocks))


def _marker(block: Block) -> Marker | None:
    """Return the author's number or letter of a paragraph, or None for a chapter, a bullet and prose."""
    marker = read_marker(texts.plain(block.text).strip())
    if marker is None or marker.style == CHAPTER or not marker.label:
        return None
    return marker
