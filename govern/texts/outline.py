"""The paragraphs of a text as people paste it, with its headings found and its lists nested. Pure.

No word is changed or moved. Lines that were broken at the edge of a page are joined, and the feet of pages set aside.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import groupby, pairwise
from statistics import median_high

from govern.tables.days import is_month
from govern.texts.asides import Aside, Why
from govern.texts.clauses import is_coded
from govern.texts.hyphens import BREAK, Hyphens
from govern.texts.markers import ARTICLE, BULLET, CHAPTER, DOTTED, Marker, read_marker, without_marker
from govern.texts.words import plain, table_lines
from govern.words import any_of, words_of

LONGEST_HEADING = 90
MOST_WORDS_OF_PLAIN_HEADING = 7
"""For a line without a number, bold type or capitals."""
MOST_TITLES = 3
"""Lines above an article: the number of a chapter, its title, and that of the article."""
DEEPEST = 8
"""Lists within lists; what is nested deeper stands beside the deepest."""
_HEADING = re.compile(r"(#{1,6})\s+(?=\S)")
_WORDS = words_of("texts")
_PAGE = any_of(_WORDS["page"])
_FOOT = re.compile(rf"(?i)(?:.{{0,90}}\b)?{_PAGE} \d+ ?(?:of|de|/) ?\d+\W{{0,3}}|\W{{0,3}}{_PAGE} \d+\W{{0,3}}")
_DRAWN = re.compile(r"(?:\\?[_*=:-]\s*){3,}")
_UNDERLINE = re.compile(r"(?:={3,}|-{3,})\s*")
_BOLD = re.compile(r"\*\*([^*]+)\*\*|__([^_]+)__")
_STORED = re.compile(r"[A-Z]{1,3}-?\d{1,3}\s+SHALL\b")
_FOLLOWING = re.compile(rf"\b{any_of(_WORDS['following'])}\b[^.]{{0,60}}\.$")
_DAY = re.compile(r"[0-3]?\d\.\s+(?P<month>[^\W\d]{3,})\b(?P<dot>\.)?")
"""As in "1. desember" or "1. des."."""
_ALSO_WORDS = frozenset({"may", "set", "out", "des", "dez", "mar", "ago"})
"""Short names of months with which a point can begin too. They are months only before a full stop."""
_LEADS_TO_DATE = re.compile(
    r"\b(?:by|on|before|after|until|from|than|the|até|em|dia|de|innen|inden|senest|før|fra|til|den|am|bis|zum|vom|ab)$"
)
"""Neither a heading nor a point of a list ends in such a word."""
SHORTEST_SENTENCE = 5
"""Words. Fewer above an empty line are rather a heading."""
_GOES_ON = (",", *(f" {word}" for word in _WORDS["and"] | _WORDS["or"]))
_STOPS = (".", ":", ";", "!", "?")


@dataclass(slots=True)
class Paragraph:
    """``rank``: of a heading, from 1 on; 0 for all else. ``is_stored``: written in Govern's own notation."""

    text: str
    line: int
    indent: int = 0
    rank: int = 0
    is_stored: bool = False
    marker: Marker | None = None
    points: list[Paragraph] = field(default_factory=list)

    @property
    def is_table(self) -> bool:
        return self.text.startswith("|")

    @property
    def leads(self) -> bool:
        """Whether its sentence goes on in the points below it."""
        words = plain(self.text).rstrip()
        return not self.is_table and (not words.endswith((".", "!", "?", ";")) or bool(_FOLLOWING.search(words)))

    @property
    def size(self) -> int:
        """How many paragraphs it is, with all its points."""
        return 1 + sum(point.size for point in self.points)

    def leads_to_article(self, following: Paragraph) -> bool:
        """Return whether it ends in a colon and an article follows. It then leads to all up to the next heading."""
        is_article = following.marker is not None and following.marker.style == ARTICLE and not following.rank
        return is_article and not self.points and plain(self.text).rstrip().endswith(":")

    def lines(self, depth: int = 0) -> Iterator[str]:
        """Yield its text and that of all its points, indented as Markdown nests them."""
        if self.is_table:
            # Markdown needs an empty line on both sides of a table.
            yield f"\n{self.text}\n"
        else:
            yield "    " * depth + self.text
        for point in self.points:
            yield from point.lines(depth + 1)


def read_outline(text: str, is_sentence: Callable[[str], object]) -> tuple[list[Paragraph], list[Aside]]:
    """Return the paragraphs that are nested in no other, and the feet of pages that were set aside.

    ``is_sentence`` says whether a short line states something, and so is neither a heading nor the foot of a page.
    """
    lines: list[tuple[int, str]] = []
    asides = []
    for number, line in enumerate(text.split("\n"), 1):
        if _FOOT.fullmatch(line.strip()) and not is_sentence(line):
            asides.append(Aside(Why.MARGIN, line.strip()))
        elif _UNDERLINE.fullmatch(line) and _stands_alone(lines):
            # Markdown also marks a heading by a line below it.
            title_number, title = lines.pop()
            signs = "#" if line.startswith("=") else "##"
            lines.append((title_number, f"{signs} {title.strip()}"))
        elif _DRAWN.fullmatch(line.strip()):
            # A rule across the page only divides paragraphs.
            lines.append((number, ""))
        else:
            lines.append((number, line.rstrip()))
    paragraphs = _paragraphs(list(_with_tables(lines)), is_sentence)
    hyphens = Hyphens("\n".join(paragraph.text for paragraph in paragraphs))
    for paragraph in paragraphs:
        paragraph.text = hyphens.mend(paragraph.text)
    paragraphs = _with_headings(paragraphs, is_sentence)
    return _nest(paragraphs, is_sentence), asides + hyphens.asides


def _stands_alone(lines: list[tuple[int, str]]) -> bool:
    """Return whether the last of these lines is a title without signs, with an empty line or nothing above it."""
    *above, title = ["", *(line for _number, line in lines[-2:])]
    is_apart = not any(line and not line.startswith("#") for line in above)
    return is_apart and title[:1].isalnum() and _is_title(title)


def _with_tables(lines: list[tuple[int, str]]) -> Iterator[tuple[int, str]]:
    """Yield the numbered lines, with runs of lines that have tabs made a table. So a word processor pastes one."""
    for has_cells, group in groupby(lines, _has_cells):
        rows = list(group)
        is_markdown = any(row.lstrip().startswith(("|", ">")) for _number, row in rows)
        if not has_cells or len(rows) == 1 or is_markdown:
            yield from rows
            continue
        first_number, _first_row = rows[0]
        cells = [row.strip(" ").replace("|", "\\|").split("\t") for _number, row in rows]
        for line in table_lines(cells):
            yield first_number, line


def _has_cells(numbered_line: tuple[int, str]) -> bool:
    _number, line = numbered_line
    # A tab after the number of a point divides no cells.
    return "\t" in without_marker(line.strip())


def _is_title(words: str) -> bool:
    """Return whether a line looks like a heading: short, not in small letters, and not a part of a sentence."""
    title = without_marker(plain(words).strip())
    return len(title) <= LONGEST_HEADING and not title.endswith((*_STOPS, *_GOES_ON)) and not title[:1].islower()


def _full_line(lines: list[str]) -> float:
    """Return from which length on a line was broken for want of room, or infinity if each paragraph is one line."""
    # A line was surely broken if its sentence goes on, in small letters, in the next one.
    broken_lengths = []
    for line, following in pairwise(lines):
        if line and not line.endswith(_STOPS) and following[:1].islower() and not read_marker(following):
            broken_lengths.append(len(line))
    filled_lines = len([line for line in lines if line])
    # One in twenty may be so by chance.
    if 20 * len(broken_lengths) <= filled_lines:
        return float("inf")
    return max(0.75 * median_high(broken_lengths), 30)


def _paragraphs(lines: list[tuple[int, str]], is_sentence: Callable[[str], object]) -> list[Paragraph]:
    """Join the numbered lines into paragraphs."""
    paragraphs: list[Paragraph] = []
    stripped = [line.strip() for _number, line in lines]
    full_length = _full_line(stripped)
    line_before = ""
    after_gap = True
    for (number, line), words, line_after in zip(lines, stripped, [*stripped[1:], ""], strict=False):
        if not words:
            after_gap = True
            continue
        expanded = line.expandtabs(4)
        new = _begin(words, number, indent=len(expanded) - len(expanded.lstrip()))
        if (words == "NOTE" or words.startswith("ASK ")) and line_after.startswith(">"):
            new.is_stored = True
        # Nothing is joined to a heading, and no heading to anything.
        last = None
        if paragraphs and not new.rank and not paragraphs[-1].rank:
            last = paragraphs[-1]
        was_full = len(line_before) >= full_length
        begins_anew = line_before.endswith(_STOPS) and _begins_anew(words, line_after, last, is_sentence)
        if last and not after_gap and (last.is_stored or last.is_table) and _belongs(new, last):
            # In the notation, the indentation of a line has a meaning.
            last.text += "\n" + (line if last.is_stored else words)
        elif last and _is_broken_word(last, new):
            last.text = last.text.removesuffix("-") + BREAK + words
        elif last and _is_wrapped_date(last, new, apart=after_gap):
            last.text += " " + words
        elif last and _goes_on(last, new, is_sentence, is_broken=was_full and not begins_anew, apart=after_gap):
            # A line that ends early after a colon or semicolon was broken on purpose.
            keeps_break = line_before.endswith((":", ";")) and not was_full
            last.text += ("\n" if keeps_break else " ") + words
        else:
            paragraphs.append(new)
        line_before = words
        after_gap = False
    return paragraphs


def _begin(words: str, line: int, indent: int) -> Paragraph:
    """Return the paragraph that a line would begin."""
    rank = 0
    is_stored = False
    if signs := _HEADING.match(words):
        rank = len(signs[1])
        # Markdown allows the signs to be repeated after the heading.
        words = words[signs.end() :].removesuffix(" " + signs[1])
    else:
        is_stored = is_coded(words) or bool(_STORED.match(words))
    # A number may be in bold, as in "**3.** Rooms".
    unemphasised = words.replace("**", "") if words.startswith("**") else words
    marker = read_marker(unemphasised)
    return Paragraph(text=words, line=line, indent=indent, rank=rank, is_stored=is_stored, marker=marker)


def _begins_anew(words: str, after: str, last: Paragraph | None, is_sentence: Callable[[str], object]) -> bool:
    """Return whether a line after the end of a sentence is a heading, or a new sentence below a list."""
    if is_sentence(words) or words.endswith(":"):
        return last is not None and last.marker is not None and last.marker.style not in {ARTICLE, DOTTED}
    return _is_title(words) and not after[:1].islower()


def _belongs(new: Paragraph, last: Paragraph) -> bool:
    """Return whether a line is a further line of the table, or of the passage in the notation, before it."""
    if last.is_table:
        return new.is_table
    return bool(new.indent) or not (new.is_stored or new.marker)


def _is_broken_word(last: Paragraph, new: Paragraph) -> bool:
    ends_in_hyphen = last.text.endswith("-") and last.text[-2:-1].isalpha()
    return ends_in_hyphen and not last.is_stored and not new.marker and new.text.removeprefix("-")[:1].islower()


def _begins_with_date(words: str) -> bool:
    day = _DAY.match(words)
    if day is None or not is_month(day["month"]):
        return False
    return bool(day["dot"]) or day["month"].lower() not in _ALSO_WORDS


def _is_wrapped_date(last: Paragraph, new: Paragraph, *, apart: bool) -> bool:
    """Return whether a sentence was broken before a date, whose day would be lost as the number of a point."""
    if last.is_stored or last.is_table or not last.text[-1:].isalpha():
        return False
    day = _DAY.match(new.text)
    if day is None or not is_month(day["month"]):
        return False
    if _LEADS_TO_DATE.search(last.text[-20:]):
        return True
    if apart and len(last.text[-200:].split()) < SHORTEST_SENTENCE:
        return False
    # Dates below each other are a list.
    return _begins_with_date(new.text) and not _begins_with_date(last.text)


def _goes_on(
    last: Paragraph, new: Paragraph, is_sentence: Callable[[str], object], *, is_broken: bool, apart: bool
) -> bool:
    """Return whether the line ``new`` continues the paragraph before it.

    ``is_broken`` says that the line before it is full, and ``apart`` that an empty line lies between them.
    """
    if new.marker or any(paragraph.is_stored or paragraph.is_table for paragraph in (last, new)):
        return False
    is_unfinished = not last.text.endswith((".", "!", "?"))
    first = new.text[0]
    continues_sentence = first.islower()
    if first.isdigit() and is_unfinished:
        # The break may fall before a figure, as in "within / 30 days".
        continues_sentence = is_broken or bool(is_sentence(last.text[-200:]))
    if apart:
        # The end of a page leaves an empty line, even in the middle of a sentence.
        return is_unfinished and continues_sentence
    hangs_below_point = bool(last.marker) and new.indent > last.indent
    return continues_sentence or is_broken or hangs_below_point


def _with_headings(paragraphs: list[Paragraph], is_sentence: Callable[[str], object]) -> list[Paragraph]:
    """Return the paragraphs with a rank given to the headings that have no signs of Markdown."""
    has_signs = any(paragraph.rank for paragraph in paragraphs)
    title_indexes = set()
    for index, paragraph in enumerate(paragraphs):
        is_prose = not paragraph.is_stored and not paragraph.is_table
        if is_prose and _is_title(paragraph.text) and not is_sentence(paragraph.text):
            title_indexes.add(index)
    result: list[Paragraph] = []
    guessed = []
    in_reach = False
    for index, paragraph in enumerate(paragraphs):
        # Clauses are often numbered by giving them the style of a heading.
        if paragraph.rank and plain(paragraph.text).endswith((".", ":")) and is_sentence(paragraph.text):
            paragraph.rank = 0
        last = result[-1] if result else None
        is_article = _style(paragraph).startswith(ARTICLE)
        if last and last.rank:
            in_reach = False
        elif last and last.leads_to_article(paragraph):
            in_reach = True
        # Below a lead-in, articles are its points: "Article 2" is no heading there, and its words follow it.
        if in_reach and last and _is_bare_article(last) and not paragraph.marker and not paragraph.rank:
            last.text += f" \u2013 {paragraph.text}"
            continue
        if index not in title_indexes or (in_reach and is_article):
            result.append(paragraph)
            continue
        # "Artigo 2.º" and the title below it are one heading.
        if last and _is_bare_number(last) and not paragraph.marker:
            last.text += f" \u2013 {paragraph.text}"
            continue
        # A short line is no heading in the middle of a sentence or a list.
        is_announced = last and not last.rank and last.text.endswith((":", ";", *_GOES_ON))
        if not paragraph.rank and not is_announced:
            neighbours = title_indexes & {index - 1, index + 1}
            is_listed = any(_style(paragraphs[other]) == _style(paragraph) for other in neighbours)
            paragraph.rank = _rank(paragraph, is_first=index == 0, is_listed=is_listed, has_signs=has_signs)
            guessed.append(len(result))
        result.append(paragraph)
    _undo_doubtful_headings(result, guessed)
    _rank_titles_of_articles(result, {paragraphs[index].line for index in title_indexes})
    return result


def _rank_titles_of_articles(paragraphs: list[Paragraph], title_lines: set[int]) -> None:
    """Make headings of the few short lines that stand between the end of one article and the next."""
    titles: list[Paragraph] = []
    has_ended = True
    for paragraph in paragraphs:
        if paragraph.line in title_lines and not paragraph.marker and plain(paragraph.text)[:1].isalpha():
            if not paragraph.rank:
                titles.append(paragraph)
            continue
        style = _style(paragraph)
        if has_ended and style.startswith((ARTICLE, CHAPTER)) and len(titles) <= MOST_TITLES:
            for title in titles:
                names_article = title is titles[-1] and not paragraph.rank
                title.rank = 3 if names_article else 2
        titles = []
        # Below a colon such lines are a list, and below the heading of an article they are its text.
        has_ended = style == CHAPTER or (not paragraph.rank and paragraph.text.endswith("."))


def _undo_doubtful_headings(paragraphs: list[Paragraph], guessed: list[int]) -> None:
    """Take the rank from each plain line that is long or has nothing below it. It may be a rule without a full stop."""
    for index in guessed:
        title = paragraphs[index]
        is_named = _style(title).startswith((ARTICLE, CHAPTER))
        if index == 0 or is_named or _BOLD.fullmatch(title.text) or title.text.isupper():
            continue
        following = paragraphs[index + 1 : index + 2]
        is_empty = not following or 0 < following[0].rank <= title.rank or _is_next_point(title, following[0])
        is_wordy = not title.marker and len(title.text.split()) > MOST_WORDS_OF_PLAIN_HEADING
        if is_empty or is_wordy:
            title.rank = 0


def _is_next_point(point: Paragraph, following: Paragraph) -> bool:
    """Return whether ``following`` has the number after that of ``point``, as 3.2 has after 3.1."""
    if point.marker is None or following.marker is None or _style(point) != _style(following):
        return False
    stem, dot, count = point.marker.label.rpartition(".")
    return count.isdecimal() and following.marker.label == f"{stem}{dot}{int(count) + 1}"


def _is_bare_article(paragraph: Paragraph) -> bool:
    return _style(paragraph).startswith(ARTICLE) and not without_marker(paragraph.text)


def _is_bare_number(paragraph: Paragraph) -> bool:
    """Return whether a paragraph is a heading that has a number and no title yet."""
    return bool(paragraph.rank and paragraph.marker and not without_marker(paragraph.text))


def _rank(title: Paragraph, *, is_first: bool, is_listed: bool, has_signs: bool) -> int:
    """Return the rank of a line that looks like a heading, or 0 if it is none after all.

    ``is_listed`` says that a like line is next to it, so that both are rather points of a list. ``has_signs`` says
    that the text marks other headings with "#".
    """
    if marker := title.marker:
        if marker.style == CHAPTER:
            return 2
        if marker.style == ARTICLE:
            return 3
        if marker.style in {"number", DOTTED, "capital roman", "section sign"} and not (is_listed or title.indent):
            return 3 + marker.label.count(".")
        return 0
    if not title.text.lstrip("*_")[:1].isalpha():
        return 0
    if is_first:
        return 1
    stands_out = bool(_BOLD.fullmatch(title.text)) or title.text.isupper()
    if stands_out or not (has_signs or is_listed):
        return 3
    return 0


def _style(paragraph: Paragraph) -> str:
    """Return the kind of list that a paragraph is a point of, with a dot for each level of a number such as 3.1."""
    marker = paragraph.marker
    if marker is None:
        return ""
    # Laws count their paragraphs as "(1)", and the points in them as "1.".
    if marker.style == "number" and paragraph.text.lstrip("*").startswith("("):
        return "number in brackets"
    return marker.style + "." * marker.label.count(".")


def _nest(paragraphs: list[Paragraph], is_sentence: Callable[[str], object]) -> list[Paragraph]:
    """Put each point into the paragraph that it belongs to, and return the paragraphs that are in no other."""
    roots: list[Paragraph] = []
    # These are the paragraphs that can still take points, the outermost first.
    above: list[Paragraph] = []
    for paragraph in paragraphs:
        if paragraph.rank or paragraph.is_stored:
            above = []
            roots.append(paragraph)
            continue
        if paragraph.marker:
            above = _above_point(paragraph, paragraph.marker, above)[:DEEPEST]
        elif not (above and _announces(above[-1], paragraph, is_sentence)):
            # A paragraph without a marker stays in a point only by being indented below it.
            above = [point for point in above if point.marker and point.indent < paragraph.indent]
        if above:
            above[-1].points.append(paragraph)
            leads = paragraph.text.endswith(":")
        else:
            roots.append(paragraph)
            leads = paragraph.leads
        if paragraph.marker or leads:
            above.append(paragraph)
    return roots


def _announces(lead: Paragraph, paragraph: Paragraph, is_sentence: Callable[[str], object]) -> bool:
    """Return whether a paragraph without a marker is a point of ``lead``, because that ends with a colon."""
    if not lead.text.endswith(":") or paragraph.text.endswith(":"):
        return False
    # After the first point, a sentence of its own ends the list.
    return not (lead.points and is_sentence(paragraph.text))


def _letter_after(letter: str) -> str:
    # Turkish lists run c, ç, d and h, ı, i.
    return {"ç": "d", "ı": "i", "ü": "v"}.get(letter) or chr(ord(letter) + 1)


def _above_point(point: Paragraph, marker: Marker, above: list[Paragraph]) -> list[Paragraph]:
    """Return the paragraphs in which a point is nested, out of those ``above`` it that can still take points."""
    lettered = [other.marker for other in above if other.marker and other.marker.style.endswith("letter")]
    # After "h.", "i." is a letter and no Roman one.
    if "roman" in marker.style and lettered and _letter_after(lettered[-1].label[0]) == marker.label:
        marker = marker._replace(style=lettered[-1].style)
        point.marker = marker
    if marker.style in {ARTICLE, CHAPTER}:
        return []
    for depth, other in reversed(list(enumerate(above))):
        if _style(other) == _style(point) and point.indent < other.indent + 2:
            # It is the next point of the same list, unless it is clearly further left.
            if other.indent < point.indent + 2:
                return above[:depth]
        elif other.marker and marker.style == DOTTED and marker.label.startswith(f"{other.marker.label}."):
            # Point 3.1 belongs to point 3.
            return above[: depth + 1]
    if marker.style in {DOTTED, "section sign"}:
        # Such a point is nested only where a colon announces it, or directly in an article.
        if above and above[-1].text.endswith(":"):
            return above
        return [other for other in above[:1] if _style(other).startswith(ARTICLE)]
    # A pasted text often has no indentation, so a list that begins here is nested in what is level with it.
    is_awaited = bool(above) and above[-1].leads and not above[-1].points
    is_first_label = marker.label in {"", "1", "a", "i"}
    continues_sentence = without_marker(point.text)[:1].islower()
    has_bullet = marker.style == BULLET or (bool(above) and _style(above[-1]) == BULLET)
    if is_awaited or (is_first_label and (continues_sentence or not has_bullet)):
        return [other for other in above if other.indent <= point.indent]
    return [other for other in above if other.indent < point.indent]
