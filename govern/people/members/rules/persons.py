"""The people that a list of members names: how they are reached, who votes, who pays. Pure.

A cell may hold several, as ``Ana Reis <ana@a.example>; Rui Costa``; it may say "yes" of the contact person.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import chain, zip_longest

from govern.kernel.actor import Role
from govern.kernel.texts import plain_words
from govern.people.accounts.rules import same_name

EMAIL, PHONE, CONTACT = "email", "phone", "contact"
HOLDERS = {"delegate": Role.DELEGATE, "dues_contact": Role.DUES_CONTACT}
"""Columns of those with a role, by name or by "yes"."""
ADDRESSES = {CONTACT: EMAIL, "delegate": "delegate_email", "dues_contact": "dues_email"}
"""Where the addresses of the people of a column stand."""
PERSON_FIELDS = frozenset({*ADDRESSES, *ADDRESSES.values(), PHONE})
"""What several columns of one file may hold."""
YES = frozenset({"yes", "y", "true", "1", "x", "ja", "oui", "sim", "sí", "si"})
NO = frozenset({"no", "n", "false", "0", "nein", "non", "não", "nee"})
_ADDRESS = re.compile(
    r"(?:mailto:)?([^\s<>()\[\],;:\"'@]+@[^\s<>()\[\],;:\"'@]+\.[^\s<>()\[\],;:\"'@.]+)(\s*\([^)]*\))?"
)
_OFFICES = frozenset(
    {"info", "office", "reception", "desk", "secretariat", "admin", "general", "contact", "geral", "secretaria"}
    | {"rececao", "recepcion", "oficina", "buro", "empfang", "sekretariat", "kontakt", "zentrale", "accueil"}
)
"""What a mailbox that is nobody's own is called."""
_EDGES = " \t<>()[]\"',:/&-"

Named = tuple[str, str]
"""Name and address of somebody; either may be missing."""
Said = Sequence[tuple[str, str]]
"""(field, text) of the columns of a row that are about people, in their order."""


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody of a member; ``role`` None: a contact person. Without a name it only says how to reach the member."""

    name: str
    email: str = ""
    phone: str = ""
    role: Role | None = None


def mailboxes(text: str) -> list[Named]:
    """Everybody whom a cell names, in its order."""
    found: list[Named] = []
    for part in re.split(r"[;|\r\n]+", text):
        at = 0
        for hit in _ADDRESS.finditer(part):
            found.append((_name(hit[2] or part[at : hit.start()]), hit[1]))
            at = hit.end()
        found += [(name, "") for name in _names(part[at:])]
    return found


def _name(text: str) -> str:
    """A name as one says it: "Reis, Ana" is Ana Reis."""
    words = " ".join(text.strip(_EDGES).split())
    family, comma, given = words.partition(", ")
    return f"{given} {family}" if comma and " " not in family and "," not in given else words


def _names(text: str) -> list[str]:
    parts = [" ".join(part.split()) for part in re.split(r"[/&]", text)]
    several = len(parts) > 1 and all(" " in part for part in parts)
    return parts if several else [name for name in [_name(text)] if name]


def everybody(rows: Iterable[Said]) -> list[Person]:
    """Whom all rows of one member name, each once for a role."""
    found: list[Person] = []
    for cells in rows:
        new = not_known(people_in(cells), found)
        found += [replace(one, role=_rank(one.role, found) if one.role else None) for one in new]
    return found


def people_in(cells: Said) -> list[Person]:
    said = {name: [mailboxes(text) for field, text in cells if field == name] for name in PERSON_FIELDS}
    phones = [text for field, text in cells if field == PHONE and text]
    addresses = list(chain(*said[EMAIL]))
    office = next((address for _whose, address in addresses if address), "")
    contacts = _paired(said[CONTACT], said[EMAIL])
    # "Ana Reis <ana@a.example>" among the addresses is a contact person too, and "Front Office <info@...>" is none.
    signed = [one for one in addresses if " " in one[0] and _OFFICES.isdisjoint(plain_words(one[0]))]
    signed = [one for one in signed if not any(same_name(one[0], name) for name, _at in contacts)]
    own = [one for one in signed if one[1].partition("@")[0].lower() not in _OFFICES]
    contacts += own if own or any(name for name, _at in contacts) else signed
    known = [Person(*one) for one in contacts if _is_name(one[0])]
    if len(phones) == len(known):
        known = [replace(one, phone=phone) for one, phone in zip(known, phones, strict=True)]
        phones = []
    found: list[Person] = []
    for field, role in HOLDERS.items():
        for name, address in _paired(said[field], said[ADDRESSES[field]]):
            person = _meant(name, address, known) or Person(name or _name_in(address), address)
            if name.casefold() not in NO and _is_name(person.name):
                kept = address or person.email or ("" if known else office)
                found.append(replace(person, email=kept, role=_rank(role, found)))
    people = [*found, *(one for one in known if not any(_same(one, other) for other in found))]
    if phones:
        first = people[0] if people else Person("")
        people[:1] = [replace(first, phone=", ".join(phones))]
    return people


def _paired(columns: Sequence[Sequence[Named]], addresses: Sequence[Sequence[Named]]) -> list[Named]:
    """Names with their addresses: column by column where there are as many of them, or else in their order."""
    if len(columns) != len(addresses):
        columns, addresses = [list(chain(*columns))], [list(chain(*addresses))]
    found: list[Named] = []
    for names, others in zip(columns, addresses, strict=True):
        spare = [("", address) for _whose, address in others if address]
        pairs = zip_longest(names, spare[: len(names)], fillvalue=("", ""))
        found += [(name, own or other) for (name, own), (_none, other) in pairs] if names else spare
    return found


def _meant(name: str, address: str, known: Sequence[Person]) -> Person | None:
    """The contact person of the row that a cell means, by "yes", by name or by address."""
    if name.casefold() in YES:
        return known[0] if known else None
    same = (one for one in known if (same_name(one.name, name) if name else one.email == address))
    return next(same, None)


def _rank(role: Role, found: Sequence[Person]) -> Role:
    """A member has one delegate; whoever stands beside it is a deputy."""
    second = role is Role.DELEGATE and any(one.role is role for one in found)
    return Role.ALTERNATE if second else role


def _is_name(text: str) -> bool:
    return any(letter.isalpha() for letter in text) and text.casefold() not in YES | NO


def _name_in(address: str) -> str:
    """What somebody is called until it says so itself: ana.reis@... is Ana Reis."""
    return " ".join(re.split(r"[._-]+", address.partition("@")[0])).title()


def _same(one: Person, other: Person) -> bool:
    return plain_words(one.name) == plain_words(other.name)


def not_known(people: Iterable[Person], known: Sequence[Person]) -> tuple[Person, ...]:
    """Those who are new: a name is brought once for a role, and again when its address was missing."""
    return tuple(
        one
        for one in people
        if not any(
            _same(one, other) and one.role in {None, other.role} and (other.email or not one.email) for other in known
        )
    )
