"""The author's file as the thing that is voted on. The text of the motion begins by naming it. Pure.

    Document voted on: Code of conduct.pdf
    SHA-256: 5f0c1e77…
    It prevails over the checklist of clauses below.

    Amendment that prevails over the document, at: section 4.2
    Made to the file with SHA-256: 5f0c1e77…
    > 72 hours instead of 48.

That marks one of the motion's attachments as the main one. So another file, or an amendment, is another version of the
text: it is announced, compared, fingerprinted and frozen as every other word is.
"""

import re
from dataclasses import dataclass, replace
from functools import partial
from typing import NamedTuple

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

LONGEST_DOCUMENT = 500_000
"""Characters of a text that can be voted on: statutes of well over 100 pages."""
CHECKLIST = _("The clauses are only a checklist. If they differ from the document, the document takes precedence.")
TO_EARLIER_FILE = _(
    "This amendment was written for an earlier version of the document, so the numbering and wording may differ."
)
_NAMED = "Document voted on:"
_CHECKLIST = "It prevails over the checklist of clauses below."
_AMENDED = "Amendment that prevails over the document, at:"
_MADE_TO = "Made to the file with SHA-256:"
_FILE = re.compile(
    rf"^{_NAMED} (?P<name>.+)\nSHA-256: (?P<sha256>[0-9a-f]{{64}})(?P<checklist>\n{re.escape(_CHECKLIST)})?$",
    re.MULTILINE,
)
_AMENDMENT = re.compile(
    rf"^{_AMENDED} (?P<where>.+)(?:\n{_MADE_TO} (?P<sha256>[0-9a-f]{{64}}))?(?P<what>(?:\n>.*)+)", re.MULTILINE
)
_PUNCTUATION = re.compile(r"[!-/:-@\[-`{-~]")


class DocumentAmendment(NamedTuple):
    """A change to the document in free words: ``where`` in one line, and ``what``.

    ``sha256``: of the file that its mover had before them; "" if that was a typed text.
    """

    where: str
    what: str
    sha256: str = ""

    @property
    def stored(self) -> str:
        where = " ".join(self.where.split())
        lines = [f"{_AMENDED} {where}"]
        if self.sha256:
            lines.append(f"{_MADE_TO} {self.sha256}")
        lines += [f"> {line}".rstrip() for line in self.what.strip().splitlines()]
        return "\n".join(lines)


@dataclass(frozen=True, slots=True)
class MainDocument:
    """``has_checklist``: the rest of the text repeats its duties as clauses, which must never overrule it."""

    name: str
    sha256: str
    has_checklist: bool = False
    amendments: tuple[DocumentAmendment, ...] = ()

    @property
    def stored(self) -> str:
        lines = [f"{_NAMED} {self.name}", f"SHA-256: {self.sha256}"]
        if self.has_checklist:
            lines.append(_CHECKLIST)
        return "\n\n".join(["\n".join(lines), *(amendment.stored for amendment in self.amendments)])

    @property
    def listed(self) -> list[tuple[str, str, str]]:
        """Where and what of each amendment, and a caution if it was made to another file."""
        return [(each.where, each.what, self.caution_for(each)) for each in self.amendments]

    def caution_for(self, amendment: DocumentAmendment) -> str:
        return "" if amendment.sha256 == self.sha256 else TO_EARLIER_FILE

    def amended(self, *amendments: DocumentAmendment) -> MainDocument:
        return replace(self, amendments=(*self.amendments, *amendments))

    def in_place_of(self, earlier: MainDocument | None) -> MainDocument:
        """Return it with the amendments to an ``earlier`` one. The same file under another name changes nothing."""
        if earlier is None:
            return self
        if earlier.sha256 == self.sha256:
            return earlier
        return replace(earlier, name=self.name, sha256=self.sha256)

    def says_the_same(self, other: MainDocument) -> bool:
        return (self.sha256, self.amendments) == (other.sha256, other.amendments)


def _split(text: str) -> tuple[MainDocument | None, str]:
    named = _FILE.match(text)
    if named is None:
        return None, text
    amendments = []
    end = named.end()
    while text.startswith("\n\n", end) and (amended := _AMENDMENT.match(text, end + 2)):
        amendments.append(_as_amendment(amended))
        end = amended.end()
    document = MainDocument(named["name"], named["sha256"], bool(named["checklist"]), tuple(amendments))
    return document, text[end:].lstrip("\n")


def _as_amendment(found: re.Match[str]) -> DocumentAmendment:
    return DocumentAmendment(found["where"], re.sub(r"(?m)^> ?", "", found["what"].strip()), found["sha256"] or "")


def document_of(text: str) -> MainDocument | None:
    """Return the document that a text adopts, or None for a typed one."""
    return _split(text)[0]


def without_document(text: str) -> str:
    return _split(text)[1]


def with_document(text: str, document: MainDocument | None) -> str:
    """Return the text with this document in the place of any that it has."""
    words = without_document(text)
    if document is None:
        return words
    return f"{document.stored}\n\n{words}".strip()


def read_amendment(passage: str) -> DocumentAmendment | None:
    found = _AMENDMENT.fullmatch(passage)
    return _as_amendment(found) if found else None


def without_amendment(text: str, passage: str) -> str | None:
    """Return the text without the last amendment that this passage holds, or None if it has no such one."""
    document = document_of(text)
    amendment = read_amendment(passage)
    if document is None or amendment not in document.amendments:
        return None
    at = max(at for at, listed in enumerate(document.amendments) if listed == amendment)
    others = document.amendments[:at] + document.amendments[at + 1 :]
    return with_document(text, replace(document, amendments=others))


def is_of_document(passage: str) -> bool:
    """Return whether a passage names the document or amends it."""
    return bool(_FILE.fullmatch(passage) or _AMENDMENT.fullmatch(passage))


def check_typed(words: str) -> None:
    """Refuse typed words that would pass for a document, or for an adopted amendment."""
    words = "\n".join(line.strip() for line in words.splitlines())
    if found := _FILE.search(words) or _AMENDMENT.search(words):
        first_line, *_others = found[0].splitlines()
        raise InputError(
            _("The words “%(words)s” are reserved for Govern. Delete this paragraph or reword it.", words=first_line)
        )


def in_words(text: str) -> str:
    """Return a text with these passages as Markdown in the reader's language, and all others untouched."""
    return _AMENDMENT.sub(partial(_amendment_in_words, document_of(text)), _FILE.sub(_file_in_words, text))


def _file_in_words(found: re.Match[str]) -> str:
    sentences = [str(_("The document %(name)s is part of this text.", name=_as_text(found["name"])))]
    if found["checklist"]:
        sentences.append(str(CHECKLIST))
    return " ".join(sentences)


def _amendment_in_words(document: MainDocument | None, found: re.Match[str]) -> str:
    amendment = _as_amendment(found)
    heading = _("Amendment that overrides the document (%(where)s):", where=_as_text(amendment.where))
    lines = [_as_text(line.strip()) for line in amendment.what.splitlines() if line.strip()]
    if document and (caution := document.caution_for(amendment)):
        lines.append(str(caution))
    return "\n".join([str(heading), *lines])


def _as_text(words: str) -> str:
    return _PUNCTUATION.sub(r"\\\g<0>", words)
