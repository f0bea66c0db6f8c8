"""A standard that is its author's document. Pure.

Members answer it once, as a *whole*: its text has one ordinary clause. Or they answer a *checklist* of clauses that
were read from the file. Either way the document is what binds, and adopted amendments prevail over it.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from govern.kernel.messages import gettext as _
from govern.standards.rules.audiences import EVERY_MEMBER, UNSAID, Audience
from govern.standards.rules.blocks import Block, clause_block, read_blocks
from govern.standards.rules.changes import Change, list_changes
from govern.standards.rules.choices import settle
from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.corrections import with_blocks
from govern.standards.rules.levels import Level
from govern.standards.rules.marks import asks_the_same
from govern.standards.rules.pairing import clauses_by_code
from govern.standards.rules.proposals import list_audiences
from govern.standards.rules.revision_notes import Mark, Origin, read_notes
from govern.voting.votes.rules.main_document import MainDocument, document_of

WHOLE_CODE = "1"
WHOLE_WORDS = _("Members must comply with the whole of this standard.")


def is_whole(text: str) -> bool:
    document = document_of(text)
    return document is not None and not document.has_checklist


def is_checklist(text: str) -> bool:
    document = document_of(text)
    return document is not None and document.has_checklist


def wants_checklist(text: str) -> bool:
    """Return whether members answer this text clause by clause, so that a file in its place starts that way too."""
    if document_of(text):
        return is_checklist(text)
    return any(block.point for block in read_blocks(text))


def whole_blocks(words: str, *earlier_texts: str) -> Sequence[Block]:
    """Return the one clause with these words. It binds whom it did in the first of the texts that has it."""
    for text in earlier_texts:
        if is_whole(text) and read_clauses(text):
            return read_blocks(text)
    return [clause_block(Clause(WHOLE_CODE, Level.AS_WORDED, "").worded(words))]


def with_audience_of_whole(checklist: str, replaced: str, categories: Mapping[str, str], taken: set[str]) -> str:
    """Let each new paragraph that names no category apply to those to whom the whole did, if that was not everybody."""
    whole = read_clauses(replaced) if is_whole(replaced) else ()
    if not whole or not whole[0].binds:
        return checklist
    blocks = read_blocks(checklist)
    proposed = list_audiences(blocks, categories, is_checklist=True)
    general = [at for at, audience in proposed.items() if blocks[at].pending and audience in {EVERY_MEMBER, UNSAID}]
    audiences = dict.fromkeys(general, Audience(frozenset(whole[0].binds)))
    return with_blocks(checklist, settle(blocks, audiences, levels={}, taken=taken))


def trace_whole(earlier_text: str, document: MainDocument | None, blocks: Sequence[Block]) -> dict[str, Origin]:
    """Return where the clauses come from if either edition is answered as a whole.

    An answer to the whole stays only while the file and its amendments do. It is never an answer to a single clause.
    """
    earlier = document_of(earlier_text)
    if earlier is None or document is None or earlier.has_checklist or document.has_checklist:
        return dict.fromkeys(clauses_by_code(blocks), Origin())
    old_clauses = clauses_by_code(read_blocks(earlier_text))
    origins = {}
    for code, clause in clauses_by_code(blocks).items():
        old = old_clauses.get(code)
        if old is None:
            origins[code] = Origin()
        elif document.says_the_same(earlier) and asks_the_same(old, clause):
            origins[code] = Origin(code, Mark.SAME)
        else:
            origins[code] = Origin(code, Mark.AGAIN)
    return origins


def list_answered_changes(old_text: str, new_text: str, old_label: str = "") -> Sequence[Change]:
    """Compare what members answer. The document is compared apart, and duties that move into it are not deleted."""
    if is_whole(old_text) != is_whole(new_text):
        return ()
    changes = list_changes(old_text, new_text, old_label)
    if is_whole(new_text):
        return [change for change in changes if change.is_reworded]
    return changes


def describe_answering(earlier_text: str, seen_text: str, text: str) -> list[str]:
    """Tell voters how members will answer, if the edition before or the last draft had it otherwise."""
    sentences: list[str] = []
    if any(is_whole(before) != is_whole(text) for before in (earlier_text, seen_text) if before):
        if is_whole(text):
            sentences.append(_("Members will now give one answer for the whole standard."))
        else:
            sentences.append(_("Members will now respond to each clause separately."))
    if earlier_text and (is_whole(earlier_text) or is_whole(text)):
        if not any(origin.keeps_answers for origin in read_notes(text).origins.values()):
            sentences.append(
                _("Members must respond again. Their earlier evidence and agreements will no longer count.")
            )
    return sentences


def word_changes(changes: Iterable[Change]) -> Iterator[tuple[str, str]]:
    """Yield where and what of each change to a paragraph, in words that hold without the text around them."""
    for change in changes:
        if not change.is_reworded:
            continue
        where = _("clause %(code)s", code=change.code) if change.code else _("an unnumbered paragraph")
        if change.old is None:
            yield where, _("“%(new)s” is added.", new=change.block.words)
        elif change.new is None:
            yield where, _("“%(old)s” is deleted.", old=change.old.words)
        elif change.old.words != change.new.words:
            yield where, _("“%(old)s” is replaced by “%(new)s”", old=change.old.words, new=change.new.words)
        if change.old and change.new and _details_of(change.old) != _details_of(change.new):
            yield (
                where,
                _(
                    "The details of “%(new)s” are as set out in the clauses that members respond to.",
                    new=change.new.words,
                ),
            )


def _details_of(block: Block) -> object:
    clause = block.clause
    if clause is None:
        return None
    return clause.level, clause.binds, clause.judged, clause.proof, clause.partner, clause.partner_categories
