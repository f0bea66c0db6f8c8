"""The small language in which a tariff writes formulas and conditions: text to tree, every fault with its place. Pure.

Numbers, texts in quotes, names, ``+ - * / ^``, comparisons, ``and or not in``, and a closed list of functions. There is
no assignment, no loop and no call of anything else, so that a formula always ends; its length and depth are bounded.
"""

import re
from dataclasses import dataclass
from fractions import Fraction

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

LONGEST = 2_000
MOST_NODES = 400
DEEPEST = 40
FUNCTIONS = {
    "min": (1, 50),
    "max": (1, 50),
    "ceil": (1, 2),
    "floor": (1, 2),
    "round": (1, 2),
    "abs": (1, 1),
    "sqrt": (1, 1),
    "if": (3, 51),
}
"""Name -> least and most arguments. ``ceil``, ``floor``, ``round``: the second argument is the step (1)."""
POWERS = {"k": 3, "thousand": 3, "m": 6, "mn": 6, "million": 6, "bn": 9, "billion": 9}
"""Behind a number: 50 m is 50,000,000."""
TOKEN = re.compile(
    r"(?P<number>\d[\d_]*(?:\.\d+)?)|(?P<name>[^\W\d]\w*)|(?P<text>'[^']*'|\"[^\"]*\")"
    r"|(?P<sign><=|>=|==|!=|<>|\*\*|[-+*/^(),<>=%\[\]\u2264\u2265\u2260\u00d7\u00f7])|(?P<space>\s+)"
)
SAME = {
    "=": "==",
    "<>": "!=",
    "**": "^",
    "\u2264": "<=",
    "\u2265": ">=",
    "\u2260": "!=",
    "\u00d7": "*",
    "\u00f7": "/",
    "[": "(",
    "]": ")",
}
COMPARISONS = frozenset({"<", "<=", ">", ">=", "==", "!="})
COMPARING = frozenset({"==", "!=", "in"})
"""What is on either side of these may be a text."""
WORDS = frozenset({"and", "or", "not", "in", "true", "false", "yes", "no"})


class FormulaError(InputError):
    """A formula that cannot be read or worked out; the message names the character where."""

    def __init__(self, message: str, at: int) -> None:
        """Name the place ``at``, counted from 0, in the message."""
        super().__init__(_("%(fault)s (at character %(place)s)", fault=message, place=at + 1))
        self.at = at


@dataclass(frozen=True, slots=True)
class Node:
    """A piece of a formula. ``kind``: number, text, truth, name, call, not, minus, in, or the sign of an operation."""

    kind: str
    at: int
    value: Fraction | str | bool = ""
    parts: tuple[Node, ...] = ()


@dataclass(frozen=True, slots=True)
class Token:
    """A word of a formula and where it stands."""

    kind: str
    text: str
    at: int


def parse(text: str) -> Node:
    """Return the tree of a formula. Raise FormulaError with the place of what cannot be read."""
    if len(text) > LONGEST:
        raise FormulaError(_("A formula must be no longer than %(most)s characters", most=LONGEST), LONGEST)
    return _Parser(_tokens(text), len(text)).whole()


def names_of(tree: Node) -> set[str]:
    """Return every name that a formula reads."""
    own = {str(tree.value)} if tree.kind == "name" else set()
    return own.union(*(names_of(part) for part in tree.parts))


def counts_of(tree: Node) -> set[str]:
    """Return every name that a formula reckons with. One that it only compares may be a text."""
    if tree.kind in COMPARING:
        return set()
    own = {str(tree.value)} if tree.kind == "name" else set()
    return own.union(*(counts_of(part) for part in tree.parts))


def _tokens(text: str) -> list[Token]:
    """Cut a formula into its tokens, with each sign in its usual spelling."""
    found = []
    at = 0
    while at < len(text):
        match = TOKEN.match(text, at)
        if match is None:
            raise FormulaError(_("%(text)s is not recognised here", text=repr(text[at])), at)
        kind = match.lastgroup or ""
        word = match.group()
        if kind == "name" and word.lower() in WORDS:
            kind = "word"
            word = word.lower()
        if kind != "space":
            found.append(Token(kind, SAME.get(word, word), at))
        at = match.end()
    return found


class _Parser:
    """Reads tokens from left to right; one method per level of precedence."""

    def __init__(self, tokens: list[Token], end: int) -> None:
        self.tokens = tokens
        self.end = end
        self.here = 0
        self.nodes = 0
        self.depth = 0

    def whole(self) -> Node:
        tree = self.either()
        if self.here < len(self.tokens):
            token = self.tokens[self.here]
            raise FormulaError(_("%(text)s is not expected here", text=repr(token.text)), token.at)
        return tree

    def node(self, kind: str, at: int, value: Fraction | str | bool = "", parts: tuple[Node, ...] = ()) -> Node:  # noqa: FBT001 - a node's value
        self.nodes += 1
        if self.nodes > MOST_NODES:
            raise FormulaError(_("A formula can have at most %(most)s parts", most=MOST_NODES), at)
        return Node(kind, at, value, parts)

    def peek(self) -> str:
        """Return the next token's text; "" at the end and for a quoted text, which must never be taken for a sign."""
        if self.here >= len(self.tokens) or self.tokens[self.here].kind == "text":
            return ""
        return self.tokens[self.here].text

    def take(self, *texts: str) -> Token | None:
        if self.peek() in texts:
            self.here += 1
            return self.tokens[self.here - 1]
        return None

    def need(self, text: str) -> None:
        """Take a token that must come next, or refuse the formula."""
        if self.take(text) is None:
            at = self.end
            if self.here < len(self.tokens):
                at = self.tokens[self.here].at
            raise FormulaError(_("%(key)s is missing", key=repr(text)), at)

    def either(self) -> Node:
        """Read terms joined by "or", the loosest level. Every bracket begins here, so their depth is counted here."""
        self.depth += 1
        if self.depth > DEEPEST:
            at = self.tokens[min(self.here, len(self.tokens) - 1)].at
            raise FormulaError(_("Brackets in a formula cannot be more than %(most)s levels deep", most=DEEPEST), at)
        left = self.both()
        while found := self.take("or"):
            left = self.node("or", found.at, parts=(left, self.both()))
        self.depth -= 1
        return left

    def both(self) -> Node:
        """Read terms joined by "and"."""
        left = self.denied()
        while found := self.take("and"):
            left = self.node("and", found.at, parts=(left, self.denied()))
        return left

    def denied(self) -> Node:
        """Read a comparison with any number of "not" before it."""
        turns: list[Token] = []
        while found := self.take("not"):
            turns.append(found)
        tree = self.compared()
        for token in reversed(turns):
            tree = self.node("not", token.at, parts=(tree,))
        return tree

    def compared(self) -> Node:
        """Read a sum, alone or compared with others or with a list."""
        left = self.sum()
        if found := self.take("in"):
            self.need("(")
            return self.node("in", found.at, parts=(left, *self.listed()))
        if found := self.take(*COMPARISONS):
            right = self.sum()
            tree = self.node(found.text, found.at, parts=(left, right))
            while more := self.take(*COMPARISONS):
                # "1 < x < 5" means "1 < x and x < 5".
                left = right
                right = self.sum()
                tree = self.node("and", more.at, parts=(tree, self.node(more.text, more.at, parts=(left, right))))
            return tree
        return left

    def sum(self) -> Node:
        left = self.product()
        while found := self.take("+", "-"):
            left = self.node(found.text, found.at, parts=(left, self.product()))
        return left

    def product(self) -> Node:
        left = self.signed()
        while found := self.take("*", "/"):
            left = self.node(found.text, found.at, parts=(left, self.signed()))
        return left

    def signed(self) -> Node:
        """Read a power with any number of signs before it, so that -2^2 is -4."""
        turns: list[Token] = []
        while found := self.take("-", "+"):
            turns.append(found)
        tree = self.power()
        for token in reversed(turns):
            if token.text == "-":
                tree = self.node("minus", token.at, parts=(tree,))
        return tree

    def power(self) -> Node:
        """Read an atom with the "%" signs and the exponent behind it."""
        base = self.atom()
        while found := self.take("%"):
            base = self.node("/", found.at, parts=(base, self.node("number", found.at, Fraction(100))))
        if found := self.take("^"):
            self.depth += 1
            if self.depth > DEEPEST:
                raise FormulaError(
                    _("Brackets in a formula cannot be more than %(most)s levels deep", most=DEEPEST), found.at
                )
            base = self.node("^", found.at, parts=(base, self.signed()))
            self.depth -= 1
        return base

    def atom(self) -> Node:
        """Read a number, a text, a truth, a name, a call, or a formula in brackets."""
        if self.here >= len(self.tokens):
            raise FormulaError(_("The formula is incomplete"), self.end)
        token = self.tokens[self.here]
        self.here += 1
        if token.kind == "number":
            power = POWERS.get(self.peek().lower(), 0)
            if power:
                # The word behind the number, as in "50 million", is part of it.
                self.here += 1
            return self.node("number", token.at, Fraction(token.text.replace("_", "")) * 10**power)
        if token.kind == "text":
            return self.node("text", token.at, token.text[1:-1])
        if token.kind == "word" and token.text in ("true", "false", "yes", "no"):
            return self.node("truth", token.at, token.text in ("true", "yes"))
        if token.kind == "name":
            if self.take("("):
                return self.called(token)
            return self.node("name", token.at, token.text)
        if token.text == "(":
            tree = self.either()
            self.need(")")
            return tree
        raise FormulaError(_("%(text)s is not expected here", text=repr(token.text)), token.at)

    def called(self, token: Token) -> Node:
        name = token.text.lower()
        if name not in FUNCTIONS:
            known = ", ".join(sorted(FUNCTIONS))
            fault = _("There is no function %(name)s; the functions are %(known)s", name=repr(token.text), known=known)
            raise FormulaError(fault, token.at)
        parts = self.listed()
        least, most = FUNCTIONS[name]
        # "if" takes pairs of a condition and a value, and then the value for all other cases.
        lacks_otherwise = name == "if" and len(parts) % 2 == 0
        if not least <= len(parts) <= most or lacks_otherwise:
            raise FormulaError(
                _("%(name)s has the wrong number of arguments (%(count)s)", name=name, count=len(parts)), token.at
            )
        return self.node("call", token.at, name, parts)

    def listed(self) -> tuple[Node, ...]:
        parts = [self.either()]
        while self.take(","):
            parts.append(self.either())
        self.need(")")
        return tuple(parts)
