"""Which tests belong to which run: the plain one, ``--ci`` and ``--all``. Each includes the one before.

The marks in pyproject.toml decide. A test without one runs always, on SQLite.
"""

import os
import re
from enum import IntEnum


class Run(IntEnum):
    PLAIN = 1
    CI = 2
    ALL = 3


WITH_SERVERS = {"journeys", "faults"}
"""Folders whose tests start a browser or servers. Only those marked ``ci`` run without ``--all``."""
NOT_PLAIN = re.compile(r"^pytestmark = \[?\s*pytest\.mark\.(ci|slow|sweep)\b", re.MULTILINE)

current = Run.PLAIN
"""Set from the command line, before any file of tests is imported."""


def examples(most):
    """Return how many cases a property test draws: all of them with ``--all``, and otherwise a fifth."""
    return most if current is Run.ALL else most // 5


def some_of(cases):
    """Return the cases on which a test repeats its proof: all of them with ``--all``, and otherwise every fifth."""
    return cases if current is Run.ALL else cases[::5]


def drop_repetitions(items):
    """Without ``--all``, keep only the first value of each parameter that a test names in its mark ``repeats``."""
    if current is Run.ALL:
        return items
    first_values = {}
    kept = []
    for item in items:
        names = [name for mark in item.iter_markers("repeats") for name in mark.args]
        values = [item.callspec.params[name] for name in names]
        if first_values.setdefault(item.function, values) == values:
            kept.append(item)
    return kept


def is_worth_importing(path):
    """Tell whether a run of the whole suite reads this file or folder.

    To import what the plain run then leaves out would take a minute, and packages that it does not install.
    """
    if current is not Run.PLAIN:
        return True
    if path.is_dir():
        return path.name not in WITH_SERVERS
    return not (path.match("test_*.py") and NOT_PLAIN.search(path.read_text()))


def is_wanted(item, *, named):
    """Tell whether this run has the test. ``named``: its file or folder was asked for."""
    if not _is_engine_wanted(item):
        return False
    if current is Run.ALL:
        return True
    if item.get_closest_marker("sweep") or item.get_closest_marker("peers"):
        return False
    if named:
        return True
    if item.get_closest_marker("ci"):
        return current is Run.CI
    if item.path.parent.name in WITH_SERVERS:
        return False
    return current is Run.CI or not item.get_closest_marker("slow")


def _is_engine_wanted(item):
    engine = item.callspec.params.get("engine_name") if hasattr(item, "callspec") else None
    if engine != "postgresql" or "GOVERN_TEST_ENGINES" in os.environ:
        return True
    names_its_engines = any("engine_name" in mark.args[0] for mark in item.iter_markers("parametrize"))
    if names_its_engines or item.get_closest_marker("postgresql"):
        return current >= Run.CI
    return current is Run.ALL and item.get_closest_marker("postgresql_in_all") is not None
