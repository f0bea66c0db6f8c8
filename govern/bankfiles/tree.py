"""A small XML tree with line numbers. A document type declaration is refused, so there are no entities to expand."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from sys import intern
from typing import Any
from xml.parsers.expat import ExpatError, ParserCreate

from govern.bankfiles.text import TOO_MANY, declared_encoding, refuse
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

DEEPEST = 60
MOST_ELEMENTS = 800_000
"""About 20,000 transactions, and 300 MB of memory."""


@dataclass(slots=True)
class Node:
    """An element by its local name; ``text`` is what stands in it before its first child."""

    name: str
    space: str
    line: int
    attributes: dict[str, str]
    parent: Node | None = None
    children: list[Node] = field(default_factory=list)
    text: str = ""

    def all(self, name: str) -> list[Node]:
        return [child for child in self.children if child.name == name]

    def find(self, *path: str) -> Node | None:
        """Return the first element at a path of local names below this one, or None."""
        node = self
        for name in path:
            first = next((child for child in node.children if child.name == name), None)
            if first is None:
                return None
            node = first
        return node

    def words(self, *path: str) -> str:
        """Return the text at a path without the blanks around it, or ""."""
        node = self.find(*path)
        return node.text.strip() if node else ""

    def walk(self, name: str) -> Iterator[Node]:
        """Yield every element of that name at or below this one, in document order."""
        if self.name == name:
            yield self
        for child in self.children:
            yield from child.walk(name)

    @property
    def place(self) -> str:
        return _("line %(line)s, element %(name)s", line=self.line, name=self.name)


class _Builder:
    def __init__(self, encoding: str | None) -> None:
        self.root: Node | None = None
        self.open: list[Node] = []
        self.count = 0
        self.parser: Any = ParserCreate(encoding, namespace_separator=" ")
        self.parser.buffer_text = True
        self.parser.StartElementHandler = self.start
        self.parser.EndElementHandler = self.end
        self.parser.CharacterDataHandler = self.data
        self.parser.StartDoctypeDeclHandler = self.doctype

    def start(self, name: str, attributes: dict[str, str]) -> None:
        """Add an element to the tree. Refuse a file so deep or so large that it would exhaust stack or memory."""
        space, _mark, local = name.rpartition(" ")
        parent = self.open[-1] if self.open else None
        plain = {key.split(" ")[-1]: value for key, value in attributes.items()}
        node = Node(intern(local), intern(space), self.parser.CurrentLineNumber, plain, parent)
        if len(self.open) > DEEPEST:
            raise refuse(node.place, _("elements are nested too deeply"))
        self.count += 1 + len(plain)
        if self.count > MOST_ELEMENTS:
            raise InputError(TOO_MANY)
        if parent is None:
            self.root = node
        else:
            parent.children.append(node)
        self.open.append(node)

    def end(self, _name: str) -> None:
        self.open.pop()

    def data(self, text: str) -> None:
        node = self.open[-1]
        if not node.children:
            node.text += text

    def doctype(self, *_parts: object) -> None:
        raise refuse(
            _("line %(line)s", line=self.parser.CurrentLineNumber),
            _("a document type declaration; bank files do not have one, so the file was rejected"),
        )


def parse(content: bytes) -> Node:
    """Return the root element. Raise InputError with the line when the XML is not well-formed."""
    plain = content.lstrip()
    builder = _Builder(declared_encoding(plain.removeprefix(b"\xef\xbb\xbf")))
    try:
        builder.parser.Parse(plain, True)  # noqa: FBT003 - the C signature
    except ExpatError as error:
        raise InputError(
            _("line %(lineno)s: the XML is malformed (%(error)s).", lineno=error.lineno, error=error)
        ) from None
    except LookupError, ValueError:
        raise InputError(
            _("line 1: the file declares an unknown encoding, or one that does not match its contents.")
        ) from None
    if builder.root is None:
        raise InputError(_("The file contains no elements."))
    return builder.root
