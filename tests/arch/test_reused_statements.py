"""Requests that arrive together can each build a cached part of a statement. The copies must work side by side."""

import ast
from pathlib import Path

import pytest
from sqlalchemy import union_all

import govern
from govern.extensions import db
from govern.voting.votes.queries import access

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]


def test_a_statement_may_hold_two_copies_of_a_cached_part(small_cluster):
    first = access.guarded_votes()
    access._repeated_with_conflicts.cache_clear()
    second = access.guarded_votes()
    assert db.session.execute(union_all(first, second)).all() == []


def names_a_cte(node):
    is_cte = isinstance(node, ast.Call) and getattr(node.func, "attr", "") == "cte"
    return is_cte and (node.args or any(keyword.arg == "name" for keyword in node.keywords))


def test_no_common_table_expression_has_a_name_of_its_own():
    named = []
    for path in Path(govern.__file__).parent.rglob("*.py"):
        source = path.read_text()
        if ".cte(" in source:
            named += [f"{path}:{node.lineno}" for node in ast.walk(ast.parse(source)) if names_a_cte(node)]
    assert named == []
