"""Whatever is corrected in a text, each of its words is in the draft or listed as left out, and can come back."""

import re
from contextlib import suppress
from itertools import count
from random import Random

import pytest

from govern.kernel.errors import RuleBrokenError
from govern.standards.rules.audiences import EVERY_MEMBER
from govern.standards.rules.blocks import read_blocks, write_blocks
from govern.standards.rules.choices import settle
from govern.standards.rules.correcting import Corrector
from govern.standards.rules.corrections import Action, follow, read_corrections
from govern.standards.rules.lines import all_lines
from govern.standards.rules.reading import read_standard
from govern.standards.rules.sections import renumber

SHAPES = [
    "## @ @",
    "### 1.2",
    "@ @",
    "**@**",
    "Members must @ @.",
    "2.1 Members must not @:\n\na) lose @;\n\nb) sell @;\n\nc) hide @.",
    "The @ agree:\n\n3.1 All must @.\n\n3.2 All must @.",
    "## Not @\n\n- @\n- @",
    "Article 4. Each @ must",
    "| @ | @ |\n| --- | --- |\n| @ | @ |",
    "ASIDE comment\n> @",
]


def words_in(texts):
    return list(dict.fromkeys(re.findall(r"W\d+x", " ".join(texts))))


def stored(before, corrector):
    blocks = renumber(before, corrector.blocks, set())
    return write_blocks(blocks, follow(corrector.corrections, blocks, blocks))


def corrected(text, action, line):
    corrector = Corrector(read_blocks(text), read_corrections(text))
    corrector.apply(action, [line])
    return stored(read_blocks(text), corrector)


def undone(text, number):
    corrector = Corrector(read_blocks(text), read_corrections(text))
    corrector.undo(number)
    return stored(read_blocks(text), corrector)


def draw_draft(random):
    numbers = count()
    source = re.sub("@", lambda _found: f"W{next(numbers)}x", "\n\n".join(random.choices(SHAPES, k=8)))
    blocks = read_blocks(read_standard(source).text)
    if random.random() < 0.5:
        chosen = {at: EVERY_MEMBER for at, block in enumerate(blocks) if block.pending}
        blocks = settle(blocks, chosen, levels={}, taken=set())
    return source, write_blocks(blocks)


@pytest.mark.parametrize("seed", range(25))
def test_every_word_is_in_the_draft_or_listed_as_left_out(seed):
    random = Random(seed)  # noqa: S311
    source, text = draw_draft(random)
    for _step in range(15):
        listed = [number for number, each in enumerate(read_corrections(text)) if each.is_listed]
        lines = list(all_lines(read_blocks(text)))
        if listed and (not lines or random.random() < 0.3):
            with suppress(RuleBrokenError):
                text = undone(text, random.choice(listed))
        else:
            line = random.choice(lines)
            text = corrected(text, random.choice(line.actions), line)
        kept = words_in(block.text for block in read_blocks(text))
        left_out = words_in(each.words for each in read_corrections(text) if each.action is Action.LEAVE_OUT)
        assert set(kept + left_out) == set(words_in([source]))
        codes = [block.point.code for block in read_blocks(text) if block.point and block.point.code]
        assert len(codes) == len(set(codes))


@pytest.mark.parametrize("seed", range(25))
def test_lines_come_back_to_their_places_in_any_order(seed):
    random = Random(seed)  # noqa: S311
    source, text = draw_draft(random)
    for _step in range(4):
        text = corrected(text, Action.LEAVE_OUT, random.choice(list(all_lines(read_blocks(text)))))
    while left_out := [number for number, each in enumerate(read_corrections(text)) if each.action is Action.LEAVE_OUT]:
        text = undone(text, random.choice(left_out))
    assert words_in(block.text for block in read_blocks(text)) == words_in([source])
    assert all(block.lead for block in read_blocks(text) if block.text.startswith(("a) lose", "b) sell", "c) hide")))


def test_one_point_of_a_list_cannot_become_the_heading_of_the_others():
    blocks = read_standard("Members must not:\n\na) Lie\n\nb) Steal").blocks
    assert [line.words for line in all_lines(blocks) if Action.HEADING in line.actions] == ["Members must not:"]


@pytest.mark.parametrize("lead", ["1. Members must not:", "1. Members must not"])
def test_points_below_a_split_keep_their_ban(lead):
    text = read_standard(f"{lead}\n\na) sell:\n\n    - records;\n\nb) steal.").text
    [line] = [line for line in all_lines(read_blocks(text)) if line.words == "- records;"]
    assert read_blocks(corrected(text, Action.SPLIT, line))[-1].lead == lead


def test_a_nested_line_that_was_left_out_returns_to_its_point_after_a_split():
    source = "1. Members must not:\n\na) lie;\n\nb) pay:\n\ni) doctors;\n\nii) drivers;\n\niii) guides."

    def at_line(text, action, words):
        return corrected(text, action, next(each for each in all_lines(read_blocks(text)) if each.words == words))

    whole = read_standard(source).text
    split = at_line(at_line(whole, Action.LEAVE_OUT, "ii) drivers;"), Action.SPLIT, "a) lie;")
    [number] = [at for at, done in enumerate(read_corrections(split)) if done.action is Action.LEAVE_OUT]

    assert "drivers" not in read_blocks(split)[-1].text
    assert read_blocks(undone(split, number))[-1].text == "b) pay:\n    i) doctors;\n    ii) drivers;\n    iii) guides."
