"""Founding, changing and deleting a standard."""

from collections.abc import Sequence

from sqlalchemy import exists, or_

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.kernel.texts import plain_words
from govern.people.bodies.models import Body
from govern.services.audit.actions import record
from govern.services.cluster.models import Department
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion
from govern.standards.actions.files import erase_other_files
from govern.standards.models import Edition, Gap, Standard, StandardReviewer, Waiting
from govern.standards.queries.editions import has_namesake, is_unused, list_reviewer_ids
from govern.standards.rules.codes import check_code, parts_of


def found_standard(
    actor: Actor, *, code: str, title: str, body: Body | None = None, reviewers: Sequence[Department] = ()
) -> Standard:
    """Create a standard without a text. ``body`` drafts it, and ``reviewers`` review every edition that is adopted."""
    check_code(code)
    if db.session.scalar(db.select(Standard.id).where(Standard.code == code)) is not None:
        raise InputError(_("The code %(code)s is already in use. Choose another one.", code=code))
    standard = Standard(code=code, title=" ".join(title.split()), body_id=body.id if body else None)
    db.session.add(standard)
    db.session.flush()
    db.session.add_all(
        StandardReviewer(standard_id=standard.id, department_id=department.id) for department in reviewers
    )
    db.session.flush()
    after = {
        "code": code,
        "title": standard.title,
        "body": standard.body_id,
        "reviewers": [department.id for department in reviewers],
    }
    record(actor, "standard.founded", "standard", standard.id, after=after)
    return standard


def change_standard(
    actor: Actor, standard: Standard, *, title: str, body: Body | None, reviewers: Sequence[Department]
) -> None:
    """Change the title, committee and reviewers."""
    before = {"title": standard.title, "body": standard.body_id, "reviewers": list(list_reviewer_ids(standard))}
    standard.title = " ".join(title.split())
    standard.body_id = body.id if body else None
    db.session.execute(db.delete(StandardReviewer).where(StandardReviewer.standard_id == standard.id))
    db.session.add_all(
        StandardReviewer(standard_id=standard.id, department_id=department.id) for department in reviewers
    )
    db.session.flush()
    after = {
        "title": standard.title,
        "body": standard.body_id,
        "reviewers": [department.id for department in reviewers],
    }
    record(actor, "standard.changed", "standard", standard.id, before=before, after=after)


def name_standard(actor: Actor, standard: Standard, title: str) -> None:
    """Give a standard the name that its preview asked for. Refuse none, and that of another standard."""
    title = " ".join(title.split())
    if not title:
        raise InputError(_("Enter a name."))
    if has_namesake(standard, title):
        raise InputError(_("Another standard has this name. Choose a different one."))
    if title != standard.title:
        record(
            actor, "standard.changed", "standard", standard.id, before={"title": standard.title}, after={"title": title}
        )
        standard.title = title
        db.session.flush()


def remove_standard(actor: Actor, standard: Standard) -> None:
    """Delete a standard with its drafts; RuleBrokenError once an edition was moved or adopted."""
    if not is_unused(standard):
        raise RuleBrokenError(_("You cannot delete this standard because one of its editions was put to the vote."))
    record(actor, "standard.removed", "standard", standard.id, before={"code": standard.code, "title": standard.title})
    db.session.execute(db.delete(StandardReviewer).where(StandardReviewer.standard_id == standard.id))
    for edition in db.session.scalars(db.select(Edition).where(Edition.standard_id == standard.id)).all():
        record(actor, "edition.deleted", "edition", edition.id, after={"label": edition.label})
        erase_other_files(actor, edition)
        db.session.delete(edition)
    db.session.flush()
    # Its adoption may have been undone since these were counted.
    for counted in (Gap, Waiting):
        db.session.execute(db.delete(counted).where(counted.standard_id == standard.id))
    db.session.delete(standard)
    db.session.flush()


LONGEST_CODE = 12


def code_of(title: str) -> str:
    """Return a code that no standard has: the initials of the title, or its only word, numbered if that is taken."""
    words = [word.upper() for word in plain_words(title) if word.isascii()]
    if len(words) > 1:
        letters = "".join(word[0] for word in words)
    else:
        letters = "".join(words)
    wanted, _label = parts_of(letters[:LONGEST_CODE])
    taken = set(db.session.scalars(db.select(Standard.code)))
    code = wanted
    number = 1
    while code in taken:
        number += 1
        code = f"{wanted[:9]}{number}"
    return code


def deletion_of_edition(edition: Edition) -> Deletion:
    is_moved = exists().where(
        Edition.id == edition.id, or_(Edition.motion_id.is_not(None), Edition.adopted_on.is_not(None))
    )
    return Deletion(
        edition,
        f"{edition.standard.title} {edition.label}",
        parts=["standard_undo"],
        uses=[(pgettext("questions", "Votes"), is_moved)],
    )


def delete_edition(actor: Actor, edition: Edition) -> None:
    """Delete a draft that was never moved. The editions in force stay as they are."""
    delete_unused(deletion_of_edition(edition))
    erase_other_files(actor, edition)
    record(actor, "edition.deleted", "edition", edition.id, after={"label": edition.label})
