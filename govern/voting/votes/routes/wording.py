"""The one way in which pages, PDFs and mails show the words of a motion.

Standards and budgets store some passages in a notation of their own, which nobody reads or types. Each hands in a
``Notation``; all other passages are Markdown.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from flask import Flask
from markupsafe import Markup

from govern import texts
from govern.services.cluster.queries import get_cluster, list_payers
from govern.services.notifications.rules.shape import Part
from govern.texts.differences import Difference
from govern.voting.votes import signals
from govern.voting.votes.forms.document_amendment import DocumentAmendmentForm
from govern.voting.votes.forms.motions import PassageForm
from govern.voting.votes.forms.subject_line import build_subject_form
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.main_document import FileComparison
from govern.voting.votes.queries.wording import read_subject, readable
from govern.voting.votes.routes.main_document import draw_document, motion_document
from govern.voting.votes.rules.figures import is_line
from govern.voting.votes.rules.main_document import document_of, is_of_document, without_document
from govern.web.markdown import markdown

Mark = tuple[str, str]
"""The tone and the word of a tag."""


@dataclass(frozen=True, slots=True)
class Notation:
    """How a feature shows and edits its passages. But for ``readable``, each answers None for what is not its own.

    ``readable``: the text with its own passages as Markdown in the reader's language, and all others untouched.
    ``draw``: a whole text, given the key of its motion (if any) and the level of its highest heading.
    ``within``: one passage as Markdown, given the whole text around it, without what that says only once.
    ``changes``: what the text of a motion changes, alone.
    ``summed_up``: the whole text of a motion with what it comes to at its head, for a mail that may cut it short.
    ``form``: the form in which one passage is amended, filled from the request or else from the passage.
    ``editor``: the address at which the text of a motion is changed, in the place of the general form.
    ``changed_by``: the numbers of the later decisions that change what a motion has set.
    ``told``: what a mail says of the changes that a motion makes, given whether its vote is held again; [] if nothing.
    ``revised``: how the motion of a vote differs from its notice; [] if in nothing.
    ``compared_file``: how the document in the text of a motion differs from the one that it would replace.
    ``amended``: the amended words of a motion, with whatever the feature derives from them brought up to date.
    ``picture``: what the text of a motion comes to at a glance. A ballot shows it, and the text one press away.
    ``draw_marked``: a whole text with a mark beside some of its subjects, which are given by their codes.
    ``is_partial``: a text may hold only what changes, so that even a record cannot draw it without its motion.
    """

    readable: Callable[[str], str]
    draw: Callable[[str, int | None, int], Markup | None] = lambda _text, _motion_id, _level: None
    changes: Callable[[str, int], Markup | None] = lambda _text, _motion_id: None
    form: Callable[[str], PassageForm | None] = lambda _passage: None
    editor: Callable[[Motion], str | None] = lambda _motion: None
    within: Callable[[str, str], str | None] = lambda _passage, _text: None
    summed_up: Callable[[str, int], str | None] = lambda _text, _motion_id: None
    changed_by: Callable[[str, int], list[str] | None] = lambda _text, _motion_id: None
    is_partial: bool = False
    told: Callable[[Motion, bool], list[Part]] = lambda _motion, _is_held_again: []
    revised: Callable[[Vote, Motion], list[Difference]] = lambda _vote, _motion: []
    amended: Callable[[Motion, str], str] = lambda _motion, words: words
    compared_file: Callable[[str, int], FileComparison | None] = lambda _text, _motion_id: None
    picture: Callable[[str, int], Markup | None] = lambda _text, _motion_id: None
    draw_marked: Callable[[str, int, Mapping[str, Mark]], Markup | None] = lambda _text, _motion_id, _marks: None


def motion_text(text: str, motion_id: int | None, level: int = 3) -> Markup:
    """Draw the whole text for a page; with its motion, what it changes comes first, and its document is shown."""
    return motion_document(text, motion_id) + beside_document(text, motion_id, level)


def marked_text(text: str, motion_id: int, marks: Mapping[str, Mark]) -> Markup:
    """Draw the whole text with ``marks`` beside its subjects, where its notation lists those."""
    for notation in signals.notations.all().values():
        if drawn := notation.draw_marked(text, motion_id, marks):
            return motion_document(text, motion_id) + drawn
    return motion_text(text, motion_id)


def motion_picture(text: str, motion_id: int) -> Markup | None:
    """Draw a motion at a glance, where its notation can."""
    pictures = (notation.picture(text, motion_id) for notation in signals.notations.all().values())
    return next(filter(None, pictures), None)


def beside_document(text: str, motion_id: int | None, level: int = 3) -> Markup:
    """Draw all of a text but its document and the amendments to that."""
    drawn = (notation.draw(text, motion_id, level) for notation in signals.notations.all().values())
    return next(filter(None, drawn), None) or passage_text(without_document(text), level)


def named_document(text: str) -> Markup:
    """Name the document of a text and list its amendments, where the file itself is not shown."""
    document = document_of(text)
    return passage_text(document.stored) if document else Markup()


def recorded_text(text: str, motion_id: int | None, level: int = 3) -> Markup:
    """Draw the whole text for a certificate or a meeting. One that is complete in itself is compared with nothing."""
    for notation in signals.notations.all().values():
        if drawn := notation.draw(text, motion_id if notation.is_partial else None, level):
            return named_document(text) + drawn
    return passage_text(text, level)


def changed_by(text: str, motion_id: int) -> list[str]:
    """Return the numbers of the later decisions that change what a motion has set."""
    found = (notation.changed_by(text, motion_id) for notation in signals.notations.all().values())
    return next(filter(None, found), [])


def motion_changes(text: str, motion_id: int) -> Markup | None:
    """Draw what the text changes, for a page that shows it passage by passage."""
    return next(
        filter(None, (notation.changes(text, motion_id) for notation in signals.notations.all().values())), None
    )


def passage_text(text: str, level: int = 3) -> Markup:
    """Draw one passage, or several, without anything around them."""
    return markdown(readable(text), level)


def passage_within(passage: str, text: str, level: int = 3) -> Markup:
    """Draw one passage on a page that shows all the others of ``text`` too."""
    worded = (notation.within(passage, text) for notation in signals.notations.all().values())
    return passage_text(next(filter(None, worded), passage), level)


def compare(old: str, new: str) -> list[texts.Change]:
    """Return old beside new, passage by passage."""
    return texts.compare(readable(old), readable(new))


def diff_words(old: str, new: str) -> list[texts.Part]:
    """Return what was removed from a passage and added to it, word by word."""
    return texts.diff_words(texts.plain(readable(old)), texts.plain(readable(new)))


def find_form(passage: str) -> PassageForm | None:
    """Return the form of a passage that is not typed as text."""
    if is_of_document(passage):
        return DocumentAmendmentForm()
    forms = (notation.form(passage) for notation in signals.notations.all().values())
    found = next((form for form in forms if form is not None), None)
    if found is not None or not is_line(passage):
        return found
    payers = list_payers(ended=True)
    subject = read_subject(passage, payers)
    return build_subject_form(subject, payers, get_cluster().currency) if subject else None


def find_editor(motion: Motion) -> str | None:
    """Return the address at which a feature edits the text of this motion."""
    return next(filter(None, (notation.editor(motion) for notation in signals.notations.all().values())), None)


def add_filters(app: Flask) -> None:
    app.add_template_filter(motion_text)
    app.add_template_filter(marked_text)
    app.add_template_filter(motion_picture)
    app.add_template_filter(motion_document)
    app.add_template_filter(beside_document)
    app.add_template_filter(named_document)
    app.add_template_filter(draw_document)
    app.add_template_filter(document_of)
    app.add_template_filter(recorded_text)
    app.add_template_filter(changed_by)
    app.add_template_filter(find_editor)
    app.add_template_filter(motion_changes)
    app.add_template_filter(passage_text)
    app.add_template_filter(passage_within)
