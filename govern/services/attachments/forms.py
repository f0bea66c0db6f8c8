"""Forms of papers: shape of the input only."""

from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField, FileRequired, MultipleFileField
from werkzeug.datastructures import FileStorage
from wtforms import StringField, TextAreaField

from govern.services.attachments.actions import Upload
from govern.web.base_form import FlaskForm


class PapersForm(FlaskForm):
    files = MultipleFileField(_l("Files"), [FileRequired(_l("Choose a file."))])
    title = StringField(_l("Title"))


class VersionForm(FlaskForm):
    file = FileField(_l("New file"))
    title = StringField(_l("Title"))


class TakeAwayForm(FlaskForm):
    reason = TextAreaField(_l("Reason"))


def uploads(files: list[FileStorage | str]) -> list[Upload]:
    """Read and check the files that were chosen. For an empty field a browser sends a part without a file name."""
    return [Upload(file.filename, file.read()) for file in files if isinstance(file, FileStorage) and file.filename]
