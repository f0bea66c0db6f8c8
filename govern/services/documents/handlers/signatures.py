"""Seal documents in the worker, and take the files that people have signed themselves."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial
from itertools import combinations
from typing import Any

from govern import database
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import GovernError, InputError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import in_cluster_language
from govern.services.documents import signals
from govern.services.documents.actions import signatures as actions
from govern.services.documents.handlers.rendering import render_copy
from govern.services.documents.queries.signatures import (
    find_current_file,
    find_next_to_seal,
    find_seal,
    is_copy_sealed,
    list_versions,
)
from govern.services.documents.rules.signatures import Seal, check_installed
from govern.services.documents.rules.wording import Copy
from govern.services.files.queries import content_of, get_file
lazy from govern.services.documents.rules.sealing import add_seal, open_seal
lazy from govern.services.documents.rules.validation import read_new_signatures


def seal_next(_arguments: dict[str, Any]) -> Callable[[], None]:
    """Seal one document, as a slow job: nobody waits for the write lock while the time stamp is fetched."""
    seal = find_seal()
    document = find_next_to_seal()
    if seal is None or document is None:
        return lambda: None
    to_seal = signals.kinds.get(document.kind).to_seal
    if to_seal is None:
        raise AssertionError("only documents of sealed kinds wait for the seal")
    try:
        copy = to_seal(document.subject_id)
        signed = _seal(copy, seal)
    except GovernError as error:
        return partial(actions.note_seal_failure, document.id, in_cluster_language(error))
    return partial(actions.keep_seal, copy, signed)


def seal_selection(copy: Copy) -> None:
    """Seal some parts of a document, if the cluster has a seal. The worker cannot know which will be asked for.

    For a view with ``reads_first``: writing starts once the time stamp is there.
    """
    seal = find_seal()
    if seal is None or is_copy_sealed(copy):
        return
    signed = _seal(copy, seal)
    database.start_writing()
    actions.keep_sealed_selection(copy, signed)


def _seal(copy: Copy, seal: Seal) -> actions.Signed:
    """Return the PDF of a copy with the cluster's seal on it."""
    check_installed()
    current = find_current_file(copy)
    if current is None:
        original = render_copy(copy)
        follows = None
    else:
        # Somebody has signed first, so the seal goes onto that file.
        original = content_of(get_file(current.file_id))
        follows = current.id
    content, signature = add_seal(original, seal, clock.now())
    return actions.Signed(content, [signature], follows)


def try_seal(pkcs12: bytes, password: str, stamp_address: str) -> Seal:
    """Return the seal if it works, with its time-stamp service. Hold no write lock meanwhile."""
    check_installed()
    return open_seal(pkcs12, password, stamp_address, clock.now())


def accept_upload(actor: Actor, copy: Copy, content: bytes) -> None:
    """Keep ``content`` if it is the PDF of this copy with nothing added but signatures; else InputError says why.

    For a view with ``reads_first``: writing starts once the file is checked.
    """
    check_installed()
    current = find_current_file(copy)
    candidates: Iterable[bytes]
    if current is None:
        candidates = _unsigned_files(copy)
        follows = None
    else:
        # Once a file is signed, only that one may be signed further, or its signatures would be lost.
        candidates = [content_of(get_file(current.file_id))]
        follows = current.id
    # Signing appends to a PDF, so the upload must begin with the very bytes that we handed out.
    original = next((candidate for candidate in candidates if content.startswith(candidate)), None)
    if original is None:
        raise InputError(_why_not_this_file(copy, content))
    signatures = read_new_signatures(original, content, clock.now())
    database.start_writing()
    actions.keep_upload(actor, copy, actions.Signed(content, signatures, follows))


def _unsigned_files(copy: Copy) -> Iterator[bytes]:
    """Yield the PDF of today, then those from before the additions that correct nothing: the two signatures.

    The same wording always gives the same bytes, so no PDF is stored until it has a signature.
    """
    notes = [addition for addition in copy.additions if not addition.corrects]
    for number in range(len(notes) + 1):
        for later in combinations(notes, number):
            earlier = [addition for addition in copy.additions if addition not in later]
            yield render_copy(replace(copy, additions=earlier))


def _why_not_this_file(copy: Copy, content: bytes) -> str:
    if list_versions(copy) and any(content.startswith(file) for file in _unsigned_files(copy)):
        return actions.SIGNED_SINCE
    return _(
        "This is not the current PDF with a signature added. Either it is a different document or"
        " an older copy, or your software rewrote the whole file. Download the PDF again and sign"
        " it without editing, optimising or printing it."
    )
