"""Making a draft of a standard that was read from a file."""

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here
from govern.standards.actions.editions import draft_from_file
from govern.standards.actions.standards import code_of, found_standard
from govern.standards.models import Edition, Standard
from govern.standards.queries.editions import in_force, is_unused
from govern.standards.rules.reading import Reading


def import_edition(actor: Actor, reading: Reading) -> Edition:
    """Draft the next edition of the standard with this code or title, which is founded if there is none."""
    reading.check()
    if not reading.title:
        raise InputError(_("The standard has no title. Write it on the first line, for example: # Care Standard"))
    if reading.code:
        is_same = Standard.code == reading.code
    else:
        is_same = Standard.title == reading.title
    standard = db.session.scalar(db.select(Standard).where(is_same).order_by(Standard.id).limit(1))
    if standard is None:
        standard = found_standard(actor, code=reading.code or code_of(reading.title), title=reading.title)
    if not is_unused(standard):
        for adopted in in_force(today_here()):
            # Clauses that stay keep the codes, sources and proofs of the edition in force.
            if adopted.standard is standard:
                reading = reading.following(adopted.text)
    return draft_from_file(actor, standard, reading)
