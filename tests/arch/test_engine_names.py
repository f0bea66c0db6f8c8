"""Programs import the engines' functions and classes from where a released version had them."""

from importlib import import_module
from pathlib import Path

from govern.database import columns, statements, transactions

RELEASED = Path(__file__).with_name("engine_names.txt")
"""A line has a module and its names."""


def test_what_the_engines_offered_can_still_be_imported():
    missing = []
    for line in RELEASED.read_text().splitlines():
        module, *names = line.split()
        missing += [f"{module}.{name}" for name in names if not hasattr(import_module(module), name)]
    assert missing == []


def test_the_database_names_of_the_developers_manual_can_still_be_imported():
    assert import_module("govern.statements").build_once is statements.build_once
    assert import_module("govern.database").choice_type is columns.choice_type
    assert import_module("govern.database").start_writing is transactions.start_writing
