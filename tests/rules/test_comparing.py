"""Two texts compared: a reformatted text is the same text, and not one changed word is passed over."""

import json

import pytest
from click.testing import CliRunner

from govern import texts
from govern.cli.comparing import compare
from govern.kernel.errors import InputError
from tests.support.steps import steps_of

BEFORE = """\\_\\_\\_\\_

**CARE STANDARD**

**Version 1.6 - Effective 30 March 2021**

**Scope:** It binds all clinics. Each clinic names (a) its tasks, and (b) its papers.

# 1. LOGS, KEYS AND PAPERS

Each clinic SHALL:

a.\tKeep the log for ten (10) years;
b.\tGive the keys to the porter only if: (i) he is trained, and (ii) he has signed; and

c.\tTell the hotel of every guest:

    i.\tby name;

    ii.\tby day.

# DEFINITIONS
**Log:**   The list described at http://law.example/log.htm.

**Porter:** Who keeps the “keys”.
"""
AFTER = """---
title: Care Standard
subtitle: Version 1.7
---

# Introduction

## Overview

**Scope**:

It binds all clinics. Each clinic names

a. its tasks, and
b. its papers.

## Definitions

**Log**: The list described at <http://law.example/log>.

**Porter**: Who keeps the "keys".

# 1. Logs, Keys, and Papers

Each clinic *SHALL*:

a. Keep the [log](https://law.example/the-log) for ten (10)
   years;
b. Give the keys to the porter only if:
   1. he is trained, and
   2. he has signed; and
c. Tell the hotel of every guest:
   1. by name;
   2. by day.
"""


def told(old, new):
    """What differs, as (what, code, words that went, words that came)."""
    found = set()
    for change in texts.compare(old, new):
        gone, come = ("".join(text for op, text in change.parts if op == wanted) for wanted in ("removed", "added"))
        if change.changed or change.moved:
            found.add((change.moved, (change.new or change.old).code, gone, come))
    return found


def test_only_words_differ_after_a_text_was_reformatted():
    found = told(BEFORE, AFTER)
    assert (False, "Log", "htm.", "") in found
    assert (False, "1", "", ", ") in found  # one comma more in the heading
    assert (True, None, "", "") in found  # the paragraph on scope, now below a heading
    assert {each[1] for each in found} == {"Log", "1", None}
    assert {each[3] for each in found if each[1] is None} >= {"", "Introduction", "Overview"}
    assert len(found) == 6  # with the title block


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Within six (6) months.", "Within six (9) months."),
        ("It costs 2*3*4.", "It costs 2*34."),
        ("+ 3,000 from dues", "3,000 from dues"),
        ("See http://a.example/x.", "See http://a.example/y."),
        ("The dues of\n2021. They rise.", "The dues of\n2022. They rise."),
        ("The clinic MUST pay.", "The clinic must pay."),
        ("# 1. Care\n\na. Keep it.", "# 1. Care\n\na. Keep it.\nb. Burn it."),
        ("# Prices\n\nEach its own.", "# Fixed prices\n\nEach its own."),
    ],
)
def test_a_changed_word_is_seen(old, new):
    assert told(old, new)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("# 3. CARE\n\na. One.\nb. Two.", "# 4. Care\r\n\r\n1) Two.\r\n\r\n2) One."),
        ("**One** _two_ three\\_four", "One\ntwo three_four"),
        ("1. One.\n2. Two.", "- One.\n- Two."),
        ("Each “clinic” \u2013 and hotel", '\ufeffEach "clinic" - and hotel'),
        ("C-05 MUST Keep the log.\n\nC-06 MUST Wash.", "C-06 MUST Wash.\n\n\n\nC-05 MUST Keep\nthe log."),
    ],
)
def test_layout_is_no_change(old, new):
    assert told(old, new) == set()


def test_a_passage_keeps_its_code_when_it_is_rewritten_and_moved():
    old = "## Care\n\nC-05 MUST Keep the log.\n\nC-06 MUST Wash hands."
    new = "## Care\n\nC-06 MUST Wash hands.\n\n## Papers\n\nC-05 MUST Burn all the papers of a guest."
    changed = [change for change in texts.compare(old, new) if change.changed and change.old]
    assert [(change.old.code, change.new.code) for change in changed] == [("C-05", "C-05")]


def test_a_list_after_another_one_has_points_of_its_own():
    found = texts.read("1. New.\n\n- Line L2: 3,000\n- Line L3: 4,000\n\ni. One\n\nii. Two")
    assert [(each.code, each.words) for each in found][1:] == [
        (None, "Line L2 : 3 , 000"),
        (None, "Line L3 : 4 , 000"),
        ("i", "One"),
        ("ii", "Two"),
    ]


def test_articles_are_quoted_by_their_whole_number_and_amounts_are_no_numbers():
    articles = (
        "## 3. Keys\n\n3.1 The hotel keeps:\n\na. keys\n\nb. cards.\n\n3.2. The clinic pays.\n\n12.50 EUR are due."
    )
    found = texts.read(articles)
    assert [each.code for each in found] == ["3", "3.1", "3.2"]
    assert found[2].words.endswith("12 . 50 EUR are due .")
    assert told("1.1 The hotel pays.", "1.2. The hotel pays.") == set()
    assert told("12.50 EUR are due.", "19.50 EUR are due.")


def test_a_paragraph_behind_a_list_is_no_part_of_its_last_point():
    found = texts.read("## 3. Keys\n\nEach SHALL:\n\na. lock\n\nb. sign\n\nThe porter is free.")
    assert [(each.code, each.words) for each in found][-2:] == [("3.b", "sign"), (None, "The porter is free .")]


def test_i_after_h_is_a_letter():
    points = "\n".join(f"{letter}. Point {letter}" for letter in "abcdefghij")
    nested = points.replace("c. Point c", "c. Point c\n    i. deep\n    ii. deeper")
    codes = [each.code for each in texts.read(f"## 3.2.1 Care\n\nEach clinic SHALL:\n\n{nested}")]
    assert codes == ["3.2.1", "3.2.1", *(f"3.2.1.{letter}" for letter in "abcdefghij")]
    assert [each.code for each in texts.read("## 2 Care\ni. One\nii. Two\n1. deep")] == ["2", "2.i", "2.ii"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_files_are_compared_however_they_were_saved(tmp_path, encoding):
    old, new = tmp_path / "old.txt", tmp_path / "new.txt"
    old.write_text(BEFORE, encoding="utf-8")
    new.write_bytes(AFTER.replace("\n", "\r\n").encode(encoding))
    found = json.loads(CliRunner().invoke(compare, [str(old), str(new), "--json"], catch_exceptions=False).output)
    assert [each["code"] for each in found["changed"]] == [None, "Log", "1"]
    assert found["changed"][1]["new"] == "Log: The list described at http://law.example/log."
    assert [each["text"][:6] for each in found["moved"]] == ["Scope:"]
    assert (found["unchanged"], found["added"], found["removed"]) == (6, [], [])


@pytest.mark.parametrize("content", [b"", b"PK\x03\x04 word", b"%PDF-1.7", b"\x00\x01\x02\x03\xff"])
def test_what_is_no_text_is_refused_with_its_name(tmp_path, content):
    (tmp_path / "old.txt").write_bytes(content)
    refused = CliRunner().invoke(compare, [str(tmp_path / "old.txt"), str(tmp_path / "old.txt")]).exception
    assert isinstance(refused, InputError)
    assert "old.txt: " in str(refused)


@pytest.mark.parametrize("piece", ["a\n\n", "1. a\n", "# a\n", "**a:** b\n\n", "[a](", "*a ", "(i) ", " ", "|a|b|\n"])
def test_work_grows_with_the_text_and_ends_at_a_stated_size(piece):
    short, long = (piece * (length // len(piece)) for length in (4_000, 16_000))
    assert steps_of(texts.compare, long, f"Other.\n\n{long}") < 6 * steps_of(texts.compare, short, f"Other.\n\n{short}")
    with pytest.raises(InputError, match="up to 1,000,000 characters"):
        texts.compare(piece * 1_000_001, "")


def test_the_command_marks_the_words_that_went_and_came(tmp_path):
    old, new = tmp_path / "old.txt", tmp_path / "new.txt"
    old.write_text("1. Each clinic keeps a log.\n\n2. It is read every year.\n", encoding="utf-8")
    new.write_text("1. Each clinic keeps a log.\n\n2. It is read every month.\n\n3. Nobody pays.\n", encoding="utf-8")
    printed = CliRunner().invoke(compare, [str(old), str(new)], catch_exceptions=False).output
    assert "1 changed, 0 moved, 1 added, 0 removed." in printed
    assert "2 (changed):\nIt is read every [-year-]{+month+}." in printed
    assert "3 (added):\n{+Nobody pays.+}" in printed
    assert "keeps a log" not in printed
