"""The documents and attachments to ask for. Whether somebody gets a download is for its view to say."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import case, exists, func, select
from sqlalchemy.orm import aliased

from govern.conduct.models import Case, CaseEntry, CaseFile
from govern.database import fetch
from govern.extensions import db
from govern.full_export.queries import meetings
from govern.full_export.rules.access import Scope
from govern.full_export.rules.contents import Download, KeptFile, safe_name
from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.reviews.models import Review
from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import find_place
from govern.services.attachments.rules.places import Place
from govern.services.documents.models import IssuedDocument, SignedFile
from govern.services.files.models import StoredFile
from govern.services.files.rules.uploads import SUFFIXES
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.access import is_record_keeper
from govern.voting.votes.rules.decisions import NOT_COUNTED


def list_decisions() -> Iterator[Download]:
    """Yield each decision with its certificate, its count and the certificates of its reviews."""
    statement = select(Decision.id, Decision.number, Decision.title, Decision.year, Decision.vote_id, Vote.recorded)
    statement = statement.join(Vote, Vote.id == Decision.vote_id).where(Decision.numbered)
    for row in db.session.execute(statement.order_by(Decision.decided_at, Decision.id)):
        folder = f"decisions/{row.year}"
        title = f"{row.number} {row.title}"
        if row.recorded:
            title = f"{title} ({NOT_COUNTED})"
        yield Download(folder, title, "overview.dossier_pdf", {"decision_id": row.number})
        yield Download(folder, title, "overview.certificate_pdf", {"decision_id": row.number}, is_optional=True)
        if not row.recorded:
            yield Download(folder, title, "votes.count_file", {"vote_id": row.vote_id}, f"count-{row.number}")
        # All lines of a department lead to its one certificate, except those that have an older one of their own.
        own = case((Review.has_own_certificate, Review.id))
        reviews = select(func.min(Review.id)).where(Review.decision_id == row.id).group_by(Review.department_id, own)
        for review_id in sorted(db.session.scalars(reviews)):
            yield Download(folder, title, "reviews.certificate_pdf", {"review_id": review_id}, is_optional=True)


def list_standards() -> Iterator[Download]:
    """Yield every edition. The view finds only those that were adopted."""
    if "standard" not in db.metadata.tables:
        return
    standard = db.metadata.tables["standard"]
    edition = db.metadata.tables["standard_edition"]
    statement = select(edition.c.id, edition.c.label, standard.c.title).join_from(edition, standard)
    for row in db.session.execute(statement.order_by(standard.c.code, edition.c.id)):
        yield Download(
            "standards", f"{row.title} {row.label}", "standards.edition_pdf", {"adopted_id": row.id}, is_optional=True
        )


def list_attachments(scope: Scope) -> Iterator[Download]:
    """Yield every version of each paper outside meetings, by what it hangs on. A year has the proofs of its costs."""
    later = aliased(Attachment)
    is_replaced = exists().where(later.earlier_id == Attachment.id).label("is_replaced")
    statement = select(Attachment.id, Attachment.on_kind, Attachment.on_id, Attachment.title, is_replaced)
    statement = statement.where(Attachment.file_id.is_not(None), Attachment.on_kind.not_in(meetings.PLACES))
    for row in db.session.execute(statement.order_by(Attachment.on_kind, Attachment.on_id, Attachment.id)):
        place = _find_place(row.on_kind, row.on_id)
        if scope.year is not None and _booked_in(place) != scope.year:
            continue
        folder = f"attachments/{safe_name(row.on_kind)}/{row.on_id}"
        title = _title_of(row.title, place)
        if row.is_replaced:
            folder = f"{folder}/earlier-{row.id}"
            title = _("%(title)s (earlier version)", title=title)
        yield Download(folder, title, "attachments.show", {"paper_id": row.id})


def _find_place(kind: str, key: int) -> Place | None:
    try:
        return find_place(kind, key)
    except NotFoundError:  # its feature is left out, or the thing was undone
        return None


def _booked_in(place: Place | None) -> int | None:
    """Return the year of the entry that the papers of this place prove, if they prove one."""
    if place is None or place.holder.booked_on is None:
        return None
    return place.holder.booked_on(place.thing).year


def _title_of(title: str, place: Place | None) -> str:
    """Name a paper with what it hangs on, and whose that is: every member has a "Self-check"."""
    if place is None:
        return title
    if place.name != title:
        title = f"{place.name}: {title}"
    member_id = getattr(place.thing, "member_id", None)
    if member_id is not None:
        title = f"{title} ({fetch(Member, member_id).name})"
    return title


def list_signed_files(actor: Actor) -> Iterator[KeptFile]:
    """Yield the files that people signed, except those that are filed with a meeting."""
    if not is_record_keeper(actor):
        return
    statement = select(StoredFile.id, StoredFile.name).join(SignedFile, SignedFile.file_id == StoredFile.id)
    statement = statement.join(IssuedDocument, IssuedDocument.id == SignedFile.document_id)
    statement = statement.where(IssuedDocument.kind.not_in(meetings.DOCUMENTS))
    statement = statement.where(~SignedFile.is_seal, SignedFile.withdrawn_at.is_(None))
    for row in db.session.execute(statement.order_by(SignedFile.id)):
        yield KeptFile(
            f"attachments/signed/{row.id}", _("Signed"), row.name, partial(meetings.read_stored_file, row.id)
        )


def list_case_files() -> Iterator[KeptFile]:
    statement = (
        select(CaseFile.id, CaseFile.media_type, Case.number)
        .join(CaseEntry, CaseEntry.id == CaseFile.entry_id)
        .join(Case, Case.id == CaseEntry.case_id)
        .order_by(Case.id, CaseFile.id)
    )
    for row in db.session.execute(statement):
        name = f"{row.number}-{row.id}{SUFFIXES[row.media_type]}"
        yield KeptFile("cases", row.number, name, partial(_read_case_file, row.id))


def _read_case_file(file_id: int) -> bytes:
    return fetch(CaseFile, file_id).content
