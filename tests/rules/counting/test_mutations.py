"""Files broken in hundreds of ways: counted or refused with a place and a reason, never a traceback, always soon."""

import io
import json
import random
import re
import time
import tracemalloc
from contextlib import suppress

import pytest

from govern.counting import pieces
from govern.counting.command import METHODS, run
from tests.rules.counting.material import members

SOONEST = 60  # seconds for one file: a count that does not end, never a slow machine
MOST = 64 << 20  # bytes of memory for one small file

BLT = b"""# Council
4 2
-2
3 1 3 4 0
4 1 3 2 0
2 4 1=3 0
1 2 0
0
"Abby ""A"" One"
"Brad"
"Cora"
"Dan"
"Ward 1"
"""
PB = b"""META
key;value
description;Town
budget;1000
num_projects;3
num_votes;4
vote_type;approval
PROJECTS
project_id;cost;name
p1;600;Park
p2;400.50;Pool
p3;300;Path
VOTES
voter_id;vote
v1;p1,p2
v2;p1
v3;p3
v4;
"""
RANKED = {
    "format": "govern-ballots/1",
    "title": "T",
    "seats": 2,
    "options": ["A", "B", "C"],
    "tie_order": ["C", "A", "B"],
    "ballots": [
        {"count": 3, "ranking": [["A"], ["B"]]},
        {"count": 2, "weight": "3/2", "ranking": [["C"], ["A"]]},
        {"ranking": []},
    ],
}
APPROVED = {
    **RANKED,
    "reserved": [{"seats": 1, "options": ["A"]}],
    "ballots": [{"count": 3, "approve": ["A", "B"]}, {"weight": 2, "approve": ["C"]}, {"approve": []}],
}
SCORED = {**RANKED, "ballots": [{"count": 2, "scores": {"A": 5, "C": "1/2"}}, {"scores": {}}]}
BUDGETED = {
    "format": "govern-ballots/1",
    "options": ["p1", "p2"],
    "budget": 100,
    "costs": {"p1": 60, "p2": "40.50"},
    "ballots": [{"count": 2, "approve": ["p1"]}, {"approve": ["p1", "p2"]}],
}
MOTION = {
    "format": "govern-motion/1",
    "rule": {
        "criteria": [
            {"name": "Votes", "count": "weight", "base": "cast", "threshold": "1/2", "comparison": "more_than"}
        ],
        "colleges": {"needed": 2},
        "quorum": [{"count": "heads", "share": "1/2", "within": "each_college"}],
        "category_cap": "1/2",
    },
    "electors": members("yes", M01="no", M02=None),
}
FILES = {
    "ranked.blt": (BLT, ("plurality", "schulze", "stv-scottish", "stv-meek", "irv", "ranked-pairs")),
    "town.pb": (PB, ("equal-shares",)),
    "ranked.json": (json.dumps(RANKED, indent=1).encode(), ("stv-scottish", "stv-meek", "schulze", "plurality")),
    "approved.json": (json.dumps(APPROVED, indent=1).encode(), ("approval", "plurality", "stv-scottish")),
    "scored.json": (json.dumps(SCORED, indent=1).encode(), ("score",)),
    "budgeted.json": (json.dumps(BUDGETED, indent=1).encode(), ("equal-shares",)),
    "motion.json": (json.dumps(MOTION, indent=1).encode(), ("motion",)),
}
# Votes as other programs write them: sensible JSON in a form of their own.
OTHER_BALLOTS = {"candidates": ["A", "B"], "ballots": [{"n": 2, "ranking": [["A"], ["B"]]}], "expected": {"irv": "A"}}
OF_OTHERS = (
    OTHER_BALLOTS,
    [{"id": "first", "seats": 2, **OTHER_BALLOTS}, {"id": "second", "seats": 3.0, **OTHER_BALLOTS}],
    {"rule": "two majorities", "cases": [{"people_yes": 1299173, "people_no": 1261673, "cantons_yes": 8.5}]},
)
WORDS = [
    b"-1",
    b"0",
    b"1",
    b"99999999999999",
    b"9" * 40,
    b"9" * 5000,
    b"-9" * 30,
    b"NaN",
    b"Infinity",
    b"1e308",
    b"1e-400",
    b"0.1",
    b"1/0",
    b"1/3",
    b"007",
    b"null",
    b"true",
    b"[]",
    b"{}",
    b'""',
    b'"A"',
    b'"Z"',
    b"[[[[",
    b"\xff\xfe",
    b"\x00",
    b"\xe2\x80\xae",
    b"\xf0\x9f\x97\xb3",
    b"\xef\xbc\x91\xef\xbc\x92",
    b";",
    b'"',
    b",",
    b"=",
    b"-",
    b"#",
]


def mutated(data, dice):
    """``data`` broken once in one of many ways."""
    at, end = sorted(dice.randrange(len(data) + 1) for _ in range(2))
    lines, numbers = data.split(b"\n"), list(re.finditer(rb"-?[0-9]+", data))
    line, number = dice.randrange(len(lines)), dice.choice(numbers)
    word = dice.choice(WORDS)
    ways = [
        lambda: data[:at],
        lambda: data[at:],
        lambda: data[:at] + data[end:],
        lambda: data[:at] + word + data[at:],
        lambda: data[: number.start()] + word + data[number.end() :],
        lambda: data[:at] + bytes([dice.randrange(256)]) + data[at + 1 :],
        lambda: data[:at] + data[at : at + 2][::-1] + data[at + 2 :],
        lambda: b"\n".join([*lines[:line], lines[line], *lines[line:]]),
        lambda: b"\n".join([*lines[:line], *lines[line + 1 :]]),
        lambda: b"\n".join(dice.sample(lines, len(lines))),
        lambda: data.replace(b"\n", b"\r\n"),
        lambda: data.replace(b"\n", b"\r"),
        lambda: b"\xef\xbb\xbf" + data,
        lambda: b"\xef\xbb\xbf" * 2 + data,
        lambda: data.decode().encode("utf-16"),
        lambda: data.decode().encode("utf-8")[: len(data) // 2].decode().encode("utf-32"),
        lambda: data + data,
        data.upper,
        lambda: data.replace(b" ", b"\t"),
        lambda: data.replace(b'"A"', b'"B"'),
        lambda: b"\x1f\x8b" + data,
    ]
    return dice.choice(ways)()


def counted_or_refused(path, method):
    """Run the command as the interface promises it; returns its status."""
    start = time.monotonic()
    status, out, told = run(str(path), method, as_json=True)
    assert time.monotonic() - start < SOONEST
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(pieces, "WHOLE", 0)
        patched.setattr(pieces, "PIECE", 7)
        assert run(str(path), method, as_json=True) == (status, out, told), "a large file is told something else"
    if status == 0:
        assert told == ""
        assert "winners" in json.loads(out) or "outcome" in json.loads(out)
        return status
    lines = told.splitlines()
    assert (status, out) == (1, "")
    assert lines
    assert all(line.startswith(str(path)) and line.isprintable() and len(line) < 1000 for line in lines), told[:500]
    return status


@pytest.mark.parametrize("name", sorted(FILES))
def test_the_whole_file_is_counted(tmp_path, name):
    data, methods = FILES[name]
    (tmp_path / name).write_bytes(data)
    assert run(str(tmp_path / name), methods[0], as_json=True)[0] == 0


PLAIN = {"criteria": [{"name": "All", "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "head", "element"),
    [
        ("irv", RANKED | {"seats": 1}, lambda number: {"count": 1 + number % 9, "ranking": [["A"], ["B"], ["C"]]}),
        (
            "motion",
            {"format": "govern-motion/1", "rule": PLAIN | {"quorum": []}},
            lambda number: {"id": f"{number}", "vote": "yes"},
        ),
    ],
)
def test_of_a_large_file_only_a_piece_is_held(tmp_path, monkeypatch, method, head, element):
    """Of the electors their ids are remembered, so that nobody votes twice."""
    elements = [element(number) for number in range(10_000)]
    path = tmp_path / "large.json"
    path.write_text(json.dumps(head | {"electors" if method == "motion" else "ballots": elements}))
    monkeypatch.setattr(pieces, "WHOLE", 0)
    monkeypatch.setattr(pieces, "PIECE", 1 << 12)
    run(str(path), method)  # the first count loads Babel's data
    ids = len(elements) * 150 if method == "motion" else 0
    tracemalloc.start()
    try:
        assert run(str(path), method)[0] == 0
        assert tracemalloc.get_traced_memory()[1] < io.DEFAULT_BUFFER_SIZE + (1 << 17) + ids
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize("name", sorted(FILES))
def test_hundreds_of_broken_files(tmp_path, name):
    data, methods = FILES[name]
    dice, path, refused = random.Random(name), tmp_path / name, 0  # noqa: S311 - it only breaks files
    for _round in range(150):
        broken = mutated(data, dice)
        if dice.random() < 0.3 and broken:
            with suppress(IndexError, UnicodeDecodeError):
                broken = mutated(broken, dice)
        path.write_bytes(broken)
        refused += counted_or_refused(path, dice.choice(methods))
    assert refused > 50


@pytest.mark.parametrize("given", ["of others", "random", "deep", "wide", "names"])
def test_whatever_stands_in_a_file(tmp_path, given):
    dice = random.Random(given)  # noqa: S311 - it only fills files
    contents = {
        "of others": [json.dumps(content).encode() for content in OF_OTHERS],
        "random": [dice.randbytes(size) for size in (1, 10, 1000, 100_000)],
        "deep": [b"[" * 200_000, b'{"a":' * 100_000, b'{"options":' + b"[" * 5000 + b"]" * 5000 + b"}"],
        "wide": [
            b'{"format":"govern-ballots/1","options":[' + b'"x",' * 100_000 + b'"y"],"ballots":[]}',
            b"0 " * 200_000,
        ],
        "names": [
            json.dumps({**RANKED, "options": ["A" * 5000, "\u202eB", "\ud800"]}).encode(),
            b'{"format": "\\ud800"}',
        ],
    }[given]
    for content in contents:
        for ending in ("json", "blt", "pb"):
            path = tmp_path / f"vote.{ending}"
            path.write_bytes(content)
            for method in METHODS:
                assert counted_or_refused(path, method) == 1


@pytest.mark.parametrize(
    ("name", "old", "new", "method"),
    [
        ("ranked.blt", b"4 2", b"4 99999999999999", "stv-scottish"),
        ("ranked.blt", b"4 2", b"4 99999999999999", "stv-meek"),
        ("ranked.blt", b"4 2", b"99999999 2", "stv-scottish"),
        ("ranked.blt", b"3 1 3 4 0", b"999999999999999 1 3 4 0", "stv-meek"),
        ("ranked.json", b'"seats": 2', b'"seats": 99999999999999', "stv-scottish"),
        ("approved.json", b'"seats": 2', b'"seats": 99999999999999', "approval"),
        ("ranked.json", b'"count": 3', b'"count": 999999999999999', "stv-meek"),
        ("ranked.json", b'"3/2"', b'"999999999999999/999999999999998"', "schulze"),
        ("scored.json", b'"1/2"', b'"1/999999999999989"', "score"),
        ("town.pb", b"budget;1000", b"budget;99999999999999", "equal-shares"),
        ("town.pb", b"p3;300", b"p3;0.01", "equal-shares"),
        ("motion.json", b'"M05"', b'"M04"', "motion"),
        ("motion.json", b'"weight": "4"', b'"weight": "-4"', "motion"),
        ("motion.json", b'"weight": "4"', b'"weight": "999999999999999999"', "motion"),
    ],
)
def test_huge_numbers_cost_neither_time_nor_memory(tmp_path, name, old, new, method):
    data = FILES[name][0]
    assert old in data
    path = tmp_path / name
    path.write_bytes(data.replace(old, new))
    tracemalloc.start()
    try:
        counted_or_refused(path, method)
        assert tracemalloc.get_traced_memory()[1] < MOST
    finally:
        tracemalloc.stop()
