"""Pasted text or Markdown as a layout. Pure.

A Markdown parser would join lines, renumber lists, and drop comments and surplus cells. Here each line is a paragraph
or a row, and what is not understood stays as it was typed.
"""

import re
from itertools import groupby

from govern.kernel.texts import printable
from govern.texts.layout import BULLET, Block, Cell, Layout, Row, Run
from govern.texts.layout_building import MARKS, PICTURE, check_paragraphs, make_layout, make_paragraph, make_table

_HEADING = re.compile(r"(#{1,6})[ \t]+")
_BULLET = re.compile(r"[-*•·▪◦●\uf000-\uf0ff][ \t]++|\+ (?!\d)|[o§]\t")
_NUMBER = re.compile(
    r"\(?(?:\d{1,3}(?:\.\d{1,3}){0,8}|[a-z]|[ivx]{1,5})[.)][ \t]+"
    # Without Word's tab, these may be an amount or an initial.
    r"|(?:\d{1,3}(?:\.\d{1,3}){1,8}|\(?(?:[A-Z]|[IVX]{1,5})[.)])\t"
)
_UNDERLINE = re.compile(r"={3,}|-{3,}")
_TABLE_RULE = re.compile(r"\|? *+:?-++:? *+(?:\|[ :-]*+)++")
_BAR = re.compile(r"(?<!\\)\|")
_INLINE = re.compile(
    r"(?P<picture>!)?\[(?P<label>[^\[\]]*+)\]\((?P<address>[^()\[\s]++)\)"
    r"|\\(?P<escaped>[*_#|\[\]~.-])|`(?P<code>[^`]++)`|(?P<line_break><br ?/?>)"
    r"|https?://[^\s*]++|(?P<sign>\*++|_++|~++)"
)
_EMPHASIS = {
    "*": {"italic"},
    "_": {"italic"},
    "**": {"bold"},
    "__": {"bold"},
    "***": {"bold", "italic"},
    "~~": {"strike"},
}


def read_text_layout(text: str) -> Layout:
    lines = [printable(line) for line in text.removeprefix("\ufeff").splitlines()]
    filled = [line.rstrip() for line in lines if line.strip()]
    # Each tab or bar may begin a cell.
    check_paragraphs(sum(1 + line.count("\t") + line.count("|") for line in filled))
    reader = _Reader()
    blocks: list[Block] = []
    for is_filled, stretch in groupby(lines, key=lambda line: bool(line.strip())):
        if is_filled:
            blocks += reader.read(list(stretch))
    return make_layout(blocks)


class _Reader:
    def __init__(self) -> None:
        self.margins = [0]

    def read(self, lines: list[str]) -> list[Block]:
        """Return the blocks of the lines between two empty ones."""
        blocks: list[Block] = []
        place = 0
        while place < len(lines):
            following = lines[place + 1].strip() if place + 1 < len(lines) else ""
            if "|" in lines[place] and _TABLE_RULE.fullmatch(following):
                end = _end_of_rows(lines, place + 2, "|")
                head = _row(_between_bars(lines[place]), is_head=True)
                blocks += make_table([head, *(_row(_between_bars(line)) for line in lines[place + 2 : end])])
            elif _begins_tabbed_table(lines[place], following):
                end = _end_of_rows(lines, place, "\t")
                blocks += make_table([_row(line.rstrip().split("\t")) for line in lines[place:end]])
            elif place == 0 and _UNDERLINE.fullmatch(following) and lines[0][0].isalnum():
                end = 2
                blocks += make_paragraph(_runs(lines[0]), rank=1 if "=" in following else 2)
            else:
                end = place + 1
                blocks += self._paragraph(lines[place])
            place = end
        return blocks

    def _paragraph(self, line: str) -> list[Block]:
        indent = self._indent(line)
        line = line.strip()
        if found := _HEADING.match(line):
            return make_paragraph(_runs(line[found.end() :].removesuffix(f" {found[1]}")), rank=len(found[1]))
        if found := _BULLET.match(line):
            return make_paragraph(_runs(line[found.end() :]), BULLET, indent)
        if found := _NUMBER.match(line):
            return make_paragraph(_runs(line[found.end() :]), found[0], indent)
        return make_paragraph(_runs(line), indent=indent)

    def _indent(self, line: str) -> int:
        """Return how deep a line is nested, whether its author takes two spaces, four or a tab for a step."""
        line = line.expandtabs(4)
        margin = len(line) - len(line.lstrip())
        while margin < self.margins[-1]:
            self.margins.pop()
        if margin > self.margins[-1] + 1:
            self.margins.append(margin)
        return len(self.margins) - 1


def _is_tabbed_point(line: str) -> bool:
    """Return whether the only tab of a line is the one that Word puts after a number or bullet."""
    line = line.lstrip()
    marker = _BULLET.match(line) or _NUMBER.match(line)
    return marker is not None and "\t" not in line[marker.end() :]


def _begins_tabbed_table(line: str, following: str) -> bool:
    if "\t" not in line.strip() or _is_tabbed_point(line):
        return False
    return "\t" in following and not _is_tabbed_point(following)


def _end_of_rows(lines: list[str], start: int, separator: str) -> int:
    for place in range(start, len(lines)):
        if separator not in lines[place] or (separator == "\t" and _is_tabbed_point(lines[place])):
            return place
    return len(lines)


def _between_bars(line: str) -> list[str]:
    cells = _BAR.split(line.strip().removeprefix("|"))
    return cells if cells[-1] else cells[:-1]


def _row(texts: list[str], *, is_head: bool = False) -> Row:
    cells = [Cell(tuple(make_paragraph(_runs(text)))) for text in texts]
    return Row(tuple(cells), is_head)


def _runs(line: str) -> list[Run]:
    tokens = list(_INLINE.finditer(line))
    paired = _paired_signs(line, tokens)
    open_signs: set[str] = set()
    marks: tuple[str, ...] = ()
    runs = []
    position = 0
    for token in tokens:
        runs.append(Run(line[position : token.start()], marks))
        position = token.end()
        if token.start() in paired:
            open_signs ^= {token[0]}
            marks = tuple(mark for mark in MARKS if any(mark in _EMPHASIS[sign] for sign in open_signs))
        elif token["address"]:
            label = Run(token["label"].strip() or token["address"], marks)
            if token["picture"]:
                runs.append(PICTURE)
            runs.append(label)
            # Readers may download the text, so no address in it stays out of sight.
            if label.text != token["address"]:
                runs.append(Run(f" ({token['address']})"))
        elif token["line_break"]:
            runs.append(Run("\n", marks))
        else:
            runs.append(Run(token["escaped"] or token["code"] or token[0], marks))
    return [*runs, Run(line[position:], marks)]


def _paired_signs(line: str, tokens: list[re.Match[str]]) -> set[int]:
    """Return where emphasis begins and ends. The signs in "2*3*4" and "a_file_name" are text."""
    opened: dict[str, int] = {}
    paired: set[int] = set()
    for token in tokens:
        sign = token["sign"]
        if sign not in _EMPHASIS:
            continue
        before = line[token.start() - 1 : token.start()]
        after = line[token.end() : token.end() + 1]
        if sign in opened and before.strip() and not (before.isalnum() and after.isalnum()):
            paired.update((opened.pop(sign), token.start()))
        elif after.strip() and not before.isalnum():
            opened[sign] = token.start()
    return paired
