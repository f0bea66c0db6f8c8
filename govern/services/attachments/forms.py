"""Forms of papers: shape of the input only."""

from flask import request
from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField, FileRequired, MultipleFileField
from werkzeug.datastructures import FileStorage
from wtforms import Field, StringField, TextAreaField
from wtforms.validators import ValidationError

from govern.kernel.canonical import digest, sha256_hex
from govern.kernel.errors import InputError
from govern.services.attachments.actions import Upload
from govern.services.attachments.rules.uploads import check_paper
from govern.services.files.rules.uploads import DOCX, ODT, PDF, type_of
from govern.texts._unseen import describe_unseen, find_unseen
from govern.web.base_form import FlaskForm
from govern.web.forms import Question


def ask_about_unseen(_form: FlaskForm, field: Field) -> None:
    """Name what the files of a field hold beyond their pages, and ask: a marked-up draft can be meant.

    ``ui.as_it_is`` draws the answer. It holds for these very files, so that another one is checked again.
    """
    files = _peek(field)
    answer = request.form.get("as_it_is")
    if answer and not files:
        # The form would otherwise be saved without the files that she has just agreed to.
        field.flags.as_it_is = answer
        raise ValidationError(_l("Your files were not saved. Choose them again."))
    key = digest(sorted(sha256_hex(content) for _name, content in files))
    if key == answer:
        field.flags.as_it_is = key
        return
    found = []
    for name, content in files:
        if type_of(content) in {PDF, DOCX, ODT} and _is_accepted(name, content):
            found += describe_unseen(name, find_unseen(content))
    if found:
        field.flags.as_it_is = key
        field.errors = [*field.errors, *map(Question, found)]


def _peek(field: Field) -> list[tuple[str, bytes]]:
    """Return the name and content of each file that was chosen, and leave it to be read again."""
    files = []
    for file in field.raw_data or ():
        if isinstance(file, FileStorage) and file.filename:
            file.seek(0)
            files.append((file.filename, file.read()))
            file.seek(0)
    return files


def _is_accepted(name: str, content: bytes) -> bool:
    """Return whether a file can be a paper at all. Nobody is asked about one that will be refused."""
    try:
        check_paper(name, content)
    except InputError:
        return False
    return True


class PapersForm(FlaskForm):
    files = MultipleFileField(_l("Files"), [FileRequired(_l("Choose a file.")), ask_about_unseen])
    title = StringField(_l("Title"))


class VersionForm(FlaskForm):
    file = FileField(_l("New file"), [ask_about_unseen])
    title = StringField(_l("Title"))


class TakeAwayForm(FlaskForm):
    reason = TextAreaField(_l("Reason"))


def uploads(files: list[FileStorage | str]) -> list[Upload]:
    """Read and check the files that were chosen. For an empty field a browser sends a part without a file name."""
    return [Upload(file.filename, file.read()) for file in files if isinstance(file, FileStorage) and file.filename]
