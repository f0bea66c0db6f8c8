"""Edit a person, invited or not, together with the copy of their address that a member may have."""

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.emails import is_email
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.corrections import correct_address, edit_person
from govern.people.accounts.models import User
from govern.people.members.actions.register import change_member
from govern.people.members.models import Contact
from govern.people.members.queries.shared_addresses import list_members_sharing
from govern.services.audit.actions import record


def change_details(actor: Actor, person: User | Contact, *, name: str, phone: str) -> None:
    if isinstance(person, User):
        edit_person(actor, person, name=name, phone=phone)
    else:
        _change_contact(actor, person, name=name, phone=phone)


def change_address(actor: Actor, person: User | Contact, email: str, *, with_members: bool = False) -> None:
    """Give the person another address and, ``with_members``, also those of their members that had the same one."""
    if email.lower() == person.email.lower():
        return
    if not is_email(email):
        raise InputError(_("%(name)s: enter an email address such as name@example.org.", name=person.name))
    if with_members:
        # First, so that invoices which are sent again go to the new address.
        for member in list_members_sharing(person):
            change_member(actor, member, email=email)
    if isinstance(person, User):
        correct_address(actor, person, email)
    else:
        _change_contact(actor, person, email=email)


def _change_contact(actor: Actor, contact: Contact, **values: str) -> None:
    changed = [name for name, value in values.items() if getattr(contact, name) != value]
    for name in changed:
        setattr(contact, name, values[name])
    db.session.flush()
    if changed:
        # A contact is deleted without trace, so the log says only what was changed.
        record(actor, "contact.changed", "member", contact.member_id, after={"fields": changed})
