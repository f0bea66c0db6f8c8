"""Column types and conditions that mean the same on both engines."""

from datetime import UTC, date, datetime, timedelta
from enum import StrEnum
from typing import Any

from sqlalchemy import BindParameter, ColumnElement, DateTime, Dialect, Enum, and_, bindparam, or_
from sqlalchemy.ext.compiler import compiles
from sqlalchemy.sql.compiler import SQLCompiler
from sqlalchemy.sql.functions import FunctionElement
from sqlalchemy.types import String, TypeDecorator

from govern.kernel import clock
from govern.kernel.texts import fold


class Instant(TypeDecorator[datetime]):
    """An aware UTC datetime; a naive one is refused (ValueError) because nobody could say which zone it meant."""

    impl = DateTime(timezone=True)
    cache_ok = True

    def process_bind_param(self, value: datetime | None, dialect: Dialect) -> datetime | None:
        """To the database: UTC, without zone on SQLite (which has none)."""
        if value is None:
            return None
        if value.tzinfo is None:
            raise ValueError("an instant must be aware")
        value = value.astimezone(UTC)
        return value.replace(tzinfo=None) if dialect.name == "sqlite" else value

    def bind_processor(self, dialect: Dialect) -> Any:
        """SQLite: SQLAlchemy's own text for an instant, made several times faster."""
        if dialect.name != "sqlite":
            return super().bind_processor(dialect)

        def process(value: datetime | None) -> str | None:
            bare = self.process_bind_param(value, dialect)
            return None if bare is None else bare.isoformat(" ", "microseconds")

        return process

    def process_result_value(self, value: datetime | None, dialect: Dialect) -> datetime | None:  # noqa: ARG002 - SQLAlchemy's signature
        """From the database: always aware, always UTC."""
        if value is None:
            return None
        return value.replace(tzinfo=UTC) if value.tzinfo is None else value.astimezone(UTC)


def choice_type(kind: type[StrEnum]) -> Enum:
    """Column type for a StrEnum: its values as text, unknown ones refused."""
    return Enum(kind, native_enum=False, length=32, values_callable=lambda k: [member.value for member in k])


def at_this_instant(ahead: timedelta = timedelta()) -> BindParameter[datetime]:
    """Return the present instant, or one ``ahead`` of it, as a value that is read each time the statement runs.

    A statement that is built once and reused would otherwise stay at the instant at which it was built.
    """
    return bindparam(None, type_=Instant(), unique=True, callable_=lambda: clock.now() + ahead)


def in_year(column: Any, year: int, zone: str) -> ColumnElement[bool]:
    """Condition: the day, or the instant as clocks in ``zone`` show it, lies in ``year``."""
    first = date(year, 1, 1)
    after = date(year + 1, 1, 1)
    if isinstance(column.type, Instant):
        return and_(column >= clock.start_of_day(first, zone), column < clock.start_of_day(after, zone))
    return and_(column >= first, column < after)


class Folded(FunctionElement[str]):
    """A text as ``kernel.texts.fold`` gives it, in one order on both engines.

    SQLite calls that very function; PostgreSQL has its own, which a migration made.
    """

    type = String()
    inherit_cache = True


@compiles(Folded)
def _compile_folded(element: Folded, compiler: SQLCompiler, **options: Any) -> str:
    call = f"folded({compiler.process(element.clauses, **options)})"
    return call if compiler.dialect.name == "sqlite" else f'({call} COLLATE "C")'


def holds_text(text: str, *columns: Any) -> ColumnElement[bool]:
    """Condition: one of the columns holds ``text``, whatever the capitals and accents."""
    return or_(*(Folded(column).contains(fold(text), autoescape=True) for column in columns))
