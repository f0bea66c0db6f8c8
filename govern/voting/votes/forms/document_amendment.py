"""The form of an amendment to a document. Govern never rewrites the file, so its mover says where and what."""

from flask_babel import lazy_gettext as _l
from wtforms import StringField, TextAreaField
from wtforms.validators import Length

from govern.voting.votes.forms.motions import LONGEST_TITLE, PassageForm
from govern.voting.votes.rules.main_document import DocumentAmendment
from govern.web.forms import Required, text_value

LONGEST_CHANGE = 20_000


class DocumentAmendmentForm(PassageForm):
    template = "votes/document_amendment.html"
    where = StringField(_l("Part of the document"), validators=[Required(), Length(max=LONGEST_TITLE)])
    what = TextAreaField(_l("Proposed change"), validators=[Required(), Length(max=LONGEST_CHANGE)])

    def written(self) -> str:
        return DocumentAmendment(text_value(self.where), text_value(self.what)).stored
