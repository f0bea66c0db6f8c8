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
        """Read the share at `key` of a rule, from 0 to 1. One that is a `limit` must be above 0. Faults are noted."""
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
        """Read the number at `key` of a rule as a Fraction, and note a fault if it is negative.

        JSON's null is allowed and gives None: the rule then asks for no such number.
        """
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
        """Read the integer at `key` of a rule; None if the parameter is optional and left out. Faults are noted."""
        if default is None and key not in node.data:
            return None
        if not self.inside:
            return node.whole(key, default, least=self.least)
        # The file format wraps some integers in an object, as in "blocking_minority": {"heads": 4}.
        inner = node.inner(key, default=None)
        if inner is None:
            return None
        inner.only((self.inside,))
        return inner.whole(self.inside, REQUIRED, least=self.least)

    def write(self, value: int | None) -> object:
        """The integer, in its object where it has one."""
        if self.inside and value is not None:
            return {self.inside: value}
        return value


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
        """Read among whom a condition of a rule is measured: "college:NAME", or None for everybody.

        Where `each` allows it, "each_college" asks it of every college. Anything else is noted as a fault.
        """
        value = node.data.get(key, default)
        if value is None or (self.each and value == EACH_COLLEGE):
            return value
        # A number like 1.5 is kept as a subclass of str, and is no text.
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

    of: type[Declared]
    null: bool = False
    told = "object, see below"

    def read(self, node: Node, key: str, default: Any) -> Any:
        if self.null and not node.data.get(key):
            return default
        inner = node.inner(key, None)
        return default if inner is None else self.of.read(inner)

    def write(self, value: Declared | None) -> object:
        return value and value.to_dict()


@dataclass(frozen=True, slots=True)
class Parts(Kind):
    """Several of the same."""

    of: type[Declared]
    told = "list, see below"

    def read(self, node: Node, key: str, default: Any) -> Any:
        return tuple(self.of.read(inner) for inner in node.nodes(key, REQUIRED if default is REQUIRED else []))

    def write(self, value: Sequence[Declared]) -> object:
        return [part.to_dict() for part in value]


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
    """Declare a parameter of a by-law, as a field of a ``Declared`` dataclass. Reader, form and manual follow from it.

    ``kind`` reads and writes the value, and ``sentence`` puts it into words. ``label``, ``hint`` and ``part`` (its
    section) are for the form. ``key`` is its name in files, by default the field's. A ``rare`` one is left out of files
    while it has its default; one without a default is required.
    """
    metadata = {
        "key": key,
        "kind": kind,
        "label": label,
        "sentence": sentence,
        "hint": hint,
        "part": part,
        "rare": rare,
    }
    return field(default=default, metadata=metadata)


def parameters(of: Any) -> tuple[Parameter, ...]:
    """Return the parameters of a ``Declared`` dataclass, in the order of their declaration."""
    return _parameters(of)


@cache
def _parameters(of: Any) -> tuple[Parameter, ...]:
    """Collect the fields of the dataclass `of` that were made with `declare`, each as a `Parameter`.

    Its key in files defaults to the field's name, and a field without a default is required.
    """
    return tuple(
        Parameter(
            **{**declared.metadata, "name": declared.name, "key": declared.metadata["key"] or declared.name},
            default=REQUIRED if declared.default is MISSING else declared.default,
        )
        for declared in fields(of)
        if "kind" in declared.metadata
    )


class Declared:
    """A dataclass whose fields are declared parameters."""

    __slots__ = ()

    @classmethod
    def read(cls, node: Node) -> Self:
        """Read the object at ``node``, noting faults; the value is to be used only when none was noted."""
        known = parameters(cls)
        node.only([parameter.key for parameter in known])
        found = cls(
            **{parameter.name: parameter.kind.read(node, parameter.key, parameter.default) for parameter in known}
        )
        # This notes faults that only show in several parameters together.
        found.check(node)
        return found

    def check(self, node: Node) -> None:
        """Note what no parameter shows alone."""

    def to_dict(self) -> dict[str, object]:
        """Return the stored object, which ``read`` reads back to an equal value."""
        stored = {}
        for parameter in parameters(type(self)):
            value = getattr(self, parameter.name)
            # A rarely used parameter is written only where it differs from its default.
            if not parameter.rare or value != parameter.default:
                stored[parameter.key] = parameter.kind.write(value)
        return stored

    def said(self, of: Any, part: str = "") -> list[str]:
        """Return the sentences of the parameters in one ``part``; ``of``: the by-law that they belong to."""
        sentences: list[str] = []
        for parameter in parameters(type(self)):
            if not parameter.sentence or parameter.part != part:
                continue
            # A parameter says its value in one sentence, in several, or in none.
            words = parameter.sentence(getattr(self, parameter.name), of)
            if isinstance(words, Message):
                sentences.append(words)
            elif words:
                sentences += words
        return sentences
