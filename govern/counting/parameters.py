"""A parameter of a by-law is declared once: its kind, default and label, and the sentence that says it.

The strict reader, the stored object, the form, the sentences and the tables of the manual follow from the declaration.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import MISSING, dataclass, field, fields
from fractions import Fraction
from functools import cache
from typing import Any, Self

from govern.counting.document import REQUIRED, Node
from govern.counting.numbers import InexactNumber, exact, exact_int, kind_of, shorten
from govern.kernel.messages import Message

COLLEGE = "college:"
EACH_COLLEGE = "each_college"
Sentence = Callable[[Any, Any], Message | Sequence[Message] | None]
"""What a value means, for the by-law it is part of; None where it needs no words."""


class Kind:
    """Reads a value from a file, and writes it."""

    told = "text"

    def read(self, node: Node, key: str, default: Any) -> Any:
        """The value at ``key``; a fault is noted."""
        return node.name(key, default, null=default is None)

    def write(self, value: Any) -> object:
        return value


@dataclass(frozen=True, slots=True)
class Choice(Kind):
    """One of a closed list; ``options``: as they are stored, with their names for people."""

    options: Mapping[str, object]

    @property
    def told(self) -> str:  # type: ignore[override]
        return ", ".join(f"`{option}`" for option in self.options)

    def read(self, node: Node, key: str, default: Any) -> Any:
        return node.choice(key, tuple(self.options), default)


@dataclass(frozen=True, slots=True)
class Share(Kind):
    """An exact part of a whole; ``limit``: nothing could meet one of 0."""

    limit: bool = False
    null: bool = False
    told = "share, such as `2/3`"

    def read(self, node: Node, key: str, default: Any) -> Any:
        """A share from 0 to 1."""
        share = node.share(key, default, null=self.null)
        if self.limit and share == 0:
            node.note(key, "is 0, which nothing can meet", "Use a share above 0, or leave it out.")
        return share

    def write(self, value: Fraction | None) -> object:
        return None if value is None else exact(value)


class Number(Kind):
    """An exact number from 0 on, or none."""

    told = "number"

    def read(self, node: Node, key: str, default: Any) -> Any:
        """Anything from 0 on."""
        number = node.number(key, default, null=True)
        if isinstance(number, Fraction) and number < 0:
            node.note(key, f"is {number}", "Use a number from 0 on.")
        return number

    def write(self, value: Fraction | None) -> object:
        return None if value is None else exact_int(value)


@dataclass(frozen=True, slots=True)
class Whole(Kind):
    """An integer of at least ``least``; ``most`` is what the form takes. ``inside``: the key it has in an object."""

    least: int = 1
    most: int = 1_000_000
    inside: str = ""
    told = "whole number"

    def read(self, node: Node, key: str, default: Any) -> Any:
        """The integer, or nothing where nothing is asked."""
        if default is None and key not in node.data:
            return None
        if not self.inside:
            return node.whole(key, default, least=self.least)
        inner = node.inner(key, None)
        if inner is None:
            return None
        inner.only((self.inside,))
        return inner.whole(self.inside, REQUIRED, least=self.least)

    def write(self, value: int | None) -> object:
        """The integer, in its object where it has one."""
        return {self.inside: value} if self.inside and value is not None else value


class Flag(Kind):
    """True or false."""

    told = "`true` or `false`"

    def read(self, node: Node, key: str, default: Any) -> Any:
        return node.flag(key, default=default)


@dataclass(frozen=True, slots=True)
class Place(Kind):
    """One college, or everybody; ``each``: also each college on its own."""

    each: bool = False

    @property
    def told(self) -> str:  # type: ignore[override]
        return "`college:I`, `each_college`, or `null` for all" if self.each else "`college:I`, or `null` for all"

    def read(self, node: Node, key: str, default: Any) -> Any:
        """``college:NAME`` or None."""
        value = node.data.get(key, default)
        if value is None or (self.each and value == EACH_COLLEGE):
            return value
        text = value if isinstance(value, str) and not isinstance(value, InexactNumber) else ""
        if text.startswith(COLLEGE) and text.removeprefix(COLLEGE).strip():
            return text
        shown = shorten(value) if isinstance(value, str) else kind_of(value)
        last = ', or "each_college".' if self.each else "."
        node.note(key, f"is {shown}", 'Use null or "college:" and its name' + last)
        return None


@dataclass(frozen=True, slots=True)
class Part(Kind):
    """Parameters that belong together, or none of them; ``null``: a file may say so."""

    of: "type[Declared]"
    null: bool = False
    told = "object, see below"

    def read(self, node: Node, key: str, default: Any) -> Any:
        inner = node.inner(key, None) if node.data.get(key) or not self.null else None
        return default if inner is None else self.of.read(inner)

    def write(self, value: "Declared | None") -> object:
        return value and value.to_dict()


@dataclass(frozen=True, slots=True)
class Parts(Kind):
    """Several of the same."""

    of: "type[Declared]"
    told = "list, see below"

    def read(self, node: Node, key: str, default: Any) -> Any:
        return tuple(self.of.read(inner) for inner in node.nodes(key, REQUIRED if default is REQUIRED else []))

    def write(self, value: "Sequence[Declared]") -> object:
        return [each.to_dict() for each in value]


@dataclass(frozen=True, slots=True)
class Parameter:
    """A declaration. ``key``: its name in files; ``rare``: left out of them while it has its default.

    ``part``: where the form asks for it, and the sentences say it.
    """

    name: str
    key: str
    kind: Kind
    default: Any
    label: Message | str
    sentence: Sentence | None
    hint: Message | str
    part: str
    rare: bool


def declare(  # noqa: PLR0913 - a declaration says everything
    kind: Kind,
    label: Message | str = "",
    sentence: Sentence | None = None,
    *,
    default: Any = MISSING,
    hint: Message | str = "",
    part: str = "",
    key: str = "",
    rare: bool = False,
) -> Any:
    """A field of a ``Declared`` dataclass."""
    said = {"key": key, "kind": kind, "label": label, "sentence": sentence, "hint": hint, "part": part, "rare": rare}
    return field(default=default, metadata=said)


def parameters(of: Any) -> tuple[Parameter, ...]:
    """What is declared in a ``Declared`` dataclass, in its order."""
    return _parameters(of)


@cache
def _parameters(of: Any) -> tuple[Parameter, ...]:
    return tuple(
        Parameter(
            **{**each.metadata, "name": each.name, "key": each.metadata["key"] or each.name},
            default=REQUIRED if each.default is MISSING else each.default,
        )
        for each in fields(of)
        if "kind" in each.metadata
    )


class Declared:
    """A dataclass whose fields are declared parameters."""

    __slots__ = ()

    @classmethod
    def read(cls, node: Node) -> Self:
        """Read the object at ``node``, noting faults; the value is to be used only when none was noted."""
        known = parameters(cls)
        node.only([each.key for each in known])
        found = cls(**{each.name: each.kind.read(node, each.key, each.default) for each in known})
        found.check(node)
        return found

    def check(self, node: Node) -> None:
        """Note what no parameter shows alone."""

    def to_dict(self) -> dict[str, object]:
        values = [(each, getattr(self, each.name)) for each in parameters(type(self))]
        return {each.key: each.kind.write(value) for each, value in values if not (each.rare and value == each.default)}

    def said(self, of: Any, part: str = "") -> list[str]:
        """The sentences of the parameters of a part; ``of``: the by-law they belong to."""
        found: list[str] = []
        for each in parameters(type(self)):
            told = each.sentence(getattr(self, each.name), of) if each.sentence and each.part == part else None
            found += [told] if isinstance(told, Message) else told or []
        return found
