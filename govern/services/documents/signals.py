"""What packages above this one hear of it, and answer for it."""

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from sqlalchemy import Select

from govern.hooks import KeyedSlot
from govern.services.documents.rules.wording import Copy, Wording


class DocumentKind(NamedTuple):
    """``draft(keys)``: the wordings of these subjects from the record, by key (see ``handlers.draft_wording``).

    It also runs outside a request, and must not depend on who is signed in.
    ``issued``: selects the key of every subject that has such a document.
    ``to_seal(key)``: the whole copy of today, for a kind that gets the cluster's seal.
    ``awaiting_signers()``: the keys of those for which the seal still waits, because a sealed file cannot change.
    """

    draft: Callable[[Sequence[int]], Mapping[int, Wording]]
    issued: Select[int]
    to_seal: Callable[[int], Copy] | None = None
    awaiting_signers: Callable[[], Sequence[int]] = tuple


kinds: KeyedSlot[str, DocumentKind] = KeyedSlot()
"""The kinds of issued documents, by the name under which they are stored."""
