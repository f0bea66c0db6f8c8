"""A draft for a year that is billed: what it changes, and its second person."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug import Response

from govern.finance.dues.actions import tariff_corrections as actions
from govern.finance.dues.forms.drafts import CorrectionForm
from govern.finance.dues.models import TariffCorrection, TariffDraft
from govern.finance.dues.queries.declarations import find_voted_tariff, get_draft
from govern.finance.dues.queries.tariff_corrections import (
    ChangedDues,
    find_waiting_correction,
    get_correction,
    list_corrected_years,
    preview_correction,
)
from govern.finance.dues.queries.tariff_wording import list_changed_terms
from govern.finance.dues.queries.tariffs import engine_of, find_tariff, read_document
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.years import few
from govern.finance.dues.rules.access import may_answer_correction, may_manage_dues
from govern.finance.dues.second_person import describe_correction
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.routes.stand_in import Question
from govern.second_person import describe_ending
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.rules.shape import Fact
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import run_and_flash, submitted, text_value
from govern.web.pages import page


def correction_page(draft: TariffDraft, sent: FlaskForm) -> Response:
    """Show whose dues and votes a draft would change, with the errors of the form that was ``sent``."""
    corrected = find_tariff(draft.from_year)
    asking = sent
    if not isinstance(sent, CorrectionForm):
        asking = CorrectionForm(formdata=None, adopted_by=corrected.adopted_by if corrected else "")
    waiting = find_waiting_correction(draft.id)
    changes, faults = _try_on_everybody(draft)
    return page(
        "dues/tariff_correction.html",
        form=sent,
        asking=asking,
        draft=draft,
        terms=list_changed_terms(draft),
        changes=changes,
        changes_period=corrected is not None and engine_of(corrected).period != read_document(draft.document).period,
        faults=faults,
        waiting=waiting,
        asked=describe_correction(waiting) if waiting else None,
        manages=may_manage_dues(actor()),
        needs_vote=draft.proposed_at is not None or find_voted_tariff(draft.from_year) is not None,
        currency=get_cluster().currency,
    )


def _try_on_everybody(draft: TariffDraft) -> tuple[list[ChangedDues], list[str]]:
    """Return what the draft changes, or else why it cannot come into force."""
    try:
        return preview_correction(read_document(draft.document), list_corrected_years(draft.from_year)), []
    except InputError as refused:
        return [], few(refused.faults)
    except RuleBrokenError as refused:
        return [], [str(refused)]


@bp.post("/tariffs/drafts/<int:draft_id>/correction")
@allow(may_manage_dues, draft=get_draft)
def ask_correction(draft: TariffDraft) -> Response:
    form = CorrectionForm()

    def act() -> None:
        actions.ask_correction(actor(), draft, adopted_by=text_value(form.adopted_by), reason=text_value(form.reason))

    if submitted(form, act, _("The fee scale will be corrected once a second person approves the change.")):
        return redirect(url_for("dues.draft", draft_id=draft.id), code=303)
    return correction_page(draft, form)


@bp.post("/tariffs/corrections/<int:correction_id>/agree")
@allow(may_answer_correction, correction=get_correction)
def agree_correction(correction: TariffCorrection) -> Response:
    run_and_flash(lambda: actions.agree_to_correction(actor(), correction), _("The fee scale has been corrected."))
    return redirect(url_for("dues.year", year_id=correction.draft.from_year), code=303)


@bp.post("/tariffs/corrections/<int:correction_id>/refuse")
@allow(may_answer_correction, correction=get_correction)
def refuse_correction(correction: TariffCorrection) -> Response:
    ending = describe_ending(actor(), correction.asked_by_id)
    run_and_flash(lambda: actions.refuse_correction(actor(), correction), ending)
    return redirect(url_for("dues.draft", draft_id=correction.draft_id), code=303)


def ask_about_correction(correction_id: int) -> Question:
    """Put the correction to a stand-in, who may be a competitor and so sees no member's dues."""
    correction = get_correction(correction_id)
    changes, faults = _try_on_everybody(correction.draft)
    terms = list_changed_terms(correction.draft)
    changed_dues = {change.name for change in changes if change.before_minor != change.after_minor}
    facts = [
        Fact(_("Adopted by"), correction.adopted_by),
        Fact(_("Members whose dues would change"), len(changed_dues)),
    ]
    for change in changes:
        if change.changes_votes:
            label = f"{_('Votes')} {change.year}: {change.name}"
            facts.append(Fact(label, f"{change.votes_before} → {change.votes_after}"))
    return Question(
        _("Correct the fee scale"),
        agree=lambda actor: actions.agree_to_correction(actor, correction),
        refuse=lambda actor: actions.refuse_correction(actor, correction),
        facts=facts,
        notes=faults,
        template="dues/changed_terms.html",
        values={"terms": terms},
    )
