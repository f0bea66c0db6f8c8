"""The form in which the money and the reviews of one subject are amended."""

from collections.abc import Sequence
from dataclasses import replace

from flask import request
from flask_babel import lazy_gettext as _l
from wtforms import StringField

from govern.services.cluster.models import Department
from govern.voting.votes.forms.motions import PassageForm
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web import formats
from govern.web.amounts import minor_typed
from govern.web.forms import CheckboxList, text_value


class SubjectLineForm(PassageForm):
    template = "votes/subject_line.html"
    own = StringField(_l("Cluster's contribution"))
    reviewers = CheckboxList(_l("Reviewed by"))
    subject: SubjectDraft
    payers: Sequence[Department]
    currency: str

    def written(self) -> str:
        """Return the line, or "" if it has neither money nor a review any more."""
        # A department that only reviews has a share of 0.
        shares = {int(key): 0 for key in self.reviewers.data or ()}
        for payer in self.payers:
            if minor := self._read_amount(f"share_{payer.id}"):
                shares[payer.id] = minor
        amended = replace(self.subject, own_minor=self._read_amount("own"), shares=shares)
        return figures.write("", [amended], self.currency, {payer.id: payer.code for payer in self.payers})

    def _read_amount(self, name: str) -> int:
        return minor_typed(text_value(self[name]) or "0", self.currency)


def build_subject_form(subject: SubjectDraft, payers: Sequence[Department], currency: str) -> SubjectLineForm:
    """Return the form with a field for each payer, filled from the request or else from the subject."""

    class WithShares(SubjectLineForm):
        pass

    payers = [payer for payer in payers if payer.ended_on is None or payer.id in subject.shares]
    amounts = {"own": subject.own_minor}
    for payer in payers:
        setattr(WithShares, f"share_{payer.id}", StringField(payer.name))
        amounts[f"share_{payer.id}"] = subject.shares.get(payer.id, 0)
    if request.method == "POST":
        form = WithShares()
    else:
        shown = {name: formats.current().amount(minor, currency) for name, minor in amounts.items() if minor}
        form = WithShares(reviewers=[str(key) for key in subject.shares], **shown)
    form.reviewers.offer({str(payer.id): payer.name for payer in payers if payer.reviews})
    form.subject = subject
    form.payers = payers
    form.currency = currency
    return form
