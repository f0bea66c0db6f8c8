"""A standard from a file, as a draft."""

import re

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.standards.actions.editions import draft_edition, found_standard
from govern.standards.models import Edition, Standard
from govern.standards.rules import Reading

LONGEST_CODE = 12


def import_edition(actor: Actor, read: Reading) -> Edition:
    """The next edition of the standard with this code or title, which is founded where there is none."""
    if read.refused:
        raise InputError([_("Line %(line)s: %(why)s", line=each["line"], why=each["why"]) for each in read.refused])
    if not read.title:
        raise InputError(_("The standard has no title. Write it in the first line, for example: # Care Standard"))
    same = Standard.code == read.code if read.code else Standard.title == read.title
    there = db.session.scalar(db.select(Standard).where(same).order_by(Standard.id).limit(1))
    standard = there or found_standard(actor, code=read.code or _code_of(read.title), title=read.title)
    return draft_edition(actor, standard, label=read.edition, text=read.text)


def _code_of(title: str) -> str:
    """The initials of the title, or its only word."""
    words = re.findall(r"[A-Z0-9]+", title.upper())
    return "".join(word[0] for word in words)[:LONGEST_CODE] if len(words) > 1 else "".join(words)[:LONGEST_CODE]
