"""Which tests belong to which run: the plain one, ``--ci`` and ``--all``. Each includes the one before."""

import os
import re
from enum import IntEnum
from pathlib import Path


class Run(IntEnum):
    PLAIN = 1
    CI = 2
    ALL = 3


TESTS = Path(__file__).resolve().parents[1]
MAIN_PATHS = {
    "arch": "button_words locks manual_labels migrations repository run selection tests",
    "budgets": "budgets spending use_statements",
    "cli": "checking founding settings setup",
    "conduct": "changes_of_mind",
    "demo": "demo",
    "finance": "banking books debits dues dues_pages dunning ledger sending tariffs",
    "full_export": "meeting_files",
    "insights": "figures",
    "meetings": "agreed document meetings meetings_pages minutes_end",
    "moving_in": "old_minutes tables",
    "overview": "bundle home message_readers register",
    "paper_decisions": "register",
    "patients": "rounds",
    "people": "accounts_sign_in appointments bodies import interests invitations members providers witnesses",
    "public": "face",
    "reviews": "reviews",
    "services": "audit_log cluster_settings files jobs mail papers search",
    "slips": "labels",
    "standards": "commitments editions import_standard standards",
    "system": "backups",
    "tasks": "goals tasks",
    "texts": "docx_layout text_layout",
    "voting": "ballot_links bylaw_drafts contests discussion proxies secrecy votes_casting votes_life votes_pages",
    "web": "csrf markdown template_loader transaction",
}
"""By folder, the files that drive an area's main path. The plain run has these and all of ``tests/rules``."""
WITH_SERVERS = {"journeys", "faults"}
"""Folders whose tests start a browser or servers."""
LOCKS_OR_MIGRATES = re.compile(
    r"at_once|_twice|audit_log|casting|engines|group_commit|jobs|ledger|lockout|migrations|refused_by_database|uploads"
)
"""Files whose tests ``--ci`` runs on PostgreSQL too."""
DIFFERS_BY_ENGINE = re.compile(
    r"faults/|arch/|_checks|audit_|allocation|banking\.py|books\.py|checking|contests\.py|_counts|import|init"
    r"|record_safe|refused|search|secrecy\.py|settings|who_reads|test_names|test_accounts\.py|sessions|test_comparison"
)
"""Those that ``--all`` adds: they count, or ask what the two engines answer in different ways."""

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


def is_folder_wanted(folder):
    """Tell whether a run of the whole suite enters this folder. Its conftest.py may need a browser's packages."""
    return current is not Run.PLAIN or any(is_file_wanted(file) for file in folder.rglob("test_*.py"))


def is_file_wanted(file):
    """Tell whether a run of the whole suite reads this file of tests."""
    folder = file.relative_to(TESTS).parts[0]
    if current is not Run.PLAIN or folder == "rules":
        return True
    return file.stem.removeprefix("test_") in MAIN_PATHS.get(folder, "").split()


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
    if item.path.parent.name in WITH_SERVERS:
        return current is Run.CI and item.get_closest_marker("ci") is not None
    return current is Run.CI or not _is_slow(item)


def _is_slow(item):
    if item.get_closest_marker("reads_back") and "readback" in item.path.parts:
        return True  # each plays a story, and prints or sends what comes of it
    return item.get_closest_marker("slow") is not None


def _is_engine_wanted(item):
    engine = item.callspec.params.get("engine_name") if hasattr(item, "callspec") else None
    if engine != "postgresql" or "GOVERN_TEST_ENGINES" in os.environ:
        return True
    file = item.nodeid.partition("::")[0]
    names_its_engines = any("engine_name" in mark.args[0] for mark in item.iter_markers("parametrize"))
    if names_its_engines or LOCKS_OR_MIGRATES.search(file):
        return current >= Run.CI
    return current is Run.ALL and DIFFERS_BY_ENGINE.search(file) is not None
