"""The benchmarks can be imported, and their arithmetic is right; nothing is timed here."""

import importlib
import os
import sys
import time
from pathlib import Path

import pytest

from bench import __main__ as command
from bench import load, memory, pages, processes, report, unit
from bench.figures import Figure, Row, paired, percentile

MODULES = sorted(path.stem for path in (Path(__file__).parents[2] / "bench").glob("[a-z]*.py"))


@pytest.mark.parametrize("name", MODULES)
def test_it_imports(name):
    assert importlib.import_module(f"bench.{name}")


@pytest.mark.parametrize(
    ("share", "expected"), [(0.01, 1), (0.5, 50), (0.501, 51), (0.99, 99), (0.991, 100), (1.0, 100)]
)
def test_a_percentile_is_the_nearest_rank(share, expected):
    assert percentile(list(range(100, 0, -1)), share) == expected


def test_percentiles_of_few_and_of_none():
    assert percentile([7.0], 0.5) == 7.0
    assert percentile([1.0, 2.0], 0.99) == 2.0
    with pytest.raises(ValueError, match="nothing was measured"):
        percentile([], 0.5)


def test_ratios_are_taken_within_a_pair():
    # A slow repetition is slow for both; the ratio of the medians would say 5 : 2.
    assert paired([5, 50, 1], [10, 100, 2]) == 0.5
    assert paired([1, 2, 9], [1, 1, 1]) == 2
    with pytest.raises(ValueError, match="shorter"):
        paired([1, 2], [1])


def test_verdicts():
    assert [Figure("", value, 0.55, sense="at least").met for value in (0.54, 0.55)] == [False, True]
    assert [Figure("", value, 5).met for value in (5, 6)] == [True, False]


def test_one_missed_target_puts_its_row_first():
    rows = [
        Row("memory", [Figure("", 140.4, 150, "MB")], "two workers"),
        Row("ballot", [Figure("rate", 0.5, 0.55, sense="at least"), Figure("lost", 0, 0)]),
    ]
    assert report.table(rows).splitlines()[2:] == [
        "| ballot | MISSED | rate **0.50** (at least 0.55); lost 0 (at most 0) |  |",
        "| memory | met | 140 MB (at most 150 MB) | two workers |",
    ]


def test_a_page_that_answers_500_fails_the_bench():
    with pytest.raises(RuntimeError, match=r"500: /tasks/ as liaison$"):
        pages.refuse_broken([(("liaison", "/"), 200), (("liaison", "/dues/"), 403), (("liaison", "/tasks/"), 500)])


def test_an_answer_is_complete_with_its_last_byte():
    head = b"HTTP/1.1 303 SEE OTHER\r\nLocation: /x\r\nContent-Length: 5\r\n\r\n"
    assert load.complete(head[:-1]) is None
    assert load.complete(head + b"1234") is None
    assert load.complete(head + b"12345") == 303


def test_runs_add_up():
    one = load.Outcome(seconds=1.0, latencies=[0.01, 0.03], statuses={200: 2})
    one.add(load.Outcome(seconds=3.0, latencies=[0.02, 0.02], statuses={200: 1, 500: 1}))
    assert one.per_second == 1.0
    assert one.statuses == {200: 3, 500: 1}
    assert one.at(1.0) == 30.0


def test_a_failed_part_is_a_row_and_loses_no_other(tmp_path, monkeypatch, capsys):
    printed_before_the_error = []

    def failing(size):
        yield Row("first", [Figure("", size, 5)])
        printed_before_the_error.append(capsys.readouterr().out)
        raise OSError("Directory not empty")

    def sound(size):
        yield Row("last", [Figure("", size, 5)])

    monkeypatch.setattr(command, "PARTS", {"start": (failing, 2, 1), "bank": (sound, 3, 1)})
    monkeypatch.setattr(command, "machine_facts", dict)
    monkeypatch.setattr(report, "RESULTS", tmp_path / "results")
    assert command.main([]) == 1
    assert "| first | met |" in printed_before_the_error[0]
    assert "Directory not empty" in capsys.readouterr().err
    rows = [line.split(" | ")[:2] for line in report.RESULTS.read_text().splitlines() if line.startswith("|")]
    assert rows[2:] == [["| start", "FAILED"], ["| first", "met"], ["| last", "met"]]


def test_each_row_in_units_measures_its_own(monkeypatch):
    def part(_size):
        yield Row("quiet", [unit.in_units("", 100, 75)], unit.both(10))
        yield Row("no time", [Figure("", 1, 5)])
        yield Row("busy", [unit.in_units("", 200, 75)])

    monkeypatch.setattr(command, "PARTS", {"pages": (part, 2, 1)})
    monkeypatch.setattr(unit, "measure_unit", [4.0, 2.0].pop)
    rows = [(row.figures[0].value, row.detail) for row in command.measure("pages", quick=True)]
    assert rows == [(50, "10 ms = 5 units; one unit 2.00 ms"), (1, ""), (50, "one unit 4.00 ms")]


@pytest.mark.skipif(not Path("/proc").exists(), reason="the bench needs Linux")
def test_the_memory_of_a_program_includes_its_children_and_counts_what_they_share_once(tmp_path):
    program = """
import os, time
shared = b"s" * 40 * 2**20
if not os.fork():
    own = b"o" * 40 * 2**20
    print("ready", flush=True)
time.sleep(600)
"""
    log = tmp_path / "log"
    with processes.running([sys.executable, "-c", program], tmp_path, os.environ, log) as parent:
        while not log.read_text():
            time.sleep(0.01)
        assert 80 < memory.megabytes_of(parent.pid) < 120


@pytest.mark.skipif(not Path("/proc").exists(), reason="the bench needs Linux")
def test_a_program_ends_with_its_children(tmp_path):
    with processes.running(["sh", "-c", "sleep 600 & wait"], tmp_path, os.environ, tmp_path / "log") as parent:
        while not (children := processes.children_of(parent.pid)):
            time.sleep(0.01)
    assert children[0] not in [process.pid for process in processes.list_processes()]
