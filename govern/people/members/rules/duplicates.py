"""Recognise an organisation that is likely to be in the register already. Only a person can say whether it is."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from govern.kernel.actor import Role
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.people.members.rules.persons import Person, mailboxes

LEGAL_FORMS = frozenset(
    {"inc", "incorporated", "corp", "corporation", "co", "ltd", "limited", "llc", "llp", "plc", "pvt", "pty"}
    | {"gmbh", "ag", "kg", "ev", "bv", "nv", "sa", "sl", "srl", "sarl", "lda", "ltda", "epe", "doo", "as", "sti"}
)
SIGNS = {
    "name": _("name"),
    "tax_number": _("tax number"),
    "delegate": _("voting representative"),
    "email": _("email address"),
    "street": _("street"),
}


@dataclass(frozen=True, slots=True)
class Likeness:
    """The organisation that another one resembles, and the keys of the ``SIGNS`` that they share."""

    name: str
    code: str
    signs: tuple[str, ...]

    @property
    def is_strong(self) -> bool:
        """Tell whether the name and more agree. The clinics of one group may share everything but the name."""
        return "name" in self.signs and len(self.signs) > 1

    @property
    def text(self) -> str:
        shared = [SIGNS[sign] for sign in self.signs]
        return _("%(name)s (%(code)s) has the same %(shared)s.", name=self.name, code=self.code, shared=shared)


class Lookalikes:
    """An index of organisations by their signs. ``values`` are the fields of a member."""

    def __init__(self) -> None:
        self._first_with: dict[tuple[str, str], tuple[str, str]] = {}

    def add(self, code: str, values: Mapping[str, Any], people: Iterable[Person] = ()) -> None:
        for sign in _signs_of(values, people):
            self._first_with.setdefault(sign, (values["name"], code))

    def find(self, values: Mapping[str, Any], people: Iterable[Person] = ()) -> Likeness | None:
        """Return the organisation of the same name, or else the one that shares most with this one."""
        shared: dict[tuple[str, str], set[str]] = {}
        for kind, text in _signs_of(values, people):
            if other := self._first_with.get((kind, text)):
                shared.setdefault(other, set()).add(kind)
        if not shared:
            return None
        name, code = max(shared, key=lambda other: ("name" in shared[other], len(shared[other])))
        return Likeness(name, code, tuple(kind for kind in SIGNS if kind in shared[name, code]))


def _signs_of(values: Mapping[str, Any], people: Iterable[Person]) -> list[tuple[str, str]]:
    signs = [("name", _bare_name(values["name"])), ("tax_number", _letters(values.get("tax_number", "")))]
    for _owner, address in mailboxes(values.get("email", "")):
        signs.append(("email", address.lower()))
    if street := values.get("street") or values.get("address"):
        signs.append(("street", _letters(street + values.get("town", ""))))
    for person in people:
        signs.append(("email", person.email.lower()))
        if person.role is Role.DELEGATE:
            signs.append(("delegate", _letters(person.name)))
    return [(kind, text) for kind, text in signs if text]


def _bare_name(name: str) -> str:
    """Return the letters of a name without the legal form at its end, be that written "SA" or "S.A."."""
    words = plain_words(name.replace(".", ""))
    while len(words) > 1 and words[-1] in LEGAL_FORMS:
        words.pop()
    return "".join(words)


def _letters(text: str) -> str:
    return "".join(plain_words(text))
