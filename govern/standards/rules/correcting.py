"""Making a line a heading or text, joining it to the one above, leaving it out, and undoing that. Pure.

No word is lost or changes its place. A clause whose words or lead-in change is returned as an open paragraph.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import accumulate, islice, takewhile

from govern import texts
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.standards.rules.blocks import Block, explanation, heading, lead_of_heading, sounds_binding
from govern.standards.rules.corrections import WHOLE, Action, LineCorrection, single_line
from govern.standards.rules.joining import (
    POINT_INDENT,
    continues,
    is_unled_point,
    join_words,
    lead_below,
    needs_first_line,
    open_paragraph,
    reworded,
    split_points,
)
from govern.standards.rules.lines import Line, all_lines, fits_heading, look_of, without_figures
from govern.texts.markers import ARTICLE, CHAPTER

USUAL_RANK = 3
"""That of an article, below the title and the chapters."""


class Corrector:
    """The paragraphs of a draft in their order, with each correction where it was made."""

    def __init__(self, blocks: Sequence[Block], corrections: Iterable[LineCorrection] = ()) -> None:
        by_place = defaultdict(list)
        for correction in corrections:
            by_place[min(correction.at, len(blocks))].append(correction)
        self.items: list[Block | LineCorrection] = [*by_place[0]]
        for at, block in enumerate(blocks, 1):
            self.items += [block, *by_place[at]]
        self.ranks = {look_of(block.text): block.rank for block in blocks if block.rank > 1}

    @property
    def blocks(self) -> list[Block]:
        return [item for item in self.items if isinstance(item, Block)]

    @property
    def corrections(self) -> list[LineCorrection]:
        corrections: list[LineCorrection] = []
        for index, item in enumerate(self.items):
            if isinstance(item, LineCorrection):
                corrections.append(replace(item, at=index - len(corrections)))
        return corrections

    def apply(self, action: Action, lines: Iterable[Line]) -> int | None:
        """Correct these lines. Return the number of the topmost new correction, or None if there is none."""
        indexes = [index for index, item in enumerate(self.items) if isinstance(item, Block)]
        done = None
        # From the bottom up, so that the lines still to come keep their places.
        for line in sorted(set(lines), reverse=True):
            done = self._correct(action, indexes[line.at], line.number)
        made = [item for item in self.items if isinstance(item, LineCorrection)]
        return next((number for number, correction in enumerate(made) if correction is done), None)

    def repeat(self, earlier: Sequence[LineCorrection]) -> None:
        """Correct the lines that were corrected in an earlier file. What may be a duty is never taken out."""
        for action in (Action.LEAVE_OUT, Action.SPLIT, Action.TEXT, Action.HEADING, Action.JOIN):
            known = {_key(action, each.before.text) for each in earlier if each.action is action}
            if not known:
                continue
            lines = [line for line in all_lines(self.blocks) if action in line.actions]
            lines = [line for line in lines if _key(action, line.text) in known]
            if action is Action.LEAVE_OUT:
                lines = [line for line in lines if not _may_be_duty(line.text)]
            self.apply(action, lines)

    def undo(self, number: int) -> None:
        indexes = [index for index, item in enumerate(self.items) if isinstance(item, LineCorrection)]
        self._undo(indexes[number])

    def insert(self, at: int, words: str) -> None:
        """Add a paragraph below the first ``at`` ones."""
        indexes = [index for index, item in enumerate(self.items) if isinstance(item, Block)]
        index = indexes[at] if at < len(indexes) else len(self.items)
        self.items.insert(index, open_paragraph(words))

    def _correct(self, action: Action, index: int, line: int) -> LineCorrection | None:
        if action is Action.SPLIT:
            return self._split(index, line)
        if line > 0 and action is not Action.HEADING:
            return self._correct_within(action, index, line)
        if line != WHOLE:
            index = self._set_apart(index, line)
        block = self._block(index)
        done = LineCorrection(action, block, led=len(self._points_led_by(index)))
        if action is Action.LEAVE_OUT:
            self._leave_out(index, done)
        elif action is Action.JOIN:
            done = self._join(index, done)
        elif self._was_turned(index):
            self._undo(index + 1)
            return None
        else:
            self._turn(index)
            self.items.insert(index + 1, done)
        return done

    def _correct_within(self, action: Action, index: int, line: int) -> LineCorrection:
        """Leave out or join a later line of a paragraph."""
        block = self._block(index)
        lines = block.text.split("\n")
        words = lines.pop(line)
        if action is Action.JOIN:
            lines[line - 1] += f" {words.strip()}"
        self._put(index, reworded(block, "\n".join(lines)))
        # The line is counted as in the uncorrected paragraph, so that several can come back in any order.
        place = index + 1
        for other in self._corrections_within(index):
            if other.line <= line:
                line += 1
                place += 1
        done = LineCorrection(action, single_line(words), line)
        self.items.insert(place, done)
        return done

    def _split(self, index: int, line: int) -> LineCorrection:
        """Begin a new paragraph with a line. A point keeps the words that lead to its list."""
        block = self._block(index)
        lines = block.text.split("\n")
        lead = block.lead
        if needs_first_line(lines, line):
            lead = f"{lead} {lines[0]}".strip()
        first = reworded(block, "\n".join(lines[:line]))
        if first.text == lead:
            first = explanation(lead)
        parts = [first, *split_points(block, line, lead)]
        within = self._corrections_within(index)
        self._put(index, first)
        self.items[index : index + 1 + len(within)] = _with_corrections_between(parts, within, lead=lead, line=line)
        done = LineCorrection(Action.SPLIT, open_paragraph(lines[line]))
        self.items.insert(next(self._below(index)), done)
        return done

    def _set_apart(self, index: int, line: int) -> int:
        """Make a line a paragraph of its own, which leads to the points below it. Return its index."""
        block = self._block(index)
        lines = block.text.split("\n")
        own = lines[line].strip()
        points = split_points(block, line + 1, own)
        parts = [explanation(own) if points else open_paragraph(own), *points]
        if line:
            parts.insert(0, reworded(block, "\n".join(lines[:line])))
        within = self._corrections_within(index)
        self._put(index, parts[0])
        items = _with_corrections_between(parts, within, lead=own, line=line)
        self.items[index : index + 1 + len(within)] = items
        return next(self._below(index)) if line else index

    def _turn(self, index: int) -> None:
        """Make a heading of a paragraph, or a paragraph of a heading."""
        block = self._block(index)
        if block.rank:
            is_lead = any(self._correction(point) is None for point in self._points_led_by(index))
            self.items[index] = explanation(block.text) if is_lead else open_paragraph(block.text)
            return
        self._put(index, heading(block.text, self._rank_for(index)))
        # A point such as "Smoking" says nothing without its new heading "Not allowed".
        points = list(takewhile(lambda at: is_unled_point(self._block(at)), self._below(index)))
        if look_of(block.text).numbering not in {ARTICLE, CHAPTER} or sounds_binding(block.text):
            self._set_lead(points, lead_of_heading(block.text, [self._block(at).text for at in points]))

    def _was_turned(self, index: int) -> bool:
        done = self._correction(index + 1)
        if done is None or done.action not in {Action.HEADING, Action.TEXT}:
            return False
        block = self._block(index)
        return done.before.text.split() == block.text.split() and done.before.rank != block.rank

    def _rank_for(self, index: int) -> int:
        """Return the rank of the headings that look like this line, or else one that suits its place."""
        look = look_of(self._block(index).text)
        below = next(self._below(index), None)
        if look in self.ranks:
            return self.ranks[look]
        if below is not None and self._block(below).rank:
            return max(2, self._block(below).rank - 1)
        return USUAL_RANK + look.numbering.count(".")

    def _leave_out(self, index: int, done: LineCorrection) -> None:
        points = self._points_led_by(index)
        self.items[index] = done
        above = self._above(index)
        if above is None:
            self._set_lead(points, "")
            return
        self._set_lead(points, lead_below(self._block(above), [self._block(at).text for at in points]))
        # A header may have cut a sentence or a list in two.
        for below in self._below(index):
            if not continues(self._block(above), self._block(below)):
                break
            self._correct(Action.JOIN, below, WHOLE)

    def _join(self, index: int, done: LineCorrection) -> LineCorrection:
        at = self._above(index)
        if at is None:
            return done
        above = self._block(at)
        done = replace(done, rank_above=above.rank)
        block = done.before
        words = join_words(above, block)
        points = self._points_led_by(index)
        self.items[index] = done
        points += self._points_led_by(at)
        if above.rank and fits_heading(words) and (block.rank or not look_of(words).stop):
            joined = heading(words, above.rank)
        elif any(self._correction(point) is None for point in points):
            joined = explanation(words)
        elif above.point or block.point or above.rank:
            joined = open_paragraph(words, above.lead, above.point or block.point)
        else:
            joined = reworded(above, words)
        self.items[at] = joined
        self._set_lead(points, joined.text)
        return done

    def _undo(self, index: int) -> None:
        done = self._correction(index)
        if done is None:
            return
        if done.line != WHOLE:
            self._undo_within(index, done)
            return
        if done.action is Action.LEAVE_OUT:
            self._separate_below(index)
            self.items[index] = done.before
        elif done.action is Action.JOIN:
            self._separate(index, done)
        else:
            del self.items[index]
            index -= 1
            self._set_lead(self._points_led_by(index), "")
            self.items[index] = done.before
        section = takewhile(lambda at: not self._block(at).rank, self._paragraphs_below(index))
        points = (at for at in section if self._block(at).point)
        self._set_lead(list(islice(points, done.led)), self._block(index).text.strip())

    def _separate_below(self, index: int) -> None:
        """Undo the joins across a line that comes back, except where their words were edited since."""
        end = next(self._below(index), len(self.items))
        for below in reversed(range(index + 1, end)):
            done = self._correction(below)
            if done and done.action is Action.JOIN and done.line == WHOLE and self._find_seam(below, done):
                self._undo(below)

    def _find_seam(self, index: int, done: LineCorrection) -> tuple[int, str, str] | None:
        """Return the index of the paragraph that a line was joined to, and its words before and from that line."""
        at = self._above(index)
        if at is None:
            return None
        first_line, _break, _points = done.before.text.strip().partition("\n")
        head, found, tail = self._block(at).text.rpartition(first_line)
        if not head.strip():
            return None
        return at, head.rstrip(), found + tail

    def _separate(self, index: int, done: LineCorrection) -> None:
        seam = self._find_seam(index, done)
        if seam is None:
            raise RuleBrokenError(
                _("This paragraph has been changed since the lines were joined. To separate them, edit the paragraph.")
            )
        at, head, tail = seam
        joined = self._block(at)
        if done.line != WHOLE:
            indentation = done.before.text.removesuffix(done.before.text.lstrip())
            self._put(at, reworded(joined, f"{head}\n{indentation}{tail}"))
            del self.items[index]
            return
        if rank := done.rank_above or joined.rank:
            self._put(at, heading(head, rank))
        elif done.before.lead == head:
            self._put(at, explanation(head))
        elif done.led and not joined.point:
            self.items[at] = open_paragraph(head)
        else:
            self._put(at, reworded(joined, head))
        if tail.split() == done.before.text.split():
            self.items[index] = done.before
        elif done.led:
            self.items[index] = explanation(tail)
        else:
            self.items[index] = open_paragraph(tail, done.before.lead, done.before.point)

    def _undo_within(self, index: int, done: LineCorrection) -> None:
        if done.action is Action.JOIN:
            self._separate(index, done)
            return
        at = index
        while at and (other := self._correction(at)) and other.line != WHOLE:
            at -= 1
        whole = self._correction(at)
        if whole and whole.is_listed and whole.line == WHOLE:
            # Its paragraph was left out or joined since, and comes back with it.
            self._undo(at)
        elif whole or self._block(at).rank:
            self.items[index] = open_paragraph(done.before.text)
            return
        block = self._block(at)
        lines = block.text.split("\n")
        still_out = index - at - 1
        lines.insert(done.line - still_out, done.before.text)
        self._put(at, reworded(block, "\n".join(lines)))
        del self.items[index]

    def _put(self, index: int, block: Block) -> None:
        """Replace a paragraph, also as the lead-in of its points."""
        points = self._points_led_by(index)
        self.items[index] = block
        self._set_lead(points, block.text.strip())

    def _set_lead(self, points: Iterable[int], lead: str) -> None:
        for index in points:
            point = self._block(index)
            if point.lead == lead:
                continue
            point = open_paragraph(point.text, lead, point.point)
            done = self._correction(index)
            self.items[index] = replace(done, before=point) if done else point

    def _points_led_by(self, index: int) -> list[int]:
        lead = self._block(index)
        candidates = (at for at in self._paragraphs_below(index) if self._block(at).point or not self._correction(at))
        first = next(candidates, None)
        if lead.point or first is None or self._block(first).lead != lead.text.strip():
            return []
        points = []
        for at in self._paragraphs_below(index):
            block = self._block(at)
            if not self._correction(at) and (block.rank or block.text == lead.text):
                break
            if block.lead == lead.text.strip():
                points.append(at)
        return points

    def _corrections_within(self, index: int) -> list[LineCorrection]:
        found: list[LineCorrection] = []
        while (done := self._correction(index + len(found) + 1)) and done.line != WHOLE:
            found.append(done)
        return found

    def _above(self, index: int) -> int | None:
        return next((at for at in reversed(range(index)) if isinstance(self.items[at], Block)), None)

    def _below(self, index: int) -> Iterator[int]:
        return (at for at in range(index + 1, len(self.items)) if isinstance(self.items[at], Block))

    def _paragraphs_below(self, index: int) -> Iterator[int]:
        """Yield also those that are left out, since they need the right lead-in when they come back."""
        for at in range(index + 1, len(self.items)):
            done = self._correction(at)
            if done is None or (done.action is Action.LEAVE_OUT and done.line == WHOLE):
                yield at

    def _block(self, index: int) -> Block:
        item = self.items[index]
        return item if isinstance(item, Block) else item.before

    def _correction(self, index: int) -> LineCorrection | None:
        item = self.items[index] if index < len(self.items) else None
        return item if isinstance(item, LineCorrection) else None


def _with_corrections_between(
    parts: Sequence[Block], within: Sequence[LineCorrection], *, lead: str, line: int
) -> list[Block | LineCorrection]:
    """Place the corrected lines of a paragraph among its parts. Those below ``line`` become points of ``lead``."""
    ends = list(accumulate(part.text.count("\n") + 1 for part in parts))
    items: list[Block | LineCorrection] = list(parts)
    for count, done in enumerate(within):
        lines_above = done.line - count
        part = bisect_left(ends, lines_above)
        place = part + 1 + count
        words = done.before.text
        if lines_above <= line or done.action is Action.JOIN:
            items.insert(place, done)
        elif words.startswith(2 * POINT_INDENT):
            # It is nested in a point, and is counted within that from now on.
            start = ends[part - 1] if part else 0
            out_above = sum(other.line - number <= start for number, other in enumerate(within))
            nested = single_line(words.removeprefix(POINT_INDENT))
            items.insert(place, LineCorrection(done.action, nested, done.line - start - out_above))
        else:
            items.insert(place, LineCorrection(done.action, open_paragraph(words, lead)))
    return items


def _may_be_duty(text: str) -> bool:
    """Return whether a line is a sentence or a point. Those can bind without a word such as "must"."""
    look = look_of(text)
    return bool(look.numbering or look.stop) or sounds_binding(text)


def _key(action: Action, text: str) -> str:
    """Return what a line must have in common with one of an earlier file. A header has other page numbers there."""
    if action is Action.LEAVE_OUT and (words := without_figures(text)):
        return words
    return " ".join(texts.plain(text).split())
