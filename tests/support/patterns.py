"""Every regular expression of Govern, with the ways in which it is used."""

import ast
import re
from collections import defaultdict
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from re import _parser

import govern

ANCHORED = {"match", "fullmatch"}
SEARCH = "findall"
"""Stands for every use that tries a pattern at each place."""
_CATEGORIES = {"CATEGORY_DIGIT": "1", "CATEGORY_SPACE": " ", "CATEGORY_NOT_WORD": "."}
_ROOT = Path(govern.__file__).parent
_MAY_HAVE_PATTERNS = re.compile(r"\bre\.|Regexp\(|\.(?:search|findall|finditer|sub|match|fullmatch)\(|words import")


def list_patterns():
    """Return (where, pattern, method) for each use of a pattern that can be known without running the code."""
    places = {}
    methods = defaultdict(set)
    for path in sorted(_ROOT.rglob("*.py")):
        source = path.read_text()
        parts = path.relative_to(_ROOT.parent).with_suffix("").parts
        if "migrations" in parts or not _MAY_HAVE_PATTERNS.search(source):
            continue
        module = import_module(".".join(parts).removesuffix(".__init__"))
        for name, value in vars(module).items():
            for pattern in _patterns_in(value) if not name.startswith("__") else ():
                places.setdefault(pattern, f"{module.__name__}.{name}")
        for line, pattern, method in _list_uses(ast.parse(source), vars(module)):
            places.setdefault(pattern, f"{module.__name__}:{line}")
            methods[pattern].add(method)
    return [(where, pattern, method) for pattern, where in places.items() for method in methods[pattern] or [SEARCH]]


def _patterns_in(value):
    if isinstance(value, re.Pattern):
        yield value
    elif isinstance(value, dict | list | tuple):
        for each in value.values() if isinstance(value, dict) else value:
            yield from _patterns_in(each)


def _list_uses(tree, names):
    # What the top of a module compiles is found there, and its uses by its name.
    named = set()
    for statement in tree.body:
        if isinstance(statement, ast.Assign | ast.AnnAssign):
            named.update(ast.walk(statement))
    for parent in ast.walk(tree):
        if isinstance(parent, ast.Call) and (found := _written_in_call(parent, names, is_at_top=parent in named)):
            yield parent.lineno, *found
        for node in ast.iter_child_nodes(parent):
            pattern = _named(node, names)
            method = getattr(parent, "attr", SEARCH)
            if isinstance(pattern, re.Pattern) and method != "pattern" and not isinstance(parent, ast.Compare):
                yield node.lineno, pattern, method if method in ANCHORED else SEARCH


def _named(node, names):
    """Return what a name such as ``DASH`` or ``markers.DASH`` reads."""
    if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load):
        return names.get(node.id)
    if isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name):
        module = names.get(node.value.id)
        return vars(module).get(node.attr) if type(module) is type(re) else None
    return None


def _written_in_call(call, names, *, is_at_top):
    """Return the pattern and method of a call such as ``re.sub("a+", ...)``; None if it needs a request or locals."""
    called = getattr(call.func, "attr", getattr(call.func, "id", ""))
    if called == "Regexp":
        called = "match"
    elif not isinstance(call.func, ast.Attribute) or getattr(call.func.value, "id", "") != "re" or called == "escape":
        return None
    if called == "compile" and is_at_top:
        return None
    with suppress(NameError, RuntimeError):
        written = eval(compile(ast.Expression(call.args[0]), "", "eval"), dict(names))  # noqa: S307 - our own source
        return re.compile(written), called if called in ANCHORED else SEARCH
    return None


def draw_examples(pattern, lot, count):
    """Return texts that come close to matching, so that a run can be put at each step of the pattern."""
    steps = _parser.parse(pattern.pattern, pattern.flags)
    return [_draw(steps, lot) for _turn in range(count)]


def _draw(steps, lot):
    text = ""
    for step, given in steps:
        if step.name == "LITERAL":
            text += chr(given)
        elif step.name == "RANGE":
            text += chr(given[0])
        elif step.name == "CATEGORY":
            text += _CATEGORIES.get(given.name, "a")
        elif step.name in {"ANY", "NOT_LITERAL"} or (step.name == "IN" and given[0][0].name == "NEGATE"):
            text += lot.choice("a1 ")
        elif step.name == "IN":
            text += _draw([lot.choice(given)], lot)
        elif step.name == "BRANCH":
            text += _draw(lot.choice(given[-1]), lot)
        elif step.name == "SUBPATTERN":
            text += _draw(given[-1], lot)
        elif step.name == "ATOMIC_GROUP":
            text += _draw(given, lot)
        elif step.name.endswith("_REPEAT"):
            least, _most, repeated = given
            text += _draw(repeated, lot) * max(least, lot.randint(0, 1))
    return text
