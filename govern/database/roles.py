"""SQL conditions for lists, which cover all the roles of their reader."""

from collections.abc import Callable
from functools import wraps

from sqlalchemy import ColumnElement, or_

from govern.kernel.actor import Actor

Condition = Callable[[Actor], ColumnElement[bool]]


def in_any_role(condition: Condition) -> Condition:
    """Let a condition that is written for one role hold wherever it holds for one of the reader's roles."""

    @wraps(condition)
    def for_reader(reader: Actor) -> ColumnElement[bool]:
        return or_(*(condition(role) for role in reader.each_role))

    return for_reader
