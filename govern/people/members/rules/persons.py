"""The people that a list of members names: how they are reached, who votes, who pays. Pure.

A cell may hold several, as ``Ana Reis <ana@a.example>; Rui Costa``; it may say "yes" of the contact person.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain

from govern.kernel.actor import Role
from govern.kernel.emails import is_email
from govern.kernel.texts import fold, plain_words
from govern.people.accounts.rules.names import same_name
from govern.words import words_of

EMAIL = "email"
PHONE = "phone"
CONTACT = "contact"
HOLDERS = {"delegate": Role.DELEGATE, "dues_contact": Role.DUES_CONTACT}
"""The columns that give somebody a role, either by name or by a "yes" that refers to the row's contact person."""
ADDRESSES = {CONTACT: EMAIL, "delegate": "delegate_email", "dues_contact": "dues_email"}
"""For each column of names, the column that holds their e-mail addresses."""
PERSON_FIELDS = frozenset({*ADDRESSES, *ADDRESSES.values(), PHONE})
"""What several columns of one file may hold."""
YES = words_of("yes_or_no")["yes"]
NO = words_of("yes_or_no")["no"]
_WORD = re.compile(r'[^\s<>()\[\]:"]+')
_BETWEEN_ADDRESSES = re.compile(r"[^,/]+")
_NAME_IN_BRACKETS = re.compile(r"\s*\([^()@]*\)")
_OFFICES = words_of("member_lists")["office"]
"""What a mailbox that is nobody's own is called."""
_EDGES = " \t<>()[]\"',:/&-"

Mailbox = tuple[str, str]
"""Name and address of somebody; either may be missing."""
PersonCells = Sequence[tuple[str, str]]
"""(field, text) of the columns of a row that are about people, in their order."""


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody who works for a member; without a ``role``, a contact person.

    Without a name it only holds the member's phone number.
    """

    name: str
    email: str = ""
    phone: str = ""
    role: Role | None = None


def mailboxes(text: str) -> list[Mailbox]:
    """Return (name, address) of everybody whom a cell names, in its order. A faulty address is returned whole."""
    found: list[Mailbox] = []
    for part in re.split(r"[;|\r\n]+", text.replace("mailto:", "")):
        position = 0
        for start, end in _find_addresses(part):
            name = part[position:start]
            address = _without_edges(part[start:end])
            if _may_begin_address(name, address, follows_address=position > 0):
                address = name.lstrip(_EDGES) + address
                name = ""
            position = end
            # The name follows in brackets, as in "ana@a.example (Ana Reis)", or else comes before the address.
            if in_brackets := _NAME_IN_BRACKETS.match(part, end):
                name = in_brackets[0]
                position = in_brackets.end()
            found.append((_tidy_name(name), address))
        found += [(name, "") for name in _split_names(part[position:])]
    return found


def _find_addresses(text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each word with an @."""
    for word in _WORD.finditer(text):
        # Only between two addresses is a comma a separator. In "ana,reis@a.example" it is a slip.
        pieces = _BETWEEN_ADDRESSES.finditer(text, *word.span())
        spans = [piece.span() for piece in pieces]
        if spans and all("@" in text[start:end] for start, end in spans):
            yield from spans
        elif "@" in word[0]:
            yield word.span()


def _without_edges(word: str) -> str:
    """Return an address without the full stop after it, or the quotes that Outlook puts around it."""
    address = word.strip(",").rstrip(".")
    if address.endswith("'"):
        return address.removeprefix("'").removesuffix("'")
    return address


def _may_begin_address(before: str, address: str, *, follows_address: bool) -> bool:
    """Return whether the words before an address may belong to it, as in "paulo pico@a.example".

    Without them, it would be somebody else's mailbox.
    """
    words = before.split()
    if not words or not before[-1].isspace() or not words[-1].strip(_EDGES) or words[-1][-1] in ",:)]>\"'":
        return False
    if follows_address and len(words) == 1 and before[0].isspace():
        return False  # "a@x.example or b@x.example"
    names = before.strip(_EDGES).split()
    is_full_name = len(names) > 1 and not names[0].islower() and not names[-1].islower()
    return not (is_full_name and address.islower())


def list_faulty_addresses(cells: PersonCells) -> list[tuple[str, str]]:
    """Return the field and the text of all that stands where an address should, and is none."""
    faulty = []
    for field, text in cells:
        if field == PHONE:
            continue
        for name, address in mailboxes(text):
            if address and not is_email(address):
                faulty.append((field, address))
            elif not address and field in ADDRESSES.values():
                faulty.append((field, name))
    return faulty


def _tidy_name(text: str) -> str:
    """Return a name as it is spoken: "Reis, Ana" becomes "Ana Reis"."""
    name = " ".join(text.strip(_EDGES).split())
    family, comma, given = name.partition(", ")
    # With several words before the comma it is rather a name and a title: "Ana Reis, Director".
    if comma and " " not in family and "," not in given:
        return f"{given} {family}"
    return name


def _split_names(text: str) -> list[str]:
    """Split "Ana Reis / Rui Costa" into two names. "Smith & Sons" stays one, because its parts are single words."""
    parts = [" ".join(part.split()) for part in re.split(r"[/&]", text)]
    if len(parts) > 1 and all(" " in part for part in parts):
        return parts
    name = _tidy_name(text)
    return [name] if name else []


def people_in_rows(rows: Iterable[PersonCells]) -> list[Person]:
    """Return the people whom the rows of one member name, each once for a role."""
    people: list[Person] = []
    for cells in rows:
        earlier = list(people)
        for person in new_people(people_in(cells), earlier):
            role = person.role
            if role:
                role = _available_role(role, earlier)
            people.append(replace(person, role=role))
    return people


def people_in(cells: PersonCells) -> list[Person]:
    """Return the people whom one row names: first those with a role, then the other contact persons."""
    columns: dict[str, list[list[Mailbox]]] = {field: [] for field in PERSON_FIELDS}
    for field, text in cells:
        columns[field].append(mailboxes(text))
    contacts = _contact_persons(columns)

    phones = [text for field, text in cells if field == PHONE and text]
    if len(phones) == len(contacts):
        contacts = [replace(contact, phone=phone) for contact, phone in zip(contacts, phones, strict=True)]
        phones = []

    holders = _role_holders(columns, contacts)
    people = list(holders)
    for contact in contacts:
        if not any(_have_same_name(contact, holder) for holder in holders):
            people.append(contact)

    # Numbers that cannot be matched one to one go to the first person, or to the member itself if nobody is named.
    if phones and people:
        people[0] = replace(people[0], phone=", ".join(phones))
    elif phones:
        people.append(Person("", phone=", ".join(phones)))
    # A faulty address has kept its place until now, so that the next one did not slip to its owner.
    return [person if is_email(person.email) else replace(person, email="") for person in people]


def with_delegate(people: Sequence[Person]) -> list[Person]:
    """Return a member's people as they are invited: so that it can vote, its first contact person is the delegate.

    That holds only where nobody else is.
    """
    invited = list(people)
    if any(person.role is Role.DELEGATE for person in people):
        return invited
    for position, person in enumerate(people):
        if person.name and person.role is None:
            invited[position] = replace(person, role=Role.DELEGATE)
            break
    return invited


def cells_of_holders(people: Sequence[Person]) -> dict[str, str]:
    """Write a member's people as the cells of its row in a member list. This is the inverse of ``people_in``."""
    delegates = [person for person in people if person.role is Role.DELEGATE]
    deputies = [person for person in people if person.role is Role.ALTERNATE]
    # Whoever follows the first in the column is read as a deputy. So a successor is left out, and so are the deputies
    # of a member without a delegate, of whom one would get its vote.
    voters = [delegates[0], *deputies] if delegates else []
    payers = [person for person in people if person.role is Role.DUES_CONTACT]
    cells = {}
    for field, holders in (("delegate", voters), ("dues_contact", payers)):
        first, *further = holders or [Person("")]
        # Further people carry their own address, so that none slips to somebody who has none.
        named = [f"{person.name} <{person.email}>" if person.email else person.name for person in further]
        cells[field] = "; ".join([first.name, *named])
        cells[ADDRESSES[field]] = first.email
    return cells


def _contact_persons(columns: Mapping[str, Sequence[Sequence[Mailbox]]]) -> list[Person]:
    """Return the people in the columns of contact persons, and those named beside an address of the member."""
    contacts = _pair_with_addresses(columns[CONTACT], columns[EMAIL])
    contact_names = [name for name, _address in contacts]
    beside_any_address = []
    beside_own_address = []
    for name, address in chain(*columns[EMAIL]):
        # "Ana Reis <ana@a.example>" is a contact person too, and "Front Office <info@a.example>" is none.
        is_person = " " in name and _OFFICES.isdisjoint(plain_words(name))
        if not is_person or any(same_name(name, contact_name) for contact_name in contact_names):
            continue
        beside_any_address.append((name, address))
        local_part, _at, _domain = address.partition("@")
        if local_part.lower() not in _OFFICES:
            beside_own_address.append((name, address))
    # A name beside a shared mailbox such as info@ is taken only where the row names nobody else.
    if beside_own_address or any(contact_names):
        contacts += beside_own_address
    else:
        contacts += beside_any_address
    return [Person(name, address) for name, address in contacts if _is_name(name)]


def _role_holders(columns: Mapping[str, Sequence[Sequence[Mailbox]]], contacts: Sequence[Person]) -> list[Person]:
    """Return the delegates, deputies and dues contacts of a row, with the best address that it has for each."""
    member_addresses = [address for _name, address in chain(*columns[EMAIL]) if address]
    # Where the row has contact persons, its address is theirs and cannot be lent to somebody else.
    fallback_address = ""
    if member_addresses and not contacts:
        fallback_address = member_addresses[0]
    holders: list[Person] = []
    for field, role in HOLDERS.items():
        for name, address in _pair_with_addresses(columns[field], columns[ADDRESSES[field]]):
            person = _find_contact(name, address, contacts)
            if person is None:
                person = Person(name or _name_from_address(address), address)
            if fold(name) in NO or not _is_name(person.name):
                continue
            email = address or person.email or fallback_address
            holders.append(replace(person, email=email, role=_available_role(role, holders)))
    return holders


def _pair_with_addresses(
    name_columns: Sequence[Sequence[Mailbox]], address_columns: Sequence[Sequence[Mailbox]]
) -> list[Mailbox]:
    """Give each name its address: column by column if there are as many of both, otherwise in the order of all."""
    if len(name_columns) != len(address_columns):
        name_columns = [list(chain(*name_columns))]
        address_columns = [list(chain(*address_columns))]
    pairs: list[Mailbox] = []
    for names, address_column in zip(name_columns, address_columns, strict=True):
        addresses = [address for _name, address in address_column if address]
        if not names:
            pairs += [("", address) for address in addresses]
        for position, (name, own_address) in enumerate(names):
            if own_address or position >= len(addresses):
                pairs.append((name, own_address))
            else:
                pairs.append((name, addresses[position]))
    return pairs


def _find_contact(name: str, address: str, contacts: Sequence[Person]) -> Person | None:
    """Return the row's contact person whom a cell of a role refers to: by "yes", by name, or else by address."""
    if fold(name) in YES:
        return contacts[0] if contacts else None
    for contact in contacts:
        if name and same_name(contact.name, name):
            return contact
        if not name and contact.email == address:
            return contact
    return None


def _available_role(role: Role, earlier: Sequence[Person]) -> Role:
    """Return ``role``, but make a second delegate a deputy: a member has only one delegate."""
    if role is Role.DELEGATE and any(person.role is Role.DELEGATE for person in earlier):
        return Role.ALTERNATE
    return role


def _name_from_address(address: str) -> str:
    """Guess a name until its owner corrects it: ana.reis@a.example is Ana Reis."""
    local_part, _at, _domain = address.partition("@")
    return " ".join(re.split(r"[._-]+", local_part)).title()


def _have_same_name(person: Person, other: Person) -> bool:
    return plain_words(person.name) == plain_words(other.name)


def _is_name(text: str) -> bool:
    return any(letter.isalpha() for letter in text) and fold(text) not in YES | NO


def new_people(people: Iterable[Person], known: Sequence[Person]) -> tuple[Person, ...]:
    """Return those ``people`` who tell something that is not ``known`` yet: a name, a role or a missing address."""
    new = []
    for person in people:
        if not any(_is_covered_by(person, other) for other in known):
            new.append(person)
    return tuple(new)


def known_at_other_address(person: Person, known: Sequence[Person]) -> str:
    """Return the address that the register has for this person if it is not the one in the list; otherwise ""."""
    addresses = [other.email.lower() for other in known if other.email and _have_same_name(person, other)]
    if not person.email or not addresses or person.email.lower() in addresses:
        return ""
    return addresses[-1]


def _is_covered_by(person: Person, known: Person) -> bool:
    if not _have_same_name(person, known):
        return False
    brings_role = person.role not in {None, known.role}
    brings_address = bool(person.email) and not known.email
    return not (brings_role or brings_address)
