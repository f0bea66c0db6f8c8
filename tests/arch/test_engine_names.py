"""Programs import the engines' functions and classes from where a release had them, and call them as they did then."""

from importlib import import_module
from inspect import Parameter, signature
from pkgutil import resolve_name
from types import ModuleType

import pytest

from govern.database import columns, statements, transactions
from tests.engine_signatures import STORED, describe, describe_module, list_offered, read_stored

POSITIONAL = {Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD}
NAMED = {Parameter.POSITIONAL_OR_KEYWORD, Parameter.KEYWORD_ONLY}
OPEN_ENDED = {Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD}
CONTRADICTED = """\
govern.bankfiles.model:Entry(date, amount_minor, details, value_date=..., reversal=..., bank_reference=..., \
charges_minor=..., place=...)
govern.counting.rule:Rule(criteria, quorum=..., colleges=..., blocking_heads=..., tie=..., category_cap=..., \
silence=...)
""".splitlines()
"""Lines of 15ee3b4 whose seventh argument means something else in every later release. Never add to it."""


def name_of(line):
    return line.partition("(")[0]


def signature_of(line):
    arguments = line.partition("(")[2].removesuffix(")")
    return signature(eval(f"lambda {arguments}: None"))  # noqa: S307 - our own list


def find_today(line):
    """Return today's line for the same name, even if its module now only imports it; None if it is gone."""
    module, _colon, inside = name_of(line).partition(":")
    outer = f"{module}:{inside.partition('.')[0]}"
    try:
        thing = resolve_name(outer)
    except ImportError, AttributeError:
        return None
    lines = {name_of(today): today for today in describe(outer, thing)}
    return lines.get(name_of(line))


def list_calls(then):
    """Yield the shortest and the longest call, with each number of arguments by position. A value is its own name."""
    longest = [parameter for parameter in then.parameters.values() if parameter.kind not in OPEN_ENDED]
    shortest = [parameter for parameter in longest if parameter.default is Parameter.empty]
    for given in (shortest, longest):
        for cut in range(len(given) + 1):
            first, rest = given[:cut], given[cut:]
            if kinds_of(first) <= POSITIONAL and kinds_of(rest) <= NAMED:
                yield [parameter.name for parameter in first], {parameter.name: parameter.name for parameter in rest}


def kinds_of(parameters):
    return {parameter.kind for parameter in parameters}


def is_kept(released, today):
    """Tell whether each call that the released line allowed still gives its values to the same arguments."""
    if today == released:
        return True
    if today is None or ("(" in released) != ("(" in today):
        return False
    then, now = signature_of(released), signature_of(today)
    open_ends = kinds_of(then.parameters.values()) & OPEN_ENDED
    if not open_ends <= kinds_of(now.parameters.values()):
        return False
    calls = list(list_calls(then))
    if Parameter.VAR_POSITIONAL in open_ends:
        by_position, by_name = calls[-1]
        calls.append(([*by_position, "one more"], by_name))
    for by_position, by_name in calls:
        try:
            received = now.bind(*by_position, **by_name)
        except TypeError:
            return False
        if received.arguments != then.bind(*by_position, **by_name).arguments:
            return False
    return True


def test_every_call_that_a_release_allowed_still_fits():
    today = {line: find_today(line) for line in read_stored() if line not in CONTRADICTED}
    broken = [f"{line} is now {now}" for line, now in today.items() if not is_kept(line, now)]
    assert not broken, "\n".join(broken)


def test_a_new_helper_is_private():
    promised = set(map(name_of, read_stored()))
    new = [line for line in list_offered() if name_of(line) not in promised]
    advice = f"Begin its name or its module's with _. To promise it for ever, add this to {STORED.name}:"
    assert not new, "\n".join([advice, *new])


@pytest.mark.parametrize(
    ("released", "today", "kept"),
    [
        ("f(a)", "f(a, b=...)", True),
        ("f(a)", "f(a=..., *, b=...)", True),
        ("f(*, a, b)", "f(b, a)", True),
        ("f(a)", None, False),
        ("f(a)", "f(a, b)", False),
        ("f(a)", "f(a, *, b)", False),
        ("f(a)", "f(b)", False),
        ("f(a)", "f(*, a)", False),
        ("f(a)", "f(a, /)", False),
        ("f(a, b)", "f(b, a)", False),
        ("f(a=...)", "f(a)", False),
        ("f(a=...)", "f()", False),
        ("f(a=...)", "f(b=..., a=...)", False),
        ("f(*rest)", "f(a=..., *rest)", False),
        ("f(**rest)", "f()", False),
        ("C.size", "C.size()", False),
        ("C.size()", "C.size", False),
    ],
)
def test_a_change_that_breaks_a_call_is_noticed(released, today, kept):
    assert is_kept(released, today) is kept


def test_helpers_and_methods_are_noticed_unless_they_are_private():
    source = """
from os.path import join
def helper(text, *, strict=True): ...
def _helper(): ...
class Book(dict):
    def __init__(self, title): ...
    def page(self, number=1): ...
    def _turn(self): ...
"""
    module = ModuleType("govern.new")
    exec(source, vars(module))  # noqa: S102 - the text above
    assert list(describe_module(module)) == [
        "govern.new:helper(text, *, strict=...)",
        "govern.new:Book(title)",
        "govern.new:Book.page(number=...)",
    ]


def test_the_database_names_of_the_developers_manual_can_still_be_imported():
    assert import_module("govern.statements").build_once is statements.build_once
    assert import_module("govern.database").choice_type is columns.choice_type
    assert import_module("govern.database").start_writing is transactions.start_writing
