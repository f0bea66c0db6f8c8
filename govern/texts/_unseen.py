"""What a PDF, Word or OpenDocument file holds beyond what its pages show. One check for all that is passed on."""

from collections.abc import Sequence
from textwrap import shorten

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable
from govern.texts._findings import Kind, Unseen
from govern.texts.asides import Why
from govern.texts.files import _read_whole
from govern.texts.limits import NO_LIMIT
from govern.texts.reading import Reading
lazy from govern.texts._pdf_unseen import find_in_pdf

_LONGEST_EXAMPLE = 100


def find_unseen(content: bytes, reading: Reading | None = None) -> list[Unseen]:
    """Check a PDF, Word or OpenDocument file, or the ``reading`` that was already made of it. This is slow."""
    if content.startswith(b"%PDF"):
        return find_in_pdf(content)
    try:
        reading = reading or _read_whole(content, NO_LIMIT, "", with_pictures=False)
    except InputError:
        return [Unseen(Kind.UNCHECKED)]
    # Many templates keep a header that is switched off. It says nothing in the text, and its author cannot find it.
    if not reading.layout.has_unseen or reading.only_margins_unseen:
        return []
    examples = [words for why, words in reading.asides if why in {Why.COMMENT, Why.DELETED, Why.INSERTED}]
    return [Unseen(Kind.MARKUP, max(examples, key=len, default=""))]


def describe_unseen(name: str, findings: Sequence[Unseen]) -> list[str]:
    """Return a sentence for each kind of finding in a file, with its first page and an example."""
    sentences = []
    for kind in dict.fromkeys(finding.kind for finding in findings):
        first = next(finding for finding in findings if finding.kind is kind)
        sentence = _name_kind(name, first)
        if example := _shorten(first.words):
            sentence = _("%(finding)s For example: “%(words)s”", finding=sentence, words=example)
        sentences.append(sentence)
    return sentences


def _name_kind(name: str, finding: Unseen) -> str:
    page = finding.page
    sentences = {
        Kind.COMMENT: _("%(name)s contains a comment on page %(page)s.", name=name, page=page),
        Kind.TEXT_BOX: _("%(name)s contains text that has been added on top of page %(page)s.", name=name, page=page),
        Kind.REDACTION: _(
            "%(name)s contains a redaction on page %(page)s that has not been applied.", name=name, page=page
        ),
        Kind.COVERED: _(
            "%(name)s contains hidden text on page %(page)s that can still be copied.", name=name, page=page
        ),
        Kind.DELETED: _("%(name)s contains deleted text that can still be recovered.", name=name),
        Kind.LAYER: _("%(name)s contains a hidden layer.", name=name),
        Kind.FILE: _("%(name)s contains an embedded file.", name=name),
        Kind.MARKUP: _("%(name)s contains comments, tracked changes or hidden text.", name=name),
        Kind.UNCHECKED: _("Govern could not check %(name)s for comments and hidden text.", name=name),
    }
    return sentences[finding.kind]


def _shorten(words: str) -> str:
    return shorten(printable(words[: 2 * _LONGEST_EXAMPLE]), _LONGEST_EXAMPLE, placeholder=" …")
