"""The forms that bring in the secretary's own document, and say who may not read an item."""

from typing import Any

from flask_babel import lazy_gettext as _l
from flask_wtf.file import FileField
from wtforms import BooleanField, TextAreaField
from wtforms.validators import Length

from govern.meetings.actions.document import ReadDocument, read_document
from govern.meetings.forms.limits import LONGEST_TEXT
from govern.services.attachments.forms import uploads
from govern.web.base_form import FlaskForm
from govern.web.forms import CheckboxList, EditForm, text_value


class DocumentForm(FlaskForm):
    file = FileField(_l("File"))
    text = TextAreaField(_l("Or paste the minutes"))

    @property
    def is_filled(self) -> bool:
        return bool(self.file.data or text_value(self.text))

    def read(self) -> ReadDocument:
        files = uploads([self.file.data])
        return read_document(files[0] if files else None, self.text.data or "")


class ItemReadersForm(DocumentForm):
    closed = BooleanField(_l("Make this item confidential"))
    conflicts = CheckboxList(_l("Who had a conflict of interest?"))

    @staticmethod
    def is_folded(option: Any) -> bool:
        """Return whether it is a member with nobody in the body (see ``InterestedParty.key``), and not ticked."""
        return option.data.startswith("0-") and not option.checked


class OtherTextForm(EditForm):
    other_text = TextAreaField(_l("Text not linked to an agenda item"), [Length(max=LONGEST_TEXT)])
